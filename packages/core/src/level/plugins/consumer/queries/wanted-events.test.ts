import { MemoryLevel } from 'memory-level'
import { beforeEach, describe, expect, test } from 'vitest'
import { iterate, nextOf } from '../../../../../conformance/support.js'
import { problemsOf } from '../../../../../tests-support/problems.js'
import { Random } from '../../../../../tests-support/random.js'
import { UnsteadyLevel } from '../../../../../tests-support/unsteady-level.js'
import { type ConsumerOptions, type Delivery, EventLog } from '../../../../index.js'
import { absentQueryMs } from '../../../../contract/limits.js'
import { manualClock } from '../../../../testing.js'
import { anyMatch } from '../../../../contract/consumer/open-workers.js'

const narrow = { match: { types: ['Placed'] } }
const wide = { match: [{ types: ['Placed'] }, { types: ['Refunded'], tags: ['a', 'b'] }] }
const refund = (payload: string): object => ({ type: 'Refunded', tags: ['a', 'b'], payload })

describe.each([
  ['orders', wide],
  ['orders', {}],
  ['*', wide],
  ['*', {}],
])('a consumer of %s whose instance with %j has left an event', (topics, leaving) => {
  const clock = manualClock()
  let database: MemoryLevel
  let log: EventLog
  let first: AsyncIterator<Delivery, undefined>
  const start = (options: ConsumerOptions) =>
    iterate(log.consumer(topics, 'billing', { ...anyMatch, ...options }))
  const lag = (): Promise<number> => log.cursor(topics, 'billing').lag()

  /** When the instance gets a new event, the consumer has looked at all before it. */
  async function placeFor(instance: typeof first): Promise<void> {
    await log.append('orders', { type: 'Placed' })
    await (await nextOf(instance)).ack()
  }

  async function reopen(): Promise<void> {
    await log.close()
    clock.advance(2 * absentQueryMs)
    log = await EventLog.open(database, { clock })
  }

  beforeEach(async () => {
    database = new MemoryLevel()
    log = await EventLog.open(database, { clock })
    await log.append('orders', refund('begun'))
    first = start(leaving)
    await nextOf(first)
    return () => log.close()
  })

  test('keeps it and new ones for that instance, also across a restart of the log', async () => {
    await placeFor(start(narrow))
    await first.return!()
    await log.append('orders', refund('new'))
    await reopen()
    await placeFor(start(narrow))
    expect(await lag()).toBe(2)
    const returned = start(leaving)
    expect((await nextOf(returned)).event.text()).toBe('begun')
    expect((await nextOf(returned)).event.text()).toBe('new')
    expect(await problemsOf(log)).toEqual([])
  })

  test('makes it a dead letter if the instance stays away, and passes new ones', async () => {
    const staying = start({ ...narrow, maxAttempts: 5, deadLetter: 'failed' })
    await placeFor(staying)
    await first.return!()
    await log.append('orders', refund('new'))
    await placeFor(staying)
    clock.advance(absentQueryMs)
    await placeFor(staying)
    await placeFor(staying)
    expect((await log.read('failed').toArray()).map((event) => event.text())).toEqual(['begun'])
    expect(await lag()).toBe(0)
  })

  test('tells once from where it passes events, so that they can be fetched', async () => {
    const places: bigint[] = []
    log.on('consumerNarrowed', ({ after }) => places.push(after))
    const staying = start({ ...narrow, maxAttempts: 5, deadLetter: 'failed' })
    await placeFor(staying)
    await first.return!()
    await log.append('orders', refund('new'))
    expect(places).toEqual([])
    clock.advance(absentQueryMs)
    await placeFor(staying)
    expect(places).toHaveLength(1)
    const passed = await log.read('orders', { from: { after: places[0]! } }).toArray()
    expect(passed.map((event) => event.text())).toContain('new')
  })

  test('keeps only that event if the program starts with another query and endless attempts', async () => {
    await log.append('orders', refund('new'))
    for (let life = 0; life < 2; life++) {
      await reopen()
      await placeFor(start({ ...narrow, maxAttempts: Infinity }))
      expect(await lag()).toBe(1)
    }
    expect((await nextOf(start(leaving))).event.text()).toBe('begun')
  })
})

test.each([
  [wide, narrow, 1],
  [{}, narrow, 1],
  [{}, {}, 0],
  [narrow, wide, 0],
  [wide, {}, 0],
  [wide, wide, 0],
])('a restart from %j to %j gives %i reports', async (before, after, count) => {
  await using log = await EventLog.open(new MemoryLevel())
  let reports = 0
  log.on('consumerNarrowed', () => reports++)
  for (const options of [before, after]) {
    await log.append('orders', { type: 'Placed' })
    await using consumer = log.consumer('orders', 'billing', options)
    await (await nextOf(iterate(consumer))).ack()
  }
  expect(reports).toBe(count)
})

test.each(['orders', '*'])(
  'a stored query of %s keeps no events with other tags',
  async (topics) => {
    await using log = await EventLog.open(new MemoryLevel())
    await log.append('orders', [
      { type: 'Refunded', tags: ['a'] },
      refund('begun'),
      { type: 'Placed' },
    ])
    const first = iterate(log.consumer(topics, 'billing', wide))
    await nextOf(first)
    await first.return!()
    const options = { ...narrow, maxAttempts: 5, deadLetter: 'failed' }
    await (await nextOf(iterate(log.consumer(topics, 'billing', options)))).ack()
    expect((await log.read('failed').toArray()).map((event) => event.text())).toEqual(['begun'])
  },
)

test.each([
  ['orders', wide],
  ['*', wide],
  ['*', {}],
  ['orders', {}],
])('a crash during the first delivery of %s keeps the query %j', async (topics, options) => {
  const database = new UnsteadyLevel(new Random(1))
  const crashed = await EventLog.open(database)
  await crashed.append('orders', [refund('begun'), { type: 'Placed' }])
  await nextOf(iterate(crashed.consumer(topics, 'billing', options)))
  database.isBroken = true
  await crashed.close()
  database.isBroken = false
  await using log = await EventLog.open(database)
  let reports = 0
  log.on('consumerNarrowed', () => reports++)
  await nextOf(iterate(log.consumer(topics, 'billing', narrow)))
  expect(reports).toBe(1)
})

test.each([
  ['orders', wide],
  ['orders', {}],
  ['*', wide],
])(
  'a narrower query keeps the only attempt of run that a close has interrupted: %s %j',
  async (topics, options) => {
    const database = new MemoryLevel()
    const once = { maxAttempts: 1, deadLetter: 'failed' }
    const closed = await EventLog.open(database)
    await closed.append('orders', [refund('begun'), refund('new'), { type: 'Placed' }])
    const running = closed
      .consumer(topics, 'billing', { ...options, ...once })
      .run(() => closed.close(), { onError: () => undefined })
    await expect(running).rejects.toMatchObject({ code: 'GOETHE_CLOSED' })
    await using log = await EventLog.open(database)
    await (await nextOf(iterate(log.consumer(topics, 'billing', { ...narrow, ...once })))).ack()
    expect((await log.read('failed').toArray()).map((event) => event.text())).toEqual(['begun'])
    expect(await problemsOf(log)).toEqual([])
  },
)
