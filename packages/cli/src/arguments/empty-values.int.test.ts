import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { type RunResult, jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let data: string

const goethe = (...args: string[]): Promise<RunResult> =>
  runGoethe(args, { environment: { GOETHE_DATA: data } })

beforeEach(async () => {
  const { folder, remove } = await temporaryFolder()
  data = join(folder, 'log')
  await goethe('append', 'orders', 'Faust')
  return remove
})

test.for([
  ['delete orders --yes', '--data'],
  ['delete orders --yes', '--server'],
  ['delete orders --yes', '--postgres'],
  ['delete orders --yes', '--tls-ca'],
  ['delete orders --yes', '--consumer'],
  ['export', '--output'],
  ['postgres schema', '--postgres-schema'],
  ['serve --print-config', '--config'],
])('%s refuses an empty %s', async ([line, option]) => {
  const { code, stderr } = await goethe(...line!.split(' '), option!, '')
  expect([code, stderr]).toEqual([2, expect.stringContaining(`${option} is empty`)])
  expect(jsonLines((await goethe('topics')).stdout)).toHaveLength(1)
})

test('a payload, a prefix and a token may be empty', async () => {
  expect(await goethe('append', 'plays', '', '--token', '')).toMatchObject({ code: 0 })
  expect(jsonLines((await goethe('topics', '--prefix', '')).stdout)).toHaveLength(2)
})
