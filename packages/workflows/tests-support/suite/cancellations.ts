import { expect, test } from 'vitest'
import type { Run } from '../../src/index.js'
import type { OpenLog } from '../logs.js'
import { Gate, day, fail, setUp } from '../set-up.js'

export function testCancellations(open: OpenLog): void {
  test('no step begins while a cancellation waits for a shielded one', async () => {
    let mails = 0
    const { flows, worker, pass } = await (
      await setUp(open)
    ).deploy({
      campaign: (run) =>
        Promise.all([
          run.step('refund', ({ attempt }) => attempt > 1 || fail('busy'), { shielded: true }),
          run.sleep('pause', 500).then(() => run.step('mail', () => mails++)),
        ]),
    })
    await flows.start('campaign', 'r')
    await worker.idle()
    await flows.cancel('r')
    await pass(500)
    await pass(500)
    expect([(await flows.describe('r')).state, mails]).toEqual(['cancelled', 0])
  })

  test('a cancelled run stops at further work, and after a second request runs only shielded operations', async () => {
    const { flows, worker } = await (
      await setUp(open)
    ).deploy({
      async batch(run) {
        for (const item of [1, 2, 3]) await run.sleep(`pause-${item}`, day).catch(String)
        return [
          await run.step('mail', () => 'sent').catch(() => 'refused'),
          await run.step('release', () => 'released', { shielded: true }),
        ]
      },
    })
    await flows.start('batch', 'r')
    await worker.idle()
    await flows.cancel('r')
    await worker.idle()
    expect(await flows.describe('r')).toMatchObject({ error: { reason: 'workAfterCancel' } })
    await flows.cancel('r')
    expect(await flows.result('r')).toEqual(['refused', 'released'])
  })

  test('a queued run ends at once, and one in its first step cleans up, also after its worker has closed', async () => {
    const { deploy } = await setUp(open)
    const gate = new Gate()
    const released: string[] = []
    const job = (run: Run): Promise<unknown> =>
      run
        .step('book', gate.work)
        .finally((): unknown =>
          run.step('release', () => released.push(run.id), { shielded: true }),
        )
    const { flows, stopAtOnce } = await deploy({ job }, {}, { concurrency: 1 })
    for (const id of ['begun', 'fetched', 'queued']) await flows.start('job', id)
    await gate.entered
    for (const id of ['queued', 'fetched']) {
      await flows.cancel(id)
      expect(await flows.describe(id)).toMatchObject({ id, state: 'cancelled' })
    }
    await stopAtOnce()
    await flows.cancel('begun')
    await (await deploy({ job })).worker.idle()
    expect([released, gate.calls]).toEqual([['begun'], 1])
  })
}
