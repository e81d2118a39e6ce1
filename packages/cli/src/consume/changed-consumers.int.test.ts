import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let data: string

beforeEach(async () => {
  const { folder, remove } = await temporaryFolder()
  data = join(folder, 'log')
  for (const payload of ['one', 'two']) await goethe('append', 'mails', payload)
  await goethe('append', 'texts', 'three')
  return remove
})

const goethe = (...args: string[]) => runGoethe([...args, '--data', data])
const consume = async (topics: string, ...args: string[]) => {
  const { stdout, stderr } = await goethe('consume', topics, '-c', 'sender', '--json', ...args)
  return { handled: jsonLines(stdout).map(({ payload }) => payload), stderr }
}

test.each([[[]], [['--inherit-progress']]])(
  'consume %j continues from the earlier topics',
  async (flags) => {
    await consume('mails', '--limit', '1')
    expect(await consume('*::mails:texts', '--drain', ...flags)).toEqual({
      handled: ['two', 'three'],
      stderr: '',
    })
  },
)

test('dead-letters says why a dead letter stays', async () => {
  await consume(
    'mails',
    '--drain',
    '--max-attempts',
    '1',
    '--dead-letter',
    'unsent',
    '-x',
    'exit 3',
  )
  await goethe('delete', 'mails', '--consumer', 'sender', '--yes')
  const replayed = await goethe('dead-letters', 'unsent', '--replay', '--yes', '--text')
  expect(replayed.stderr).toContain("2 events stayed. Topic 'mails' has no consumer 'sender'")
  const retried = await goethe('dead-letters', 'unsent', '--retry', '1')
  expect(retried.code).not.toBe(0)
  expect(retried.stderr).toContain('Cannot retry this dead letter')
})

test('cursors and trim name a consumer that has the topic in its list', async () => {
  await goethe('seek', '*::mails:texts', 'start', '--consumer', 'sender', '--hold')
  await consume('*::mails:texts', '--limit', '1')
  expect((await goethe('cursors', 'mails', '--text')).stdout).toMatch(
    /\*::mails:texts +sender +id \d+ +2 /,
  )
  const { stderr } = await goethe('trim', 'mails', '--before', 'seq:3', '--yes')
  expect(stderr).toContain('1 remains; consumer sender holds the events after them.')
})
