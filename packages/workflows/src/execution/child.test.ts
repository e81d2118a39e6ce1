import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { minute, setUp } from '../../tests-support/set-up.js'

test('a stopped child stops its parent, whose retry continues all stopped children', async () => {
  const { deploy, typesIn } = await setUp(inMemory)
  const keys = new Set<string>()
  const receipt: { self?: unknown } = {}
  receipt.self = receipt
  const { flows, worker, pass } = await deploy({
    async ship(run, delayMs: number) {
      await run.sleep('pack', delayMs)
      await run.step('ship', ({ key }) => keys.add(key) && receipt)
    },
    order: (run) =>
      Promise.all([run.child('a', 'ship', minute), run.child('b', 'ship', 2 * minute)]).catch(() =>
        run.append('refund', 'refunds', { type: 'Refunded' }),
      ),
  })
  await flows.start('order', 'r')
  await pass(minute)
  await pass(minute)
  await expect(flows.result('r')).rejects.toThrow("The child 'r/a' was stopped")
  await flows.retry('r')
  await worker.idle()
  await expect(flows.result('r')).rejects.toMatchObject({ name: 'Stopped' })
  delete receipt.self
  await flows.retry('r')
  await flows.result('r')
  expect([keys.size, await typesIn('refunds')]).toEqual([2, []])
})
