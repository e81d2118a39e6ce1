import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { awaitPayment, minute, paid, setUp } from '../../tests-support/set-up.js'
import type { Run } from '../index.js'

async function book(run: Run, name: string): Promise<void> {
  for (const round of [1, 2]) {
    await run.waitFor(name, { tags: ['order:1'] })
    await run.step('book', () => round)
  }
}

test.each([
  [['a', 'a'], 'failed'],
  [['a', 'b'], 'completed'],
])('parallel loops with the waits %j end as %s', async (names, state) => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, worker } = await deploy({
    branches: (run) => Promise.all(names.map((name) => book(run, name))),
  })
  await flows.start('branches', 'r')
  for (const amount of [1, 2, 3, 4]) {
    await worker.idle()
    await log.append('payments', paid(1, amount))
  }
  await worker.idle()
  expect(await flows.describe('r')).toMatchObject({ state })
})

test.each([
  { format: 1, pauseMs: 0, paidMs: 0, shipped: 2 },
  { format: 1, pauseMs: minute, paidMs: 0, shipped: 2 },
  { format: 2, pauseMs: 0, paidMs: 0, shipped: 0 },
  { format: 2, pauseMs: minute, paidMs: 0, shipped: 1 },
  { format: 2, pauseMs: minute, paidMs: minute, shipped: 0 },
])(
  'equal waits share an event in format 1, and else stop the run: %j',
  async ({ format, pauseMs, paidMs, shipped }) => {
    const { log, deploy } = await setUp(inMemory)
    let parcels = 0
    async function deliver(run: Run, item: number): Promise<void> {
      if (pauseMs > 0 && item === 2) await run.sleep('pack', pauseMs)
      await awaitPayment(run, 1)
      await run.step(`ship-${item}`, () => ++parcels)
    }
    const { flows, pass } = await deploy({
      order: (run) => Promise.all([deliver(run, 1), deliver(run, 2)]),
    })
    const data = { format, workflow: 'order', version: 1, tags: [] }
    await log.append('workflows', { type: 'Started', tags: ['run:r'], data })
    await pass(paidMs)
    await log.append('payments', paid(1))
    await pass(minute)
    const { error } = await flows.describe('r')
    expect([parcels, error?.['reason']]).toEqual([
      shipped,
      format === 1 ? undefined : 'sharedEvent',
    ])
  },
)

test('equal waits stop the run if they end their branches', async () => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, pass } = await deploy({
    order: (run) =>
      Promise.all(
        [1, 2].map((item) => run.sleep('pack', item * minute).then(() => awaitPayment(run, 1))),
      ),
  })
  await log.append('payments', paid(1))
  await flows.start('order', 'r')
  for (const ms of [minute, minute]) await pass(ms)
  await expect(flows.result('r')).rejects.toThrow('Parallel branches')
})

test('a loop whose wait is part of a Promise.all goes on', async () => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, pass } = await deploy({
    async collect(run) {
      for (const round of [1, 2]) {
        const booked = awaitPayment(run, 1).then(() => run.step(`book-${round}`, () => round))
        await Promise.all([booked, run.sleep('pause', minute)])
      }
    },
  })
  await log.append('payments', [paid(1), paid(1)])
  await flows.start('collect', 'r')
  for (const ms of [minute, minute]) await pass(ms)
  expect(await flows.describe('r')).toMatchObject({ state: 'completed' })
})

test.each([
  [undefined, 'waiting'],
  [0n, 'completed'],
  ['start', 'waiting'],
] as const)('with after: %s, a run that reuses an id is %s', async (after, state) => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, worker } = await deploy({
    order: (run) => run.waitFor('paid', { tags: ['order:1'] }, { after }),
  })
  await flows.start('order', 'r', 1, { reuse: 'ended' })
  await log.append('payments', paid(1))
  await flows.result('r')
  await flows.start('order', 'r', 2, { reuse: 'ended' })
  await worker.idle()
  expect(await flows.describe('r')).toMatchObject({ state })
})

