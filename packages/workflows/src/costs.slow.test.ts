import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import type { BasicLogApi, Delivery, DisposableReader } from '@goethe/core'
import { nextTurn } from '@goethe/core/internal/support'
import { expect, onTestFinished, test, vi } from 'vitest'
import { inMemory } from '../tests-support/logs.js'
import { replacing } from '../tests-support/rival.js'
import { awaitPayment, day, paid, setUp } from '../tests-support/set-up.js'
import { Till } from '../tests-support/till.js'
import { type Run, type Workflow, workflowRuns, workflows } from './index.js'
import { draft } from './journal/stored-form.js'

/** Counts the writes, and the reads with their events. */
function counting(
  log: BasicLogApi,
): [BasicLogApi, { writes: number; reads: number; events: number }] {
  const counts = { writes: 0, reads: 0, events: 0 }
  const counted = replacing(log, {
    append: (...all) => (counts.writes++, log.append(...all)),
    appendAll: (...all) => (counts.writes++, log.appendAll(...all)),
    read(...all) {
      const reader = log.read(...all)
      const toArray = async (): Promise<unknown[]> => {
        const events = await log.read(...all).toArray()
        counts.reads++
        counts.events += events.length
        return events
      }
      return Object.assign(reader, { toArray }) as DisposableReader<never>
    },
  })
  return [counted, counts]
}

test('a run of five steps takes one read, and a write for its start, its first turn and each step', async () => {
  const [log, counts] = counting((await setUp(inMemory)).log)
  async function five(run: Run): Promise<void> {
    for (let step = 0; step < 5; step++) await run.step('step', () => step)
  }
  const flows = workflows(log, { five })
  await using worker = await flows.work()
  Object.assign(counts, { writes: 0, reads: 0, events: 0 })
  await flows.start('five', 'r')
  await worker.idle()
  expect(counts).toEqual({ writes: 7, reads: 1, events: 1 })
})

test('quick steps share an extension of their delivery, and slow ones keep their run alive', async () => {
  const { log, clock } = await setUp(inMemory)
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const extensions: Delivery[] = []
  const watched = replacing(log, {
    consumer(...all) {
      const consumer = log.consumer(...all)
      const run = consumer.run.bind(consumer)
      consumer.run = (handler, options) =>
        run((event, delivery) => {
          const extend = delivery.extend.bind(delivery)
          delivery.extend = () => (extensions.push(delivery), extend())
          return handler(event, delivery)
        }, options)
      return consumer
    },
  })
  async function five(run: Run, stepMs: number): Promise<void> {
    for (let step = 0; step < 5; step++) await run.step('step', () => clock.advance(stepMs))
  }
  const flows = workflows(watched, { five })
  await using worker = await flows.work({ handlerTimeoutMs: 10_000 })
  await flows.run('five', 'quick', 10)
  expect(extensions).toHaveLength(0)
  await flows.run('five', 'slow', 9000)
  await worker.idle()
  expect(extensions.map(({ attempt }) => attempt)).toEqual([1, 1, 1, 1, 1])
})

test('the cost of a wake-up does not depend on the number of waiting runs', async () => {
  async function costWith(waiting: number): Promise<unknown> {
    const [log, counts] = counting((await setUp(inMemory)).log)
    const flows = workflows(log, { awaitPayment }, { watch: ['payments'] })
    await using worker = await flows.work()
    await Promise.all(
      Array.from({ length: waiting }, (_, order) =>
        flows.start('awaitPayment', `r${order}`, order),
      ),
    )
    await worker.idle()
    Object.assign(counts, { writes: 0, reads: 0, events: 0 })
    await log.append('payments', paid(0))
    await worker.idle()
    return { ...counts, state: (await flows.describe('r0')).state }
  }
  const alone = await costWith(1)
  expect(alone).toMatchObject({ state: 'completed' })
  expect(await costWith(60)).toEqual(alone)
})

