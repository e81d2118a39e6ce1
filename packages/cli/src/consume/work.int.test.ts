import { join } from 'node:path'
import { openStore } from '@goethe/server'
import { beforeAll, expect, test } from 'vitest'
import { jsonLines, runGoethe } from '../../tests-support/run-goethe.js'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'

let data: string
const goethe = (...args: string[]) => runGoethe(args, { environment: { GOETHE_DATA: data } })

beforeAll(async () => {
  const { folder, remove } = await temporaryFolder()
  data = join(folder, 'log')
  await using log = await openStore(data, { durability: 'os' })
  const { firstId: id } = await log.append('mails', ['one', 'two', 'three'])
  const options = { maxAttempts: 2, deadLetter: 'mails-failed' }
  for await (const { event, nack } of log.consumer('mails', 'mailer', options)) {
    await nack({ error: 'no address', delayMs: event.sequence === 3 ? 3_600_000 : 0 })
    if (event.sequence === 3) break
  }
  const error = { message: 'no\nprice', attempts: 3, event: { topic: 'mails', id, sequence: 1 } }
  await log.reportProjection('mails', 'sales', { version: 2, state: 'retrying', error })
  return remove
})

test('cursors tells retrying events from dead letters, and says why the last one failed', async () => {
  const { stdout, stderr } = await goethe('cursors', '--text')
  expect(stdout).toMatch(
    /LAG +WAITING +OLDEST +RUNNING +RETRYING +DEAD LETTERS .*\nmails +mailer +#2 +1 +0 +- +0 +1 +2 /,
  )
  expect(stderr).toBe('mailer has 2 dead letters in mails-failed. Last error: no address\n')
})

test('projections lists the lag and the last error, and forgets a projection', async () => {
  const { stdout } = await goethe('projections', '--text')
  expect(stdout).toMatch(
    /^sales +mails +2 +3 +retrying +unknown .* mails #1, 3 attempts: no\S+price$/m,
  )
  expect(jsonLines((await goethe('projections')).stdout)).toMatchObject([{ name: 'sales', lag: 3 }])
  expect((await goethe('projections', '--forget', 'other')).stderr).toContain('no projection')
  expect((await goethe('projections', '--forget', 'sales')).code).toBe(0)
  expect((await goethe('projections')).stdout).toBe('')
})
