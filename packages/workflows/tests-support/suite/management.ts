import { decide } from '@goethe/core'
import { expect, test } from 'vitest'
import { type Run, type RunStateName, UnknownRunError, workflowRuns } from '../../src/index.js'
import type { OpenLog } from '../logs.js'
import { Gate, aborted, awaitPayment, day, fail, minute, paid, setUp } from '../set-up.js'

const echo = (_run: Run, input: unknown): unknown => input
const once = { maxAttempts: 1 }

export function testManagement(open: OpenLog): void {
  test('an id starts one run, and an unknown id is an error', async () => {
    const { flows } = await (await setUp(open)).deploy({ echo })
    expect([await flows.start('echo', 'r', 1), await flows.start('echo', 'r', 2)]).toEqual([
      true,
      false,
    ])
    expect(await flows.run('echo', 'r', 3)).toBe(1)
    for (const call of [flows.result, flows.describe, flows.cancel, flows.retry]) {
      await expect(call('other')).rejects.toThrow(UnknownRunError)
    }
    await expect(flows.follow('other').next()).rejects.toThrow("There is no run 'other'")
  })

  test("a run starts with a decision's write, which a used id does not fail", async () => {
    const { log, deploy, typesIn } = await setUp(open)
    const { flows, worker } = await deploy({ echo })
    for (const input of [1, 2]) {
      const write = { events: [{ type: 'Placed' }], schedule: [flows.starting('echo', 'r', input)] }
      await decide(log, 'orders', { initial: () => 0, evolve: () => 0 }, () => write)
      expect(await flows.result('r')).toBe(1)
      await worker.idle()
    }
    expect(await typesIn('orders')).toEqual(['Placed', 'Placed'])
  })

  test('events and cron patterns start runs', async () => {
    const { log, deploy } = await setUp(open)
    const { flows, pass } = await deploy(
      { echo },
      {},
      {
        on: {
          orders: ({ type, sequence, data }) =>
            type === 'Placed' ? ['echo', `order-${sequence}`, data] : undefined,
          nights: ({ time }) => ['echo', `report-${time.toISOString().slice(0, 10)}`],
        },
      },
    )
    await log.append('orders', [{ type: 'Placed', data: 'Faust' }, { type: 'Viewed' }])
    await log.schedule('nights', { type: 'Night' }, { key: 'report', cron: '0 2 * * *' })
    await pass(120 * minute)
    await pass(day)
    const { runs } = await flows.list()
    expect(runs.map(({ id }) => id)).toEqual(['report-2026-01-02', 'report-2026-01-01', 'order-1'])
    expect(await flows.result('order-1')).toBe('Faust')
  })

  test('another process gets the result, and a signal ends its wait', async () => {
    const { log, define, deploy } = await setUp(open)
    const web = define({ awaitPayment })
    await web.start('awaitPayment', 'r', 1)
    const stop = new AbortController()
    const [given, kept] = [web.result('r', { signal: stop.signal }), web.result('r')]
    await (await deploy({ awaitPayment })).worker.idle()
    stop.abort()
    await expect(given).rejects.toMatchObject({ code: 'GOETHE_ABORTED' })
    await log.append('payments', paid(1, 'cash'))
    expect(await kept).toBe('cash')
  })

  test('a cancellation reaches waits and children, and the run can still clean up', async () => {
    const { log, deploy, typesIn } = await setUp(open)
    const { flows, worker } = await deploy({
      awaitPayment,
      async order(run) {
        try {
          await Promise.all([run.child('pay', awaitPayment, 1), run.sleep('rest', day)])
        } finally {
          await run.append('release', 'seats', { type: 'Released' })
        }
      },
    })
    await flows.start('order', 'r')
    await worker.idle()
    expect(await flows.cancel('r')).toBe(true)
    await expect(flows.result('r')).rejects.toMatchObject({ name: 'Cancelled' })
    await expect(flows.result('r/pay')).rejects.toMatchObject({ name: 'Cancelled' })
    expect(await typesIn('seats')).toEqual(['Released'])
    expect((await log.scheduled('workflows')).map(({ key }) => key)).toEqual(['sweep'])
    expect(await flows.cancel('r')).toBe(false)
  })

  test('a cancellation during a step is not lost to the loser of an earlier race', async () => {
    const { log, deploy, typesIn } = await setUp(open)
    const gate = new Gate()
    const { flows } = await deploy({
      async order(run) {
        await Promise.race([run.step('quick', () => 1), run.sleep('limit', day)])
        await run.step('slow', gate.work)
        await run.step('ship', () =>
          log.append('parcels', { type: 'Shipped' }).then(() => 'shipped'),
        )
      },
    })
    await flows.start('order', 'r')
    const step = await gate.entered
    await flows.cancel('r')
    await aborted(step)
    gate.open('too late to stop')
    await expect(flows.result('r')).rejects.toMatchObject({ name: 'Cancelled' })
    expect((await flows.describe('r')).timeline.map(({ value }) => value)).toContain(
      'too late to stop',
    )
    expect(await typesIn('parcels')).toEqual([])
  })

  test('a cancellation does not interrupt an append or a shielded step that cleans up', async () => {
    const { deploy, typesIn } = await setUp(open)
    const { flows, worker, pass } = await deploy({
      async order(run) {
        try {
          await run.step('print', () => fail('no paper'), once)
        } finally {
          await run.step('refund', ({ attempt }) => attempt > 1 || fail('busy'), { shielded: true })
          await run.append('release', 'seats', { type: 'Released' })
          await run.sleep('rest', day)
        }
      },
    })
    await flows.start('order', 'r')
    await worker.idle()
    await flows.cancel('r')
    await worker.idle()
    expect((await flows.list({ state: 'waiting' })).runs).toMatchObject([
      { id: 'r', isCancelling: true },
    ])
    await pass(1000)
    await expect(flows.result('r')).rejects.toMatchObject({ name: 'Cancelled' })
    expect(await typesIn('seats')).toEqual(['Released'])
  })

  test('force ends a run without a worker', async () => {
    const flows = (await setUp(open)).define({ echo })
    await flows.start('echo', 'r')
    expect(await flows.cancel('r', { force: true })).toBe(true)
    expect(await flows.describe('r')).toMatchObject({ state: 'cancelled' })
  })

  test('a retry repeats only the failed step, also in a child', async () => {
    const calls: string[] = []
    let isBroken = true
    async function inner(run: Run): Promise<string> {
      await run.step('good', () => calls.push('good'))
      return run.step('bad', () => (calls.push('bad'), isBroken ? fail('broken') : 'mended'), once)
    }
    const { flows } = await (
      await setUp(open)
    ).deploy({
      inner,
      async outer(run) {
        await run
          .step('handled', () => (calls.push('handled'), fail('never mind')), once)
          .catch(String)
        try {
          return await run.child('inner', inner)
        } catch (cause) {
          await run.step('alarm', () => calls.push('alarm'))
          throw new Error('The child failed', { cause })
        }
      },
    })
    await expect(flows.run('outer', 'r')).rejects.toThrow('The child failed')
    isBroken = false
    await expect(flows.retry('r')).rejects.toThrow("after its error, with 'alarm'")
    expect(await flows.retry('r', { force: true })).toBe(true)
    expect(await flows.result('r')).toBe('mended')
    expect(calls).toEqual(['handled', 'good', 'bad', 'alarm', 'bad'])
    expect(await flows.retry('r')).toBe(false)
  })

  test('after a retry, a sleep keeps its time, a wait its event, and a cancelled child goes on', async () => {
    const { log, deploy } = await setUp(open)
    let isBroken = true
    const { flows, pass } = await deploy({
      awaitPayment,
      all: (run) =>
        Promise.all([
          run.sleep('long', 2 * day).then(() => 'slept'),
          awaitPayment(run, 1),
          run.child('pay', awaitPayment, 1),
          run
            .sleep('short', minute)
            .then(() => run.step('bad', () => (isBroken ? fail('broken') : 'ok'), once)),
        ]),
    })
    await flows.start('all', 'r')
    await pass(minute)
    await pass(day - minute)
    expect((await flows.list({ state: 'failed' })).runs).toMatchObject([{ id: 'r' }])
    isBroken = false
    await flows.retry('r')
    await pass(0)
    await log.append('payments', paid(1, 'cash'))
    await pass(day)
    expect(await flows.describe('r')).toMatchObject({ result: ['slept', 'cash', 'cash', 'ok'] })
  })

  test('operators list the runs of each state in pages, without the code', async () => {
    const { log, deploy } = await setUp(open)
    const { flows, worker } = await deploy({
      echo,
      broken: () => fail('broken'),
      sleeper: (run, days: number) =>
        Promise.all([run.sleep('a', days * day), run.sleep('b', 9 * day)]),
    })
    for (const id of ['c1', 'c2', 'c3']) await flows.run('echo', id)
    for (const days of [3, 1, 2, 4]) await flows.start('sleeper', `w${days}`, days)
    await flows.start('broken', 'f')
    await flows.cancel('w4')
    await worker.idle()
    await worker.close()
    await flows.start('echo', 'new')

    const runs = workflowRuns(log)
    async function pagesOf(state?: RunStateName, workflow?: string): Promise<string[][]> {
      const pages: string[][] = []
      let after: string | undefined
      do {
        const page = await runs.list({ state, workflow, limit: 2, after })
        pages.push(page.runs.map(({ id }) => id))
        after = page.next
      } while (after !== undefined)
      return pages
    }
    expect(await pagesOf('completed')).toEqual([['c3', 'c2'], ['c1']])
    expect(await pagesOf('waiting')).toEqual([['w1', 'w2'], ['w3']])
    expect(await pagesOf('failed')).toEqual([['f']])
    expect(await pagesOf('cancelled')).toEqual([['w4']])
    expect(await pagesOf('running')).toEqual([['new']])
    expect(await pagesOf(undefined, 'echo')).toEqual([
      ['new', 'c3'],
      ['c2', 'c1'],
    ])
  })

  test('the timeline shows steps, attempts, waits and errors', async () => {
    const { flows, pass } = await (
      await setUp(open)
    ).deploy({
      async order(run) {
        await run.step('mail', ({ attempt }) => (attempt === 1 ? fail('busy') : 'sent'))
        await run.waitFor('paid', { tags: ['order:1'] }, { timeoutMs: day })
      },
    })
    await flows.start('order', 'r', { order: 1 }, { tags: ['customer:4'] })
    await pass(1000)
    const wait = {
      name: 'paid',
      kind: 'waitFor',
      match: [{ tags: ['order:1'] }],
      until: new Date('2026-01-02T00:00:01Z'),
    }
    expect(await flows.describe('r')).toMatchObject({
      workflow: 'order',
      state: 'waiting',
      input: { order: 1 },
      tags: ['customer:4'],
      startedAt: new Date('2026-01-01'),
      waits: [wait],
      timeline: [
        { type: 'Started' },
        { type: 'Retrying', name: 'mail', attempt: 1, error: { message: 'busy' } },
        {
          type: 'Done',
          name: 'mail',
          attempt: 2,
          value: 'sent',
          time: new Date('2026-01-01T00:00:01Z'),
        },
        { type: 'Waiting', ...wait },
      ],
    })
  })
}