test.each([
  { names: ['ok-1', 'ok-2'], passesAfter: false, state: 'failed' },
  { names: ['ok-1', 'ok-2'], passesAfter: true, state: 'waiting' },
  { names: ['ok', 'ok'], passesAfter: false, state: 'waiting' },
])(
  'one event ends only the first of two waits in a row: %j',
  async ({ names, passesAfter, state }) => {
    const { log, deploy } = await setUp(inMemory)
    let calls = 0
    async function agent(run: Run): Promise<void> {
      let after = 0n
      for (const [turn, name] of names.entries()) {
        after = (await run.waitFor(name, { tags: ['order:1'] }, passesAfter ? { after } : {})).id
        await run.step(`pay-${turn}`, () => ++calls)
      }
    }
    const { flows, worker } = await deploy({ agent })
    await log.append('payments', paid(1))
    await flows.start('agent', 'r')
    await worker.idle()
    expect([calls, (await flows.describe('r')).state]).toEqual([1, state])
  },
)

test('a wait with a new name may follow one that has timed out', async () => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, pass } = await deploy({
    remind: async (run) =>
      (await run.waitFor('early', { tags: ['order:1'] }, { timeoutMs: minute })) ??
      (await run.waitFor('late', { tags: ['order:1'] })).data,
  })
  await flows.start('remind', 'r')
  await pass(minute)
  await log.append('payments', paid(1, 'cash'))
  expect(await flows.result('r')).toBe('cash')
})

test.each([
  { types: ['Refused', 'Paid'], events: ['Paid'], state: 'failed' },
  { types: ['Paid'], events: ['Paid'], state: 'failed' },
  { types: ['Paid'], events: ['Refused', 'Paid'], state: 'completed' },
  { types: ['Paid'], events: ['Paid'], state: 'completed', more: ['item:a'] },
  { types: ['Shipped'], events: ['Paid'], state: 'waiting' },
])(
  'a wait with another query stops the run only if it would get the same event: %j',
  async ({ types, events, state, more = [] }) => {
    const { log, deploy } = await setUp(inMemory)
    const tags = ['order:1']
    const first = (run: Run): Promise<unknown> =>
      run.waitFor('first', { types: ['Paid', 'Refused'], tags })
    const second = (run: Run): Promise<unknown> =>
      run.waitFor('second', { types, tags: [...tags, ...more] })
    const { flows, worker } = await deploy({
      plain: (run) => first(run).then(() => second(run)),
      continued: (run, isLater?: boolean) =>
        isLater ? second(run) : first(run).then(() => run.continueWith(true)),
    })
    await log.append(
      'payments',
      events.map((type) => ({ type, tags: [...tags, ...more] })),
    )
    for (const id of ['plain', 'continued']) {
      await flows.start(id, id)
      await worker.idle()
      expect(await flows.describe(id)).toMatchObject({ state })
    }
  },
)

test.each([[['Paid']], [['Paid', 'Refused', 'Lost']]])(
  'a wait of the next generation for %j gets no event that a loop has used',
  async (types) => {
    const { log, deploy } = await setUp(inMemory)
    const tags = ['order:1']
    const { flows, worker } = await deploy({
      job: async (run, isLater?: boolean) => {
        if (isLater) return run.waitFor('last#', { types, tags })
        for (const _ of [1, 2]) await run.waitFor('any#', { types: ['Paid', 'Refused'], tags })
        return run.continueWith(true)
      },
    })
    await log.append(
      'payments',
      [1, 2].map(() => ({ type: 'Paid', tags })),
    )
    await flows.start('job', 'r')
    await worker.idle()
    expect(await flows.describe('r')).toMatchObject({ state: 'failed' })
  },
)

test('waits for two parcels share an event, although both also await a cancellation', async () => {
  const { log, deploy } = await setUp(inMemory)
  const { flows, worker } = await deploy({
    async job(run) {
      for (const parcel of ['a', 'b'])
        await run.waitFor(parcel, [
          { types: ['Shipped'], tags: [`parcel:${parcel}`] },
          { types: ['Cancelled'], tags: ['order:1'] },
        ])
    },
  })
  await log.append('payments', { type: 'Shipped', tags: ['order:1', 'parcel:a', 'parcel:b'] })
  await flows.start('job', 'r')
  await worker.idle()
  expect(await flows.describe('r')).toMatchObject({ state: 'completed' })
})
