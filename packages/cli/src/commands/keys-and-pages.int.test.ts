import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let data: string

beforeEach(async () => {
  const { folder, remove } = await temporaryFolder()
  data = join(folder, 'log')
  return remove
})

const goethe = (...args: string[]) => runGoethe([...args, '--data', data])

test('an append with an idempotency key is stored once', async () => {
  const append = (...args: string[]) => goethe('append', 'a', ...args, '--idempotency-key', 'k')
  const [first] = jsonLines((await append('x', '--json')).stdout)
  expect(jsonLines((await append('x', '--json')).stdout)).toEqual([{ ...first, repeated: true }])
  expect((await append('x', '--text')).stdout).toContain('already appended to a: #1')
  expect((await append('y')).stderr).toContain('other content')
  expect((await append()).stderr).toContain('not with lines')
})

test('a read from before:ID goes backwards', async () => {
  const [receipt] = jsonLines((await goethe('append', 'a', '1', '2', '3', '--json')).stdout)
  const from = `before:${String(receipt!['lastId'])}`
  expect((await goethe('read', 'a', '--from', from, '--payloads')).stdout).toBe('2\n1\n')
})

test.each([
  ['before:2', "start there and set 'reverse'"],
  ['before:1767225600123', '17 digits or more'],
  ['after:2', 'pass seq:3'],
  ['after:1767225600123', '17 digits or more'],
])('a read from %s is refused, because that is no id', async (from, advice) => {
  await goethe('append', 'a', '1', '2', '3')
  const { stdout, stderr } = await goethe('read', 'a', '--from', from)
  expect(stdout).toBe('')
  expect(stderr).toContain(advice)
})

test('the help says how a command works beside a program', async () => {
  expect((await goethe('--help')).stdout).toContain('shared: true')
})

test('an argument that looks like a whole event is refused, unless it has a type', async () => {
  const event = '{"type":"Paid","data":{"euro":12}}'
  expect(await goethe('append', 'envelopes', 'first', event)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('--type and --tag'),
  })
  expect((await goethe('append', 'envelopes', event, '--type', 'Forwarded')).stderr).toBe('')
  expect((await goethe('append', 'envelopes', '{"type":"book","title":"Faust"}')).stderr).toBe('')
  expect((await goethe('read', 'envelopes')).stdout).not.toContain('first')
})
