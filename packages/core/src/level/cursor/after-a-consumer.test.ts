import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { iterate, nextOf } from '../../../conformance/support.js'
import { EventLog } from '../../index.js'
import { manualClock } from '../../testing.js'

const topics = ['A', 'B']
const onlyA = { match: { types: ['A'] }, maxAttempts: 5, deadLetter: 'dead' }

/** Leaves three delayed events of A. The consumer has passed or handled two of B between them. */
async function delay(log: EventLog, options: Partial<typeof onlyA>): Promise<void> {
  for (const type of 'ABABA') await log.append(type, { type })
  const deliveries = iterate(log.consumer(topics, 'worker', options))
  for (let left = options.match ? 3 : 5; left > 0; left--) {
    const delivery = await nextOf(deliveries)
    await (delivery.event.type === 'A' ? delivery.nack({ delayMs: 5000 }) : delivery.ack())
  }
  await deliveries.return!()
}

test.each(['query', 'hold', 'deletion'])(
  'the lag is exact after a commit, with a %s',
  async (how) => {
    await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
    await delay(log, how === 'deletion' ? {} : onlyA)
    const cursor = log.cursor(topics, 'worker', { hold: how === 'hold' })
    await cursor.commit((await log.read('A').toArray())[0]!)
    if (how === 'deletion') await log.deleteTopic('B')
    expect(await log.cursors()).toMatchObject([{ lag: 2, retrying: 2, inFlight: 2 }])
    expect(await cursor.lag()).toBe(2)
  },
)

test.each([undefined, { types: ['B'] }])(
  'a hold for %j leaves passed events undelivered',
  async (match) => {
    const clock = manualClock()
    await using log = await EventLog.open(new MemoryLevel(), { clock })
    await delay(log, onlyA)
    for (const query of [{ types: topics }, match])
      await log.cursor(topics, 'worker', { hold: true, match: query }).read().toArray()
    await log.trim('B', { before: 3 })
    expect(await log.read('B').toArray()).toHaveLength(2)
    expect(await log.cursors()).toMatchObject([{ retrying: 3 }])
    clock.advance(5000)
    const worker = log.consumer(topics, 'worker', onlyA)
    const attempts: number[] = []
    const running = worker.run((_, { attempt }) => attempts.push(attempt))
    await worker.idle()
    await worker.close()
    await running
    expect(attempts).toEqual([2, 2, 2])
    expect(await log.read('dead').toArray()).toEqual([])
  },
)

/** Runs a worker until it is idle, and returns the types and attempts that it got. */
async function work(log: EventLog, of: string | string[], types: string[]): Promise<string[]> {
  const worker = log.consumer(of, 'worker', { match: { types }, maxAttempts: Infinity })
  const got: string[] = []
  const running = worker.run(({ type }, { attempt }) => got.push(`${type}${attempt}`))
  await worker.idle()
  await worker.close()
  await running
  return got
}

test('a hold on one topic keeps the retries that its query does not match', async () => {
  const clock = manualClock()
  await using log = await EventLog.open(new MemoryLevel(), { clock })
  await log.append('jobs', { type: 'A' })
  const deliveries = iterate(log.consumer('jobs', 'worker', { match: onlyA.match }))
  await (await nextOf(deliveries)).nack({ delayMs: 5000 })
  await deliveries.return!()
  await log
    .cursor('jobs', 'worker', { hold: true, match: { types: ['B'] } })
    .read()
    .toArray()
  await log.append('jobs', { type: 'B' })
  expect(await work(log, 'jobs', ['B'])).toEqual(['B1'])
  clock.advance(5000)
  expect(await work(log, 'jobs', ['A'])).toEqual(['A2'])
})

test('a hold keeps passed events from a query that was widened before', async () => {
  const clock = manualClock()
  await using log = await EventLog.open(new MemoryLevel(), { clock })
  await delay(log, onlyA)
  clock.advance(5000)
  const deliveries = iterate(
    log.consumer(topics, 'worker', { match: { types: topics }, maxInFlight: 1 }),
  )
  await (await nextOf(deliveries)).ack()
  await deliveries.return!()
  await log.cursor(topics, 'worker', { hold: true }).read().toArray()
  expect(await work(log, topics, topics)).toEqual(['A2', 'A2'])
})

