import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { awaitPayment, minute, paid, setUp } from '../../tests-support/set-up.js'
import type { Run, WaitOptions } from '../index.js'

test.each<[WaitOptions['after'], number[]]>([
  [undefined, [1, 2, 3]],
  ['start', [2, 3, 4]],
  [0n, [1, 1, 1]],
])('with after: %s, a repeated wait gets the events %j', async (after, expected) => {
  const { log, deploy } = await setUp(inMemory)
  const next = async (run: Run): Promise<unknown> =>
    (await run.waitFor('paid', { tags: ['order:1'] }, { after })).data
  const { flows, worker } = await deploy({
    collect: async (run) => [...(await Promise.all([next(run), next(run)])), await next(run)],
  })
  await log.append('payments', paid(1, 1))
  await flows.start('collect', 'r')
  for (const amount of [2, 3, 4]) {
    await worker.idle()
    await log.append('payments', paid(1, amount))
  }
  expect(await flows.result('r')).toEqual(expected)
})

test('a wait that has lost a race leaves its event to the next one', async () => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, pass } = await deploy({
    async remind(run) {
      while (!(await Promise.race([awaitPayment(run, 1), run.sleep('limit', minute)])))
        await run.sleep('remind', minute)
    },
  })
  await flows.start('remind', 'r')
  await pass(minute)
  await log.append('payments', paid(1, 'cash'))
  await pass(minute)
  expect(await flows.describe('r')).toMatchObject({ state: 'completed' })
})
