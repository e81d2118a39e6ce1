import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { fail, minute, setUp } from '../../tests-support/set-up.js'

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

test.each(['before', 'after'])(
  'children that skip an item for their cancellation, and end %s the retry, stop their parent once',
  async (when) => {
    const { deploy, typesIn } = await setUp(inMemory)
    let isDown = true
    const { flows, worker, pass } = await deploy({
      async ship(run) {
        await run.sleep('pack-1', 9 * minute).catch(() => undefined)
        await run.sleep('pack-2', minute)
        await run.step('ship-2', () => 2)
      },
      async order(run) {
        const shipments = (when === 'before' ? ['a', 'b'] : ['a']).map((name) =>
          run.child(name, 'ship'),
        )
        await run.sleep('rest', minute)
        await run.step('bill', () => isDown && fail('Down'), { maxAttempts: 1 })
        await Promise.all(shipments)
        await run.append('report', 'out', { type: 'Shipped' })
      },
    })
    await flows.start('order', 'r')
    await pass(minute)
    if (when === 'before') await pass(minute)
    isDown = false
    await flows.retry('r')
    await pass(minute)
    await expect(flows.result('r')).rejects.toThrow('has caught its cancellation and gone on')
    expect(await typesIn('out')).toEqual([])
    await flows.retry('r')
    await worker.idle()
    expect(await typesIn('out')).toEqual(['Shipped'])
  },
)
