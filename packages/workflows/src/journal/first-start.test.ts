import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { minute, paid, setUp } from '../../tests-support/set-up.js'

test("after: 'start' counts the events that come during the delay of a run", async () => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, pass } = await deploy({
    async remind(run, continues: boolean) {
      if (continues) return run.continueWith(false)
      return (
        await run.waitFor('paid', { tags: ['order:1'] }, { after: 'start', timeoutMs: minute })
      )?.id
    },
  })
  await log.append('payments', paid(1))
  await pass(minute)
  const schedule = [flows.starting('remind', 'scheduled', false, { delayMs: 9 * minute })]
  await log.append('carts', { type: 'Filled' }, { schedule })
  await pass(minute)
  await flows.start('remind', 'late', false, { delayMs: minute })
  await flows.start('remind', 'continued', true, { delayMs: minute })
  const { lastId } = await log.append('payments', paid(1))
  await pass(8 * minute)
  await pass(minute)
  for (const id of ['scheduled', 'late', 'continued']) expect(await flows.result(id)).toBe(lastId)
})

test.each([0, minute])(
  "after: 'start' begins at the event of a trigger, with a delay of %i ms",
  async (delayMs) => {
    const { log, deploy } = await setUp(inMemory)
    await log.append('payments', paid(1, 'old'))
    await log.append('orders', 'placed')
    await log.append('payments', paid(1, 'new'))
    const { flows, pass } = await deploy(
      {
        collect: async (run) =>
          (await run.waitFor('paid', { tags: ['order:1'] }, { after: 'start' })).data,
      },
      {},
      { from: 'start', on: { orders: () => ['collect', 'r', undefined, { delayMs }] } },
    )
    await pass(minute)
    expect(await flows.describe('r')).toMatchObject({ result: 'new' })
  },
)
