import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { awaitPayment, day, minute, paid, setUp } from '../../tests-support/set-up.js'
import type { Run } from '../index.js'

test('a function that goes on after continueWith stops before its next effect', async () => {
  const { deploy, typesIn } = await setUp(inMemory)
  let isCorrected = false
  const { flows } = await deploy({
    async batch(run, page: number) {
      await run.append('page', 'out', { type: `Page${page}` })
      if (page < 2 && isCorrected) return run.continueWith(page + 1)
      if (page < 2) await run.continueWith(page + 1)
      return run.append('report', 'out', { type: 'Report' })
    },
  })
  await expect(flows.run('batch', 'r', 1)).rejects.toThrow('return run.continueWith(input)')
  isCorrected = true
  await flows.retry('r')
  await flows.result('r')
  expect(await typesIn('out')).toEqual(['Page1', 'Page2', 'Report'])
})

test('a finally runs after continueWith, also around a helper', async () => {
  const { deploy, typesIn } = await setUp(inMemory)
  const work = async (run: Run, page: number): Promise<void> =>
    (await run.step('page', () => page < 2)) ? run.continueWith(page + 1) : undefined
  const { flows } = await deploy({
    async batch(run, page: number) {
      try {
        return await work(run, page)
      } finally {
        await run.append('unlock', 'out', { type: `Unlocked${page}` })
      }
    },
  })
  await flows.run('batch', 'r', 1)
  expect(await typesIn('out')).toEqual(['Unlocked1', 'Unlocked2'])
})

test.each([1, 2])(
  'a function that has ignored %i cancellations does not continue',
  async (count) => {
    const { deploy } = await setUp(inMemory)
    const { flows, worker } = await deploy({
      async poll(run, isNext?: true) {
        if (isNext) return 'continued'
        for (let left = count; left > 0; left--) await run.sleep('pause', day).catch(String)
        return run.continueWith(true)
      },
    })
    await flows.start('poll', 'r')
    for (let left = count; left > 0; left--) await worker.idle().then(() => flows.cancel('r'))
    await expect(flows.result('r')).rejects.toMatchObject({ name: 'Cancelled' })
  },
)

test('a generation whose wait times out passes the last event on', async () => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, pass } = await deploy({
    async collect(run, earlier: unknown[]) {
      const event = await run.waitFor('paid', { tags: ['order:1'] }, { timeoutMs: minute })
      const all = [...earlier, event?.data ?? 'none']
      return all.length < 3 ? run.continueWith(all) : all
    },
  })
  await log.append('payments', paid(1, 10))
  await flows.start('collect', 'r', [])
  await pass(minute)
  await log.append('payments', paid(1, 20))
  expect(await flows.result('r')).toEqual([10, 'none', 20])
})

test('continueWith cancels the open children, and removes the timers of the open waits', async () => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, pass } = await deploy({
    awaitPayment,
    async poll(run, isNext?: true) {
      if (isNext) return run.sleep('rest', 9 * day)
      await Promise.race([
        run.child('pay', awaitPayment, 1),
        run.sleep('limit', day),
        run.sleep('pause', 1),
      ])
      return run.continueWith(true)
    },
  })
  await flows.start('poll', 'r')
  await pass(minute)
  expect(await flows.describe('r/pay')).toMatchObject({ state: 'cancelled' })
  expect((await log.scheduled('workflows')).map(({ key }) => key)).toEqual(['sweep', 'r#rest'])
})

test.each(['customer:4', 'order:1'])(
  'erase finds a run by the tag %s of a generation that a sweep has removed',
  async (tag) => {
    const { log, deploy } = await setUp(inMemory)
    const { flows, worker } = await deploy({
      collect: async (run, payer?: string) =>
        payer ? run.sleep('rest', day) : run.continueWith(await awaitPayment(run, 1)),
    })
    await log.append('payments', paid(1, 'Lotte'))
    await flows.start('collect', 'r', undefined, { tags: ['customer:4'] })
    await worker.idle()
    await flows.sweep({ keepMs: 0 })
    expect((await flows.list({ tag: 'customer:4' })).runs).toMatchObject([{ generation: 2 }])
    expect(await flows.erase(tag)).toBe(1)
    expect(
      (await log.read('workflows').toArray()).map((event) => event.text()).join(),
    ).not.toContain('Lotte')
  },
)
