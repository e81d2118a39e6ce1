import { expect, test } from 'vitest'
import { inMemory } from '../../tests-support/logs.js'
import { awaitPayment, minute, paid, setUp, warningsWith } from '../../tests-support/set-up.js'
import type { Run } from '../index.js'

async function book(run: Run, name: string): Promise<void> {
  for (const round of [1, 2]) {
    await run.waitFor(name, { tags: ['order:1'] })
    await run.step('book', () => round)
  }
}

test.each([
  [['a', 'a'], ['GOETHE_WAIT_SHARED']],
  [['a', 'b'], []],
])('parallel loops with the waits %j give the warnings %j', async (names, expected) => {
  const warnings = warningsWith('GOETHE_WAIT_SHARED')
  const { log, deploy } = await setUp(inMemory)
  const { flows, worker } = await deploy({
    branches: (run) => Promise.all(names.map((name) => book(run, name))),
  })
  await flows.start('branches', 'r')
  for (const amount of [1, 2, 3, 4]) {
    await worker.idle()
    await log.append('payments', paid(1, amount))
  }
  await flows.result('r')
  expect(warnings).toEqual(expected.map((text) => expect.stringContaining(text)))
})

test.each([
  { format: 1, pauses: false, shipped: 2, waits: [] },
  { format: 1, pauses: true, shipped: 2, waits: [] },
  { format: 2, pauses: false, shipped: 1, waits: [{ name: 'paid~2', skip: 1 }] },
  { format: 2, pauses: true, shipped: 1, waits: [{ after: expect.stringMatching(/^\d+$/u) }] },
])(
  'equal waits share an event, or warn: format $format, pauses $pauses',
  async ({ format, pauses, shipped, waits }) => {
    const warnings = warningsWith('GOETHE_EQUAL_WAITS')
    const { log, deploy } = await setUp(inMemory)
    let parcels = 0
    async function deliver(run: Run, item: number): Promise<void> {
      if (pauses && item === 2) await run.sleep('pack', minute)
      await awaitPayment(run, 1)
      await run.step(`ship-${item}`, () => ++parcels)
    }
    const { flows, pass } = await deploy({
      order: (run) => Promise.all([deliver(run, 1), deliver(run, 2)]),
    })
    const data = { format, workflow: 'order', version: 1, tags: [] }
    await log.append('workflows', { type: 'Started', tags: ['run:r'], data })
    await log.append('payments', paid(1))
    await pass(minute)
    expect([parcels, warnings.length]).toEqual([shipped, waits.length])
    expect(await flows.describe('r')).toMatchObject({ waits })
  },
)

test('equal waits warn if they end their branches', async () => {
  const warnings = warningsWith('GOETHE_EQUAL_WAITS')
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
  expect([(await flows.describe('r')).state, warnings.length]).toEqual(['waiting', 1])
})

test('a loop whose wait is part of a Promise.all gets no warning', async () => {
  const warnings = warningsWith('GOETHE_EQUAL_WAITS')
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
  expect([(await flows.describe('r')).state, warnings]).toEqual(['completed', []])
})

test.each([
  [undefined, 'completed', 1],
  [0n, 'completed', 0],
  ['start', 'waiting', 0],
] as const)(
  'with after: %s, a run that reuses an id is %s, with %i warnings',
  async (after, state, count) => {
    const warnings = warningsWith('GOETHE_EVENT_BEFORE_REUSE')
    const { log, deploy } = await setUp(inMemory)
    const { flows, worker } = await deploy({
      order: (run) => run.waitFor('paid', { tags: ['order:1'] }, { after }),
    })
    await flows.start('order', 'r', 1, { reuse: 'ended' })
    await log.append('payments', paid(1))
    await flows.result('r')
    await flows.start('order', 'r', 2, { reuse: 'ended' })
    await worker.idle()
    expect([(await flows.describe('r')).state, warnings.length]).toEqual([state, count])
  },
)

test.each([
  { names: ['ok-1', 'ok-2'], passesAfter: false, payments: 2, count: 1 },
  { names: ['ok-1', 'ok-2'], passesAfter: true, payments: 1, count: 0 },
  { names: ['ok', 'ok'], passesAfter: false, payments: 1, count: 0 },
])(
  'a worker warns only if one event ends two waits in a row: %j',
  async ({ names, passesAfter, payments, count }) => {
    const warnings = warningsWith('GOETHE_WAIT_SHARED')
    const { log, deploy } = await setUp(inMemory)
    let calls = 0
    async function agent(run: Run): Promise<void> {
      let after = 0n
      for (const [turn, name] of names.entries()) {
        after = (await run.waitFor(name, { tags: ['order:1'] }, passesAfter ? { after } : {})).id
        await run.step(`pay-${turn}`, () => ++calls)
      }
    }
    const { flows, worker } = await deploy({ agent }, { strict: true })
    await log.append('payments', paid(1))
    await flows.start('agent', 'r')
    await worker.idle()
    expect([calls, warnings.length]).toEqual([payments, count])
  },
)