test('the lag stays exact when a consumer returns after a commit', async () => {
  await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
  await delay(log, {})
  await log.cursor(topics, 'worker').commit((await log.read('A').toArray())[0]!)
  await using worker = log.consumer(topics, 'worker', onlyA)
  void worker.run(() => undefined)
  await worker.idle()
  expect(await log.cursors()).toMatchObject([{ lag: 2, retrying: 2 }])
})

function hold(log: EventLog, type: string): Promise<unknown> {
  return log
    .cursor('jobs', 'worker', { hold: true, match: { types: [type] } })
    .read()
    .toArray()
}

/** Trims all that no cursor holds, and returns the types that remain. */
async function held(log: EventLog): Promise<string> {
  await log.trim('jobs', { before: (await log.describe('jobs')).last!.sequence + 1 })
  return (await log.read('jobs').toArray()).map(({ type }) => type).join('')
}

test('a hold keeps a first attempt that was postponed without a delay', async () => {
  const database = new MemoryLevel()
  const closed = await EventLog.open(database)
  await closed.append('jobs', [{ type: 'A' }, { type: 'B' }])
  for await (const { postpone } of closed.consumer('jobs', 'worker', onlyA)) {
    await postpone({ delayMs: 0 })
    break
  }
  await closed.close()
  await using log = await EventLog.open(database)
  await hold(log, 'B')
  expect(await held(log)).toBe('AB')
  expect(await work(log, 'jobs', ['B'])).toEqual(['B1'])
  expect(await work(log, 'jobs', ['A'])).toEqual(['A1'])
})

test.each([
  [31, 'AB'],
  [32, 'CAB'],
  [40, 'CAB'],
])(
  'after a retry and %i other queries, a hold keeps %s until it reads again',
  async (count, kept) => {
    await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
    await log.append('jobs', { type: 'A' })
    const deliveries = iterate(log.consumer('jobs', 'worker', onlyA))
    const delivery = await nextOf(deliveries)
    await delivery.nack({ delayMs: 5000 })
    await deliveries.return!()
    for (const type of 'BCAB') await log.append('jobs', { type })
    for (let index = 1; index < count; index++) await hold(log, `Other${index}`)
    const cursor = log.cursor('jobs', 'worker', { hold: true, match: { types: ['B'] } })
    await cursor.commit((await cursor.read().toArray())[0]!)
    expect(await held(log)).toBe(kept)
    await hold(log, 'B')
    expect(await held(log)).toBe('B')
  },
)

test.each(['holds', 'workers'])(
  'a retry on one topic outlasts the queries of 31 %s',
  async (how) => {
    const clock = manualClock()
    await using log = await EventLog.open(new MemoryLevel(), { clock })
    const fail = async (type: string): Promise<void> => {
      await log.append('jobs', { type })
      const deliveries = iterate(log.consumer('jobs', 'worker', { match: { types: [type] } }))
      await (await nextOf(deliveries)).nack({ delayMs: 5000 })
      await deliveries.return!()
    }
    await fail('A')
    for (let index = 0; index < 31; index++)
      await (how === 'holds' ? hold(log, `Other${index}`) : work(log, 'jobs', [`Other${index}`]))
    await fail('B')
    for (const type of 'CD') {
      await log.append('jobs', [{ type: 'Passed' }, { type }])
      expect(await work(log, 'jobs', [type])).toEqual([`${type}1`])
    }
    clock.advance(5000)
    expect(await work(log, 'jobs', ['A', 'B', 'Passed'])).toEqual(['A2', 'B2'])
    expect(await log.cursors()).toMatchObject([{ lag: 0 }])
  },
)

test('retries on several topics outlast the queries of 34 workers', async () => {
  const clock = manualClock()
  await using log = await EventLog.open(new MemoryLevel(), { clock })
  const fail = async (type: string): Promise<void> => {
    await log.append('jobs', { type })
    const deliveries = iterate(log.consumer('*', 'worker', { match: { types: [type] } }))
    await (await nextOf(deliveries)).nack({ delayMs: 5000 })
    await deliveries.return!()
  }
  await fail('A')
  for (let index = 0; index < 34; index++) await work(log, '*', [`Other${index}`])
  await fail('B')
  for (const type of 'CD') {
    await log.append('jobs', [{ type: 'Passed' }, { type }])
    expect(await work(log, '*', [type])).toEqual([`${type}1`])
  }
  clock.advance(5000)
  expect(await work(log, '*', ['A', 'B', 'Passed'])).toEqual(['A2', 'B2'])
  expect(await log.cursors()).toMatchObject([{ lag: 0 }])
})
