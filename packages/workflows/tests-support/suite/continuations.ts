import { expect, test } from 'vitest'
import type { Run } from '../../src/index.js'
import type { OpenLog } from '../logs.js'
import { awaitPayment, day, paid, setUp } from '../set-up.js'

export function testContinuations(open: OpenLog): void {
  test('a parent follows continueWith, and each generation has its own keys, children and events', async () => {
    const { log, deploy } = await setUp(open)
    const keys = new Set<string>()
    const book = (run: Run): Promise<unknown> => run.step('book', ({ key }) => void keys.add(key))
    async function collect(run: Run, earlier: unknown[]): Promise<unknown[]> {
      const all = [...earlier, await awaitPayment(run, 1)]
      await Promise.all([book(run), run.child('copy', book)])
      return all.length < 3 ? run.continueWith(all) : all
    }
    const { flows, worker } = await deploy({
      book,
      collect,
      order: (run) => run.child('collect', collect, []),
    })
    await log.append('payments', [paid(1, 10), paid(1, 20)])
    await flows.start('order', 'r')
    await worker.idle()
    await flows.sweep({ keepMs: 0 })
    await log.append('payments', paid(1, 30))
    expect([await flows.result('r'), keys.size]).toEqual([[10, 20, 30], 6])
  })

  test('a cancellation that comes just before continueWith reaches the next generation', async () => {
    const { deploy, typesIn } = await setUp(open)
    const { flows } = await deploy({
      async poll(run, isFirst: boolean): Promise<void> {
        if (!isFirst)
          return run
            .sleep('rest', day)
            .finally((): unknown => run.append('release', 'seats', { type: 'Released' }))
        await run.step('begin', () => 1)
        await run.step('poll', () => flows.cancel('r'))
        return run.continueWith(false)
      },
    })
    await expect(flows.run('poll', 'r', true)).rejects.toMatchObject({ name: 'Cancelled' })
    expect(await typesIn('seats')).toEqual(['Released'])
  })
}
