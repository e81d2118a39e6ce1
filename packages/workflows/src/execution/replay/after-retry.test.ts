/** A retry takes a run back before the waits that it has left open. A cancellation or a release can meet it there. */
import { expect, test } from 'vitest'
import { inMemory } from '../../../tests-support/logs.js'
import { Gate, awaitPayment, day, fail, paid, setUp } from '../../../tests-support/set-up.js'
import type { Run } from '../../index.js'

const once = { maxAttempts: 1 }

test('a cancellation spares no step on the way to a wait from before the retry', async () => {
  const { deploy } = await setUp(inMemory)
  let charges = 0
  async function order(run: Run): Promise<void> {
    const charge = run.step('charge', () => charges++ > 0 || fail('Declined'), once)
    await Promise.allSettled([charge])
    await Promise.race([run.sleep('limit', day), run.sleep('pause', 1)])
    await charge
  }
  const { flows, worker, pass } = await deploy({ order })
  await flows.start('order', 'r')
  await pass(10)
  await worker.close()
  expect([await flows.retry('r'), await flows.cancel('r')]).toEqual([true, true])
  await (await deploy({ order })).worker.idle()
  expect([(await flows.describe('r')).state, charges]).toEqual(['cancelled', 1])
})

test('a step that a release adds just after a retried one does not reverse its race', async () => {
  const { log, deploy } = await setUp(inMemory)
  const effects: string[] = []
  const orderOf = (release: number) => async (run: Run) => {
    const charge = run.step('charge', () => release > 1 || fail('Declined'), once)
    await Promise.allSettled([charge])
    async function pack(): Promise<string> {
      if (release > 1) await run.step('weigh', new Gate().work)
      return run.step('pack', () => 'ship')
    }
    const action = await Promise.race([pack(), awaitPayment(run, 1).then(() => 'refund')])
    await run.step(action, () => effects.push(action))
    await charge
  }
  const { flows, worker } = await deploy({ order: orderOf(1) })
  await expect(flows.run('order', 'r')).rejects.toThrow('Declined')
  await worker.close()
  await log.append('payments', paid(1))
  await flows.retry('r')
  await (await deploy({ order: orderOf(2) })).worker.idle()
  await expect(flows.result('r')).rejects.toMatchObject({ name: 'Stopped' })
  expect(effects).toEqual(['ship'])
})
