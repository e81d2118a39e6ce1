import {
  CommandHandler,
  DeciderCommandHandler,
  type Event,
  ExpectedVersionConflictError,
  STREAM_DOES_NOT_EXIST,
  STREAM_EXISTS,
  WrapEventStore,
  isExpectedVersionConflictError,
} from '@event-driven-io/emmett'
import type { EventLogApi } from '@goethe/core'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { useLogs } from '../tests-support/logs.js'
import {
  type ProductItem,
  type ShoppingCart,
  type ShoppingCartEvent,
  decide,
  evolve,
  initialState,
} from '../tests-support/shopping-cart.js'
import { getGoetheEventStore } from './event-store.js'
import type { GoetheEventStore } from './event-store-api.js'
import type { GoetheReadEvent } from './recorded-event.js'

type Counted = Event<'Counted', { count: number }>

const counted = (count: number): Counted => ({ type: 'Counted', data: { count } })
const faust: ProductItem = { productId: 'faust', quantity: 2, unitPrice: 12 }
const addFaust = { type: 'AddProductItem', data: { item: faust } } as const
const cart = 'shopping_cart:4:current'

const logs = useLogs()

describe.each(Object.keys(logs))('on %s', (kind) => {
  let log: EventLogApi
  let store: GoetheEventStore

  beforeEach(async () => {
    const opened = await logs[kind]!()
    log = opened.log
    store = getGoetheEventStore(log)
    return () => opened[Symbol.asyncDispose]()
  })

  describe('a shopping cart', () => {
    const handle = CommandHandler<ShoppingCart, ShoppingCartEvent>({ evolve, initialState })

    test('runs with the command handler of Emmett', async () => {
      await handle(store, cart, (state) => decide(addFaust, state))
      const { newState, newEvents, nextExpectedStreamVersion, createdNewStream } = await handle(
        store,
        cart,
        (state) => decide(addFaust, state),
      )
      expect(newState).toEqual({ status: 'open', items: { faust: 4 }, total: 48 })
      expect(newEvents).toHaveLength(1)
      expect({ nextExpectedStreamVersion, createdNewStream }).toEqual({
        nextExpectedStreamVersion: 2n,
        createdNewStream: false,
      })
      const stored = await store.aggregateStream(cart, { evolve, initialState })
      expect(stored).toMatchObject({
        state: newState,
        currentStreamVersion: 2n,
        streamExists: true,
      })
    })

    test('runs with a decider', async () => {
      const command = DeciderCommandHandler({ decide, evolve, initialState })
      await command(store, cart, addFaust)
      await command(store, cart, { type: 'ConfirmShoppingCart', data: {} })
      await expect(command(store, cart, addFaust)).rejects.toThrow('is confirmed')
      const { state } = await store.aggregateStream(cart, { evolve, initialState })
      expect(state.status).toBe('confirmed')
    })

    test('gets every item that many commands add at once, if they are retried', async () => {
      const retry = { onVersionConflict: { retries: 100, minTimeout: 1, maxTimeout: 20 } }
      const commands = Array.from({ length: 10 }, () =>
        handle(store, cart, (state) => decide(addFaust, state), { retry }),
      )
      await Promise.all(commands)
      const { state } = await store.aggregateStream(cart, { evolve, initialState })
      expect(state.items).toEqual({ faust: 20 })
    })

    test('reports a command that decided on an old version', async () => {
      await handle(store, cart, (state) => decide(addFaust, state))
      const late = handle(store, cart, async (state) => {
        await store.appendToStream(cart, [decide(addFaust, state)])
        return decide(addFaust, state)
      })
      const error = await late.catch((reason: unknown) => reason)
      expect(isExpectedVersionConflictError(error)).toBe(true)
      expect(error).toMatchObject({ current: '2', expected: '1' })
    })
  })

  describe('a read', () => {
    beforeEach(async () => {
      await store.appendToStream('counts', [1, 2, 3, 4, 5].map(counted))
    })

    const read = async (options?: object): Promise<number[]> => {
      const { events } = await store.readStream<Counted>('counts', options)
      return events.map(({ data }) => data.count)
    }

    test('returns all events, or those between two positions', async () => {
      expect(await read()).toEqual([1, 2, 3, 4, 5])
      expect(await read({ from: 2n })).toEqual([2, 3, 4, 5])
      expect(await read({ from: 2n, to: 4n })).toEqual([2, 3, 4])
      expect(await read({ from: 2n, maxCount: 2n })).toEqual([2, 3])
      expect(await read({ from: 9n })).toEqual([])
    })

    test('returns the state of the stream at an earlier position', async () => {
      const sum = {
        evolve: (sum: number, { data }: Counted) => sum + data.count,
        initialState: () => 0,
      }
      const past = await store.aggregateStream('counts', { ...sum, read: { to: 3n } })
      expect(past).toMatchObject({ state: 6, currentStreamVersion: 3n })
    })

    test('refuses the state of a trimmed stream, unless the rest is enough', async () => {
      const sum = {
        evolve: (sum: number, { data }: Counted) => sum + data.count,
        initialState: () => 0,
      }
      const stateOf = async (source: typeof store, read = {}) =>
        (await source.aggregateStream('counts', { ...sum, read })).state
      const skipping = getGoetheEventStore(log, { skipTrimmed: true })
      const refusal = { code: 'GOETHE_EVENT_NOT_FOUND', details: { topic: 'counts' } }
      await log.trim('counts', { before: 4 })
      for (const read of [{}, { to: 2n }, { from: 3n }])
        await expect(stateOf(store, read)).rejects.toMatchObject(refusal)
      expect([await stateOf(store, { from: 4n }), await stateOf(skipping)]).toEqual([9, 9])
      const redacted = { at: '2026-01-01', reason: 'retention', expired: true }
      await log.append(
        'expired',
        { type: 'Counted', metadata: { redacted } },
        { keepRecords: true },
      )
      await expect(store.aggregateStream('expired', sum)).rejects.toMatchObject({
        code: refusal.code,
      })
      expect((await skipping.aggregateStream('expired', sum)).state).toBe(0)
      await log.trim('counts', { before: 'end' })
      await expect(stateOf(store)).rejects.toMatchObject(refusal)
      expect([await stateOf(store, { from: 6n }), await stateOf(skipping)]).toEqual([0, 0])
    })

    test('stays within its bounds when the first events have been removed', async () => {
      await log.trim('counts', { before: 4 })
      expect(await read({ to: 4n })).toEqual([4])
      await log.trim('counts', { before: 'end' })
      const { events, currentStreamVersion, streamExists } = await store.readStream('counts')
      expect({ events, currentStreamVersion, streamExists }).toEqual({
        events: [],
        currentStreamVersion: 5n,
        streamExists: true,
      })
    })

    test('returns no events for a stream that does not exist', async () => {
      expect(await store.readStream('none')).toEqual({
        events: [],
        currentStreamVersion: 0n,
        streamExists: false,
      })
      expect(await store.streamExists('none')).toBe(false)
      expect(await store.streamExists('counts')).toBe(true)
    })

    test('rejects if the stream has another version', async () => {
      await expect(read({ expectedStreamVersion: 4n })).rejects.toThrow(
        ExpectedVersionConflictError,
      )
      expect(await read({ expectedStreamVersion: 5n })).toHaveLength(5)
    })
  })

  describe('an expected version', () => {
    const append = (stream: string, expectedStreamVersion: unknown) =>
      store.appendToStream(stream, [counted(1)], {
        expectedStreamVersion: expectedStreamVersion as bigint,
      })
    const conflict = (current: string) => expect.objectContaining({ current }) as unknown

    test('is that of the last event', async () => {
      expect(await append('counts', 0n)).toMatchObject({
        createdNewStream: true,
        nextExpectedStreamVersion: 1n,
      })
      await append('counts', 1n)
      await expect(append('counts', 1n)).rejects.toEqual(conflict('2'))
      await expect(append('counts', -1n)).rejects.toEqual(conflict('2'))
      await expect(append('counts', 2n ** 64n)).rejects.toEqual(conflict('2'))
      expect((await store.readStream('counts')).currentStreamVersion).toBe(2n)
    })

    test('that the stream exists holds beside other writers, but not after a deletion', async () => {
      await append('counts', STREAM_DOES_NOT_EXIST)
      await Promise.all(Array.from({ length: 8 }, () => append('counts', STREAM_EXISTS)))
      expect(await log.describe('counts')).toMatchObject({ count: 9 })
      vi.spyOn(log, 'append').mockImplementationOnce(async (...given) => {
        await log.deleteTopic('counts')
        return log.append(...given)
      })
      await expect(append('counts', STREAM_EXISTS)).rejects.toEqual(conflict('0'))
    })

    test('can be that the stream exists, or does not', async () => {
      await expect(append('counts', STREAM_EXISTS)).rejects.toEqual(conflict('0'))
      await append('counts', STREAM_DOES_NOT_EXIST)
      await append('counts', STREAM_EXISTS)
      await expect(append('counts', STREAM_DOES_NOT_EXIST)).rejects.toEqual(conflict('2'))
    })
  })

  describe('an event', () => {
    type Noted = Event<
      'Noted',
      { at: Date; cents: bigint; text: string },
      { user: string; since: Date; count: bigint }
    >
    const at = new Date('2026-01-02T03:04:05.678Z')
    const noted: Noted = {
      type: 'Noted',
      data: { at, cents: 12n, text: 'größer' },
      metadata: { user: 'ottilie', since: at, count: 3n },
    }

    test('keeps its type, data and metadata; a bigint and a Date become text', async () => {
      const { lastEventGlobalPosition } = await store.appendToStream<Noted>('a:b', [noted])
      const { events } = await store.readStream<Noted>('a:b')
      expect(events).toEqual([
        {
          kind: 'Event',
          type: 'Noted',
          data: { at: at.toISOString(), cents: '12', text: 'größer' },
          metadata: {
            user: 'ottilie',
            since: at.toISOString(),
            count: '3',
            messageId: String(lastEventGlobalPosition),
            streamName: 'a:b',
            streamPosition: 1n,
            globalPosition: lastEventGlobalPosition,
          },
        },
      ])
    })

    test('can have another form in the log', async () => {
      type StoredNote = Event<'Noted', { at: string; cents: string; text: string }>
      const versioning = {
        downcast: ({ type, data }: Noted): StoredNote => ({
          type,
          data: { at: String(data.at.getTime()), cents: `${data.cents} ct`, text: data.text },
        }),
        upcast: ({ type, data }: StoredNote): Noted => ({
          ...noted,
          type,
          data: {
            at: new Date(Number(data.at)),
            cents: BigInt(data.cents.replace(' ct', '')),
            text: data.text,
          },
        }),
      }
      await store.appendToStream<Noted, StoredNote>('notes', [noted], { schema: { versioning } })
      const { events } = await store.readStream<Noted, StoredNote>('notes', {
        schema: { versioning },
      })
      expect(events[0]?.data).toEqual(noted.data)
      expect((await log.seek('notes', 'start'))?.data).toMatchObject({ cents: '12 ct' })
    })

    test('that was redacted can get other data when it is read', async () => {
      await store.appendToStream('counts', [counted(1), counted(2)])
      await log.redact('counts', { match: { types: ['Counted'] }, reason: 'wrong', keepTags: [] })
      const upcast = (event: Counted): Counted => (event.data === undefined ? counted(0) : event)
      const { events } = await store.readStream<Counted>('counts', {
        schema: { versioning: { upcast } },
      })
      expect(events.map(({ data }) => data)).toEqual([{ count: 0 }, { count: 0 }])
    })

    test('has the tags that the store is told to give it', async () => {
      const tagged = getGoetheEventStore(log, {
        tags: ({ type }, streamName) => [`stream:${streamName}`, type],
      })
      await tagged.appendToStream('counts', [counted(1)])
      const [event] = await log.read('*', { match: { tags: ['stream:counts'] } }).toArray()
      expect(event?.tags).toEqual(['stream:counts', 'Counted'])
    })

    test('that another program appended without a type is not part of the stream', async () => {
      await store.appendToStream('counts', [counted(1)])
      await log.append('counts', 'plain text')
      const { events, currentStreamVersion } = await store.readStream('counts')
      expect(events).toHaveLength(1)
      await store.appendToStream('counts', [counted(2)], {
        expectedStreamVersion: currentStreamVersion,
      })
    })
  })

  test('the hook after a commit gets the events as they were appended', async () => {
    const published: GoetheReadEvent[] = []
    const hooks = { onAfterCommit: (events: GoetheReadEvent[]) => void published.push(...events) }
    await getGoetheEventStore(log, { hooks }).appendToStream('counts', [1, 2].map(counted))
    const { events } = await store.readStream('counts')
    expect(published).toEqual(events)
  })

  test('a copy of the store, as tools of Emmett make it, works', async () => {
    const wrapped = WrapEventStore(store)
    await wrapped.setup(cart, [counted(1)])
    expect(await wrapped.streamExists(cart)).toBe(true)
  })
})

test('an unknown option is refused', async () => {
  await using opened = await logs['an embedded log']!()
  const options = { projections: [] } as object
  expect(() => getGoetheEventStore(opened.log, options)).toThrow("Unknown option 'projections'")
})