async function eventsReadBy(main: Workflow, input: number): Promise<number> {
  const [log, counts] = counting((await setUp(inMemory)).log)
  const flows = workflows(log, { main, item: () => 1 })
  await using worker = await flows.work()
  await flows.start('main', 'r', input)
  await worker.idle()
  const { events } = counts
  expect(await flows.describe('r')).toMatchObject({ state: 'completed' })
  return events
}

test('900 children in a window of 10 read at most 12 times the events that 100 read', async () => {
  async function fanOut(run: Run, length: number): Promise<void> {
    const items = Array.from({ length }).keys()
    const loop = async (): Promise<void> => {
      for (const item of items) await run.child(`item-${item}`, 'item')
    }
    await Promise.all(Array.from({ length: 10 }, loop))
  }
  expect(await eventsReadBy(fanOut, 900)).toBeLessThanOrEqual(
    12 * (await eventsReadBy(fanOut, 100)),
  )
}, 120_000)

async function poll(run: Run, left: number): Promise<void> {
  await run.step('poll', () => left)
  if (left > 1) return run.continueWith(left - 1)
}

test('each poll through continueWith reads the same few events', async () => {
  expect(await eventsReadBy(poll, 300)).toBeLessThanOrEqual(3 * 300)
})

test('a description reads no more after many continuations than after few', async () => {
  const [log, counts] = counting((await setUp(inMemory)).log)
  const flows = workflows(log, { poll })
  await using worker = await flows.work()
  const costs: number[] = []
  for (const polls of [20, 80]) {
    await flows.run('poll', `r${polls}`, polls)
    await worker.idle()
    counts.events = 0
    await flows.describe(`r${polls}`)
    costs.push(counts.events)
  }
  expect(costs[1]).toBe(costs[0])
})

test('runs that decide on one query take turns instead of conflicting', async () => {
  let calls = 0
  const count = { initial: () => 0, evolve: (sum: number) => sum + 1 }
  const { flows } = await (
    await setUp(inMemory)
  ).deploy({
    take: (run) => run.decide('take', 'numbers', count, (data) => (calls++, { data })),
  })
  await Promise.all(Array.from({ length: 16 }, (_, index) => flows.run('take', `r${index}`)))
  expect(calls).toBe(16)
})

test('a sleeping run is not in memory', async () => {
  const locals: WeakRef<object>[] = []
  const { flows, worker } = await (
    await setUp(inMemory)
  ).deploy({
    async sleeper(run) {
      const local = { id: run.id }
      locals.push(new WeakRef(local))
      await run.sleep('rest', day)
      return local
    },
  })
  for (const id of ['a', 'b', 'c']) await flows.start('sleeper', id)
  await worker.idle()
  await nextTurn()
  setFlagsFromString('--expose-gc')
  ;(runInNewContext('gc') as () => void)()
  expect(locals.map((local) => local.deref())).toEqual([undefined, undefined, undefined])
})

test('finished runs neither hide a debt nor add to the cost of counting it again', async () => {
  const bench = await setUp(inMemory)
  const till = new Till()
  till.refused.add('a')
  const { flows, worker } = await bench.deploy({
    job: (run) => till.payInVain(run, 'a'),
    ...till.undos,
  })
  await flows.start('job', 'r')
  await worker.idle()
  await worker.close()
  const [log, counts] = counting(bench.log)
  async function cost(): Promise<object> {
    Object.assign(counts, { reads: 0, events: 0 })
    const found = await workflowRuns(log).counts({ owing: true, limit: 1 })
    expect([found.failed, found.isPartial]).toEqual([1, undefined])
    return { ...counts }
  }
  const first = await cost()
  const ids = Array.from({ length: 600 }, (_, at) => `other-${at}`)
  const error = { name: 'Error', message: 'Declined' }
  await bench.log.append(
    'workflows',
    ids.map((id) => draft(id, 'Failed', { error, again: [] })),
  )
  expect(await cost()).toEqual(first)
  for (const data of [{ isOwing: true } as const, {}])
    await bench.log.append(
      'workflows',
      ids.map((id) => draft(id, 'Retried', data)),
    )
  await cost()
  expect(await cost()).toEqual(first)
})
