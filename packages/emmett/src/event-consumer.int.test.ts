import {
  type Event,
  getInMemoryDatabase,
  inMemoryProjector,
  inMemoryReactor,
  inMemorySingleStreamProjection,
} from '@event-driven-io/emmett'
import type { EventLogApi, GoetheError } from '@goethe/core'
import { beforeEach, describe, expect, test } from 'vitest'
import { useLogs } from '../tests-support/logs.js'
import type {
  GoetheEventConsumer,
  GoetheEventStore,
  GoetheHandlerContext,
} from './event-store-api.js'
import { getGoetheEventStore } from './event-store.js'
import type { GoetheReadEvent } from './recorded-event.js'

type Counted = Event<'Counted', { count: number }>
type Ended = Event<'Ended', Record<string, never>>
type Counting = Counted | Ended

const counted = (count: number): Counted => ({ type: 'Counted', data: { count } })
const ended: Ended = { type: 'Ended', data: {} }

const logs = useLogs()

describe.each(Object.keys(logs))('a consumer on %s', (kind) => {
  let log: EventLogApi
  let store: GoetheEventStore
  let seen: unknown[]

  beforeEach(async () => {
    const opened = await logs[kind]!()
    log = opened.log
    store = getGoetheEventStore(log)
    seen = []
    return () => opened[Symbol.asyncDispose]()
  })

  /** A processor that notes what it gets, until a stream ends. */
  const noting = {
    processorId: 'emt:notes',
    eachMessage: ({ type, data, metadata }: GoetheReadEvent<Counting>) => {
      seen.push([metadata.streamName, type === 'Counted' ? data.count : 'end'])
    },
    stopAfter: ({ type }: GoetheReadEvent<Counting>) => type === 'Ended',
  }

  test.each([
    [undefined, 1],
    [false, 0],
  ])('with hold: %s, a trim leaves %i unhandled events', async (hold, left) => {
    await store.appendToStream<Counting>('a', [ended, counted(1)])
    const consumer = store.consumer({ hold })
    consumer.reactor<Counting>(noting)
    await consumer.start()
    await log.trim('a', { before: 'end' })
    expect((await log.describe('a')).count).toBe(left)
  })

  test('rejects after a loss, unless it has no hold', async () => {
    const run = (hold?: boolean): Promise<void> => {
      const consumer = store.consumer({ hold })
      consumer.reactor<Counting>(noting)
      return consumer.start()
    }
    await store.appendToStream<Counting>('a', [ended, counted(1), ended])
    await run(false)
    await log.trim('a', { before: 3 })
    await expect(run()).rejects.toMatchObject({ code: 'GOETHE_EVENT_NOT_FOUND' })
    await run(false)
    expect(seen).toEqual([
      ['a', 'end'],
      ['a', 'end'],
    ])
  })

  test('passes the events of all streams on, and continues where it stopped', async () => {
    await store.appendToStream<Counting>('a:1', [counted(1)])
    await store.appendToStream<Counting>('b', [ended, counted(2)])
    const first = store.consumer()
    first.reactor<Counting>(noting)
    await first.start()
    expect(seen).toEqual([
      ['a:1', 1],
      ['b', 'end'],
    ])

    const second = store.consumer()
    second.reactor<Counting>(noting)
    const running = second.start()
    expect(second.isRunning).toBe(true)
    await store.appendToStream<Counting>('a:1', [ended])
    await running
    expect(second.isRunning).toBe(false)
    expect(seen.slice(2)).toEqual([
      ['b', 2],
      ['a:1', 'end'],
    ])
  })

  test('updates a projection with the events that it can handle', async () => {
    await log.append('others', 'plain text')
    await store.appendToStream<Counting>('a', [counted(1), ended, counted(2)])
    const consumer = store.consumer()
    consumer.projector<Counted>({
      projection: {
        name: 'sums',
        canHandle: ['Counted'],
        async handle(events, { eventStore }: GoetheHandlerContext) {
          for (const { data, metadata } of events) {
            seen.push([data.count, await eventStore.streamExists(metadata.streamName)])
          }
        },
      },
      stopAfter: ({ data }) => data.count === 2,
    })
    await consumer.start()
    expect(seen).toEqual([
      [1, true],
      [2, true],
    ])
  })

  test('passes over dead letters, which are copies of other events', async () => {
    await store.appendToStream<Counting>('a', [counted(1)])
    const options = { maxAttempts: 1, deadLetter: 'failed' }
    for await (const delivery of log.consumer('a', 'failing', options)) {
      await delivery.nack()
      break
    }
    expect(await store.streamExists('failed')).toBe(true)
    await store.appendToStream<Counting>('a', [ended])
    const consumer = store.consumer()
    consumer.reactor<Counting>(noting)
    await consumer.start()
    expect(seen).toEqual([
      ['a', 1],
      ['a', 'end'],
    ])
  })

  test('runs processors of Emmett that keep their state in memory', async () => {
    await store.appendToStream<Counting>('a', [counted(1), counted(2)])
    const database = getInMemoryDatabase()
    const projection = inMemorySingleStreamProjection<{ sum: number }, Counted>({
      canHandle: ['Counted'],
      collectionName: 'sums',
      initialState: () => ({ sum: 0 }),
      evolve: ({ sum }: { sum: number }, { data }: Counted) => ({ sum: sum + data.count }),
    })
    const processor = inMemoryProjector({
      projection,
      connectionOptions: { database },
      stopAfter: ({ metadata }) => metadata.streamPosition === 2n,
    })
    await store.consumer({ processors: [processor] }).start()
    expect(await database.collection('sums').findOne()).toMatchObject({ sum: 3 })
  })

  test('builds no read model from a trimmed stream, unless it has no hold', async () => {
    await store.appendToStream<Counting>('a', [counted(1), counted(2)])
    await log.append('mails', [{ type: 'Mail' }, { type: 'Mail' }])
    const handle = (events: GoetheReadEvent<Counted>[]) => void seen.push(events[0]!.data.count)
    const stopAfter = ({ metadata }: GoetheReadEvent<Counted>) => metadata.streamPosition === 2n
    const options = { projection: { canHandle: ['Counted' as const], handle }, stopAfter }
    const withCursor = (hold?: boolean): Promise<void> => {
      const consumer = store.consumer({ hold })
      consumer.projector<Counted>({ ...options, startFrom: 'BEGINNING' })
      return consumer.start()
    }
    const inMemory = (hold?: boolean): Promise<void> => {
      const connectionOptions = { database: getInMemoryDatabase() }
      const processors = [inMemoryProjector<Counted>({ ...options, connectionOptions })]
      return store.consumer({ processors, hold }).start()
    }
    await log.trim('mails', { before: 2 })
    await withCursor()
    await log.trim('a', { before: 2 })
    for (const build of [withCursor, inMemory]) {
      const lacking = { code: 'GOETHE_EVENT_NOT_FOUND', details: { topic: 'a' } }
      await expect(build()).rejects.toMatchObject(lacking)
      await build(false)
    }
    expect(seen).toEqual([1, 2, 2, 2])
  })

  test('lets a processor in memory go on after a trim has overtaken it in a queue', async () => {
    await log.append('mails', { type: 'Mail' })
    await store.appendToStream<Counting>('a', [counted(1)])
    const processor = inMemoryReactor<Counting>({
      processorId: 'notes',
      canHandle: ['Counted', 'Ended'],
      stopAfter: ({ type }) => type === 'Ended',
      async eachMessage({ type }) {
        if (seen.push(type) > 1) return
        for (let burst = 0; burst < 8; burst++)
          await log.append('mails', Array(500).fill('x'.repeat(1500)))
        await log.trim('mails', { before: 4000 })
        await store.appendToStream<Counting>('a', [ended])
      },
    })
    await store.consumer({ processors: [processor] }).start()
    expect(seen).toEqual(['Counted', 'Ended'])
  })

  test('stops with the error of a handler, and begins with that event again', async () => {
    await store.appendToStream<Counting>('a', [counted(1), counted(2), ended])
    const consumer = store.consumer()
    let isFailing = true
    consumer.reactor<Counting>({
      ...noting,
      eachMessage(event) {
        if (isFailing && event.metadata.streamPosition === 2n) throw new Error('no printer')
        noting.eachMessage(event)
      },
    })
    await expect(consumer.start()).rejects.toThrow('no printer')
    isFailing = false
    await consumer.start()
    expect(seen).toEqual([
      ['a', 1],
      ['a', 2],
      ['a', 'end'],
    ])
  })

  test('can begin again from the start', async () => {
    await store.appendToStream<Counting>('a', [counted(1), ended])
    for (const startFrom of ['CURRENT', 'BEGINNING'] as const) {
      const consumer = store.consumer()
      consumer.reactor<Counting>({ ...noting, startFrom })
      await consumer.start()
    }
    expect(seen).toHaveLength(4)
  })

  test('ends when somebody else runs the same processor', async () => {
    await store.appendToStream<Counting>('a', [counted(1)])
    /** Resolves when a new consumer has handled the first event. */
    const begin = (): Promise<{ consumer: GoetheEventConsumer; outcome: Promise<unknown> }> =>
      new Promise((resolve) => {
        const consumer = store.consumer()
        const eachMessage = (): void => {
          resolve({ consumer, outcome })
        }
        consumer.reactor<Counting>({ processorId: 'notes', startFrom: 'BEGINNING', eachMessage })
        const outcome = consumer.start().then(
          () => 'stopped',
          (error: unknown) => (error as GoetheError).code,
        )
      })
    const first = await begin()
    const second = await begin()
    await store.appendToStream<Counting>('a', [counted(2)])
    expect(await first.outcome).toBe('GOETHE_FENCED')
    await second.consumer.stop()
    expect(await second.outcome).toBe('stopped')
  })

  test('stops when it is told to', async () => {
    const consumer = store.consumer()
    consumer.reactor<Counting>(noting)
    const running = consumer.start()
    await consumer.stop()
    await running
    expect(seen).toEqual([])
  })

  test('needs a processor', async () => {
    await expect(store.consumer().start()).rejects.toThrow('at least one processor')
  })
})
