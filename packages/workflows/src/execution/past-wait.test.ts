import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { day, minute, setUp, warningsWith, withFinally } from '../../tests-support/set-up.js'
import { type Program, Story } from '../../tests-support/story.js'
import type { Run } from '../index.js'

const pause: Program = ({ run, act }) =>
  withFinally(run.sleep('pause', minute), () => act('refund', { shielded: true }))

/** The release adds an approval before the pause, and reads its answer. */
const approved: Program = async (the) => {
  if (the.release > 0) {
    const answer = await the.run.waitFor('approval', { tags: ['order:17'] })
    if (answer.type !== 'Approved') return undefined
  }
  return pause(the)
}

test.each([
  [0, 'cancelled: refund', []],
  [1, 'cancelled: ', [expect.stringMatching(/run 'r' .* earlier wait 'pause'/u)]],
])('a run that is cancelled in release %i ends as "%s"', async (release, end, expected) => {
  const warnings = warningsWith('GOETHE_WAIT_NOT_REACHED')
  const story = await Story.begin({ job: approved })
  await story.release(release)
  if (release > 0) await story.pass(day)
  await story.cancel()
  expect([await story.summary(), warnings]).toEqual([end, expected])
})

test('a forced retry gives no further warning', async () => {
  const warnings = warningsWith('GOETHE_WAIT_NOT_REACHED')
  const story = await Story.begin({ job: approved })
  await story.release(1)
  await story.cancel()
  expect(await story.summary()).toBe('stopped: ')
  await story.retry(true)
  expect([await story.summary(), warnings]).toEqual(['cancelled: ', []])
})

test('each of many runs whose pause was removed undoes its work, and warns', async () => {
  const warnings = warningsWith('GOETHE_WAIT_NOT_REACHED')
  const bench = await setUp(inMemory)
  let refunds = 0
  const refund = (run: Run) => run.step('refund', () => refunds++)
  const deploy = (hasPause: boolean) => {
    async function job(run: Run): Promise<void> {
      await run.step('charge', () => 1, { undo: refund })
      if (hasPause) await run.sleep('pause', minute)
      const answer = await run.waitFor('approval', { tags: ['order:17'] })
      if (answer.type === 'Approved') await run.step('ship', () => 1)
    }
    return bench.deploy({ job, refund }, { strict: true })
  }
  // Other warnings end after a hundred subjects.
  const ids = Array.from({ length: 101 }, (_, at) => `order-${at}`)
  const old = await deploy(true)
  await Promise.all(ids.map((id) => old.flows.start('job', id)))
  await old.worker.idle()
  await old.worker.close()
  const { flows, worker, pass } = await deploy(false)
  await pass(day)
  await Promise.all(ids.map((id) => flows.cancel(id)))
  await worker.idle()
  expect([refunds, new Set(warnings).size]).toEqual([ids.length, ids.length])
})
