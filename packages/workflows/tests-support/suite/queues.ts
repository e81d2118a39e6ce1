import { expect, test } from 'vitest'
import type { Run, RunPage } from '../../src/index.js'
import type { OpenLog } from '../logs.js'
import { Gate, awaitPayment, day, fail, minute, paid, setUp } from '../set-up.js'

const echo = (_run: Run, input: unknown): unknown => input
const nap = (run: Run): Promise<void> => run.sleep('nap', minute)
const idsOf = ({ runs }: RunPage): string[] => runs.map(({ id }) => id)

export function testQueues(open: OpenLog): void {
  test('a delayed run exists at once, outlasts a sweep, and begins at its time', async () => {
    const { flows, pass } = await (await setUp(open)).deploy({ echo })
    expect(await flows.start('echo', 'r', new Date(5), { delayMs: day })).toBe(true)
    await flows.sweep({ keepMs: 0 })
    expect(await flows.start('echo', 'r')).toBe(false)
    expect(await flows.start('echo', 'r', 0, { delayMs: 1, reuse: 'ended' })).toBe(false)
    await pass(day - minute)
    expect((await flows.list({ state: 'waiting' })).runs).toMatchObject([
      { id: 'r', isQueued: true, waits: [{ until: new Date('2026-01-02') }] },
    ])
    await pass(minute)
    expect(await flows.result('r')).toEqual(new Date(5))
    expect(idsOf(await flows.list())).toEqual(['r'])
  })

  test('neither a cancellation nor a retry begins a delayed run', async () => {
    const { log, deploy } = await setUp(open)
    const begun: string[] = []
    const { flows, pass } = await deploy({ job: ({ id }) => begun.push(id) })
    const later = { delayMs: day }
    await flows.start('job', 'started', 0, later)
    const schedule = ['scheduled', 'retried'].map((id) => flows.starting('job', id, 0, later))
    await log.append('orders', [], { schedule })
    expect(await flows.counts()).toMatchObject({ waiting: 3, running: 0 })
    for (const id of ['started', 'scheduled']) expect(await flows.cancel(id)).toBe(true)
    expect(await flows.retry('retried')).toBe(false)
    await pass(day - minute)
    expect(begun).toEqual([])
    await pass(minute)
    expect(begun).toEqual(['retried'])
    expect(await flows.counts()).toMatchObject({ cancelled: 2, completed: 1, waiting: 0 })
  })

  test('an id can be reused once its run has ended, by one caller and with new keys', async () => {
    const key = (run: Run): Promise<string> => run.step('key', (step) => step.key)
    const job = (run: Run): Promise<string> => nap(run).then(() => run.child('key', key))
    const { flows, pass } = await (await setUp(open)).deploy({ job, key })
    const keys = new Set()
    for (const delayMs of [0, 0, minute]) {
      const start = (): Promise<boolean> => flows.start('job', 'r', 0, { reuse: 'ended', delayMs })
      expect((await Promise.all([start(), start()])).filter(Boolean)).toHaveLength(1)
      await pass(delayMs)
      await pass(minute)
      keys.add(await flows.result('r'))
    }
    expect(keys.size).toBe(3)
    expect(await flows.counts({ workflow: 'job' })).toMatchObject({ completed: 1 })
  })

  test('counts and lists tell queued runs from the one at work', async () => {
    const gate = new Gate()
    const { flows, worker } = await (
      await setUp(open)
    ).deploy(
      { nap, echo, broken: () => fail('broken'), job: (run) => run.step('slow', gate.work) },
      {},
      { concurrency: 1 },
    )
    await flows.start('nap', 'nap', 0, { tags: ['shop:1'] })
    for (const id of ['failed', 'retried']) await flows.start('broken', id)
    await flows.start('echo', 'echo', 0, { tags: ['shop:1'] })
    await worker.idle()
    for (const id of ['first', 'second', 'third']) await flows.start('job', id)
    await gate.entered
    await flows.retry('retried')
    const counts = { running: 4, queued: 2, waiting: 1, completed: 1, failed: 1, cancelled: 0 }
    // A worker of a remote log reports its start a moment later.
    await expect.poll(() => flows.counts(), { timeout: 30_000 }).toEqual(counts)
    const { runs } = await flows.list({ workflow: 'job' })
    expect(runs.map(({ isQueued }) => isQueued)).toEqual([true, true, undefined])
    expect(runs.map(({ begunAt }) => begunAt)).toEqual([undefined, undefined, expect.any(Date)])
    expect(await flows.counts({ limit: 2 })).toMatchObject({ running: 2, partial: ['running'] })
    expect(idsOf(await flows.list({ tag: 'shop:1' }))).toEqual(['echo', 'nap'])
    expect(idsOf(await flows.list({ tag: 'shop:1', state: 'waiting' }))).toEqual(['nap'])
    gate.open('done')
    await worker.idle()
  })

  test("a trigger with from: 'end' skips only the events before its first deployment", async () => {
    const { log, deploy } = await setUp(open)
    const release = (): ReturnType<typeof deploy> =>
      deploy({ echo }, {}, { from: 'end', on: { users: (event) => ['echo', event.text()] } })
    await log.append('users', 'old')
    await (await release()).worker.close()
    await log.append('users', 'between')
    const { flows, worker } = await release()
    await log.append('users', 'new')
    await worker.idle()
    expect(idsOf(await flows.list()).sort()).toEqual(['between', 'new'])
  })

  test.each([
    ['without a limit', undefined],
    ['with a rate', { name: 'api', count: 4, perMs: 30 * day }],
  ])('sweeps wake no idle run of a worker %s', async (_, limit) => {
    const { log, deploy } = await setUp(open)
    let calls = 0
    const order = async (run: Run): Promise<unknown> => {
      calls++
      await nap(run)
      return awaitPayment(run, 1)
    }
    const { flows, pass } = await deploy({ order, echo }, { keepMs: day }, { limit })
    await flows.run('echo', 'finished')
    await flows.start('order', 'r')
    for (const ms of [minute, 2 * day, 2 * day]) await pass(ms)
    expect(calls).toBe(2)
    expect(idsOf(await flows.list())).toEqual(['r'])
    expect(await flows.start('order', 'r')).toBe(false)
    await log.append('payments', paid(1, 'cash'))
    expect(await flows.result('r')).toBe('cash')
  })
}
