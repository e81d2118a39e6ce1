import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { manualClock } from '@goethe/core/testing'
import { serve } from '@goethe/server'
import { openLog } from '@goethe/store'
import { type RunResult, jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let data: string

beforeEach(async () => {
  const { folder, remove } = await temporaryFolder()
  data = join(folder, 'log')
  const clock = manualClock(new Date('2019-05-01'))
  await using log = await openLog(data, { clock })
  const topics = ['s-old', 's-used', 's-held', 's-shared-1', 's-scheduled', 'other']
  for (const topic of topics) await log.append(topic, ['a', 'b'])
  clock.set(new Date())
  await log.append('s-used', 'new')
  await log.setHold('s-held', 'w', true)
  await log.setHold({ prefix: 's-shared' }, 'w', true)
  await log.schedule('s-scheduled', 'later', { key: 'k', delayMs: 86_400_000 })
  return remove
})

const expire = ['expire', 's-*', '--age', '30d']

test.for([
  [[], 0],
  [['--delete-empty'], 1],
] as const)('a dry run with %j predicts what the run removes', async ([flags, topics]) => {
  const result = { prefix: 's-', events: 6, topics, held: 2 }
  const run = async (flag: string) => jsonLines((await goethe(...expire, ...flags, flag)).stdout)
  expect(await run('--dry-run')).toEqual([{ dryRun: true, ...result }])
  expect(await run('--yes')).toEqual([result])
  expect(await run('--yes')).toEqual([{ ...result, events: 0, topics: 0 }])
})

test('a dry run leaves out the dead letters that a consumer holds', async () => {
  {
    data += '-jobs'
    await using log = await openLog(data, { clock: manualClock(new Date('2019-05-01')) })
    await log.append('jobs', 'bad')
    for await (const { nack } of log.consumer('jobs', 'w', { hold: true })) {
      await nack({ permanent: true })
      break
    }
  }
  const { stdout } = await goethe('expire', 'jobs*', '--age', '30d', '--dry-run')
  expect(jsonLines(stdout)).toMatchObject([{ events: 1, held: 1 }])
})

test.for([
  [true, { events: 1, topics: 0, held: 1 }],
  [false, { events: 2, topics: 2, held: 0 }],
] as const)(
  'a dry run predicts the dead letters of a consumer with hold %s',
  async ([hold, result]) => {
    {
      data += '-jobs'
      await using log = await openLog(data, { clock: manualClock(new Date('2019-05-01')) })
      await log.append('jobs', 'bad')
      // A hold of a cursor of this very topic would keep the topic in any case.
      for await (const { nack } of log.consumer(['jobs', 'other'], 'w', { hold })) {
        await nack({ permanent: true })
        break
      }
    }
    for (const flag of ['--dry-run', '--yes']) {
      const { stdout } = await goethe('expire', 'jobs*', '--age', '30d', '--delete-empty', flag)
      expect(jsonLines(stdout)).toMatchObject([result])
    }
  },
)

test('without --yes, the command announces the removal and removes nothing', async () => {
  const { code, stderr } = await goethe(...expire, '--delete-empty')
  expect(stderr).toContain(
    'This removes 6 events and 1 topic of s-*; consumers hold old events of 2 topics.',
  )
  expect([code, jsonLines((await goethe('read', '*')).stdout).length]).toEqual([2, 13])
})

test('a dry run that lacks a permission does not claim to have expired topics', async () => {
  await using log = await openLog(data)
  const token = 'a-token-that-may-only-read'
  const sha256 = createHash('sha256').update(token).digest('hex')
  const tokens = [
    { name: 'reader', sha256, grants: [{ topics: 's-*', rights: ['read' as const] }] },
  ]
  await using server = await serve(log, { http: { port: 0 }, grpc: { port: 0 }, auth: { tokens } })
  const address = `127.0.0.1:${server.addresses.grpc!.port}`
  const { stderr } = await runGoethe([...expire, '--dry-run', '--server', address], {
    environment: { GOETHE_TOKEN: token },
  })
  expect(stderr).toMatch(/^goethe: Missing permission/)
})

test.for(['s-', '*'])('the topics %s are refused', async (topics) => {
  const { code, stderr } = await goethe('expire', topics, '--age', '30d', '--yes')
  expect([code, stderr]).toEqual([2, expect.stringContaining('Pass a prefix with a star')])
})

function goethe(...args: string[]): Promise<RunResult> {
  return runGoethe([...args, '--data', data])
}
