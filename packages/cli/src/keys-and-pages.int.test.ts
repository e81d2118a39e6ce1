import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { jsonLines, runGoethe } from '../tests-support/run-goethe.js'
import { temporaryFolder } from '../tests-support/temporary-folder.js'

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
