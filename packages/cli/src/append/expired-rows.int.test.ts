import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let data: string

beforeEach(async () => {
  const temporary = await temporaryFolder()
  data = join(temporary.folder, 'log')
  return temporary.remove
})

const goethe = (line: string, input = '') =>
  runGoethe([...line.split(' '), '--data', data], { input })
const load = (more = '') =>
  goethe(`import --topic scans --time-field at ${more}`.trim(), '{"at":"2024-03-01"}')

test('an event that retention has redacted does not prove that a row with its time is imported', async () => {
  const redacted = { at: '2026-01-01T00:00:00.000Z', reason: 'retention', expired: true }
  const event = {
    topic: 'scans',
    time: '2024-03-01T00:00:00.000Z',
    metadata: { redacted },
    payload: '',
  }
  expect(
    await goethe('import', JSON.stringify({ id: '1709251200000000000', ...event })),
  ).toMatchObject({ code: 0, stderr: '' })
  expect(await load()).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('cannot tell whether'),
  })
  expect(JSON.parse((await load('--resume')).stdout)).toMatchObject({ count: 0, skipped: 1 })
  expect(JSON.parse((await load('--resume --add')).stdout)).toMatchObject({ count: 1 })
})

test('the export of a period has the stored events that exceed the age of the retention', async () => {
  await load()
  await goethe('retention scans --age 30d --yes')
  const countOf = async (command: string) =>
    jsonLines((await goethe(`${command} scans --since 2024-03 --until 2024-04`)).stdout).length
  expect([await countOf('read'), await countOf('export')]).toEqual([0, 1])
})
