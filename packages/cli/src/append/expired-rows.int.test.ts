import { expect, test } from 'vitest'
import { jsonLines } from '../../tests-support/run-goethe.js'
import { importLog } from '../../tests-support/import-log.js'

const { goethe, stored } = importLog()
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
  expect((await load('--resume')).stderr).toContain('cannot tell whether')
  expect(JSON.parse((await load('--resume --allow-changed')).stdout)).toMatchObject({
    count: 0,
    skipped: 1,
  })
  expect(JSON.parse((await load('--resume --add')).stdout)).toMatchObject({ count: 1 })
})

test('--resume skips the row of an expired event only if the next event follows at its place', async () => {
  const redacted = { at: '2026-01-01T00:00:00.000Z', reason: 'retention', expired: true }
  const event = {
    topic: 'scans',
    time: '2024-03-01T00:00:00.000Z',
    metadata: { redacted },
    payload: '',
  }
  await goethe('import', JSON.stringify({ id: '1709251200000000000', ...event }))
  const resume = (days: string, more = '') =>
    goethe(
      `import --topic scans --time-field at --resume ${more}`,
      days
        .split(' ')
        .map((day) => `{"at":"2024-03-0${day}"}\n`)
        .join(''),
    )
  await resume('2', '--add')
  for (const days of ['1 3', '1 1 2', '2 1'])
    expect((await resume(days)).stderr).toContain('cannot tell whether')
  expect(JSON.parse((await resume('1 2 3')).stdout)).toMatchObject({ count: 1, skipped: 2 })
  expect(await stored('time')).toHaveLength(3)
})

test('the export of a period has the stored events that exceed the age of the retention', async () => {
  await load()
  await goethe('retention scans --age 30d --yes')
  const countOf = async (command: string) =>
    jsonLines((await goethe(`${command} scans --since 2024-03 --until 2024-04`)).stdout).length
  expect([await countOf('read'), await countOf('export')]).toEqual([0, 1])
})
