import { type } from 'arktype'
import { ArgumentError, EventLog, type EventLogApi } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import * as v from 'valibot'
import { beforeEach, describe, expect, expectTypeOf, test } from 'vitest'
import { z } from 'zod'
import { SchemaError } from './schema-error.js'
import { withSchemas } from './with-schemas.js'

let stored: EventLog

beforeEach(async () => {
  stored = await EventLog.open(new MemoryLevel())
  return () => stored.close()
})

const orders = {
  OrderPlaced: z.object({ item: z.string(), copies: z.number().int().positive() }),
  OrderPaid: z.object({ cents: z.number(), at: z.coerce.date() }),
}
const placed = { type: 'OrderPlaced', data: { item: 'Faust', copies: 2 } } as const
const wrong = { type: 'OrderPlaced', data: { item: 'Faust', copies: 'two' as never } } as const

describe.each([
  ['zod', z.object({ order: z.object({ copies: z.number() }) })],
  ['valibot', v.object({ order: v.object({ copies: v.number() }) })],
  ['arktype', type({ order: { copies: 'number' } })],
])('a schema of %s', (_, Placed) => {
  test('lets matching events through', async () => {
    const log = withSchemas(stored, { Placed })
    await log.append('orders', { type: 'Placed', data: { order: { copies: 2 } } })
    const [event] = await log.read('orders').toArray()
    expect(event?.data.order.copies).toBe(2)
  })

  test('refuses others with the place of the fault', async () => {
    const log = withSchemas(stored, { Placed })
    const append = log.append('orders', {
      type: 'Placed',
      data: { order: { copies: 'two' as never } },
    })
    await expect(append).rejects.toThrow(ArgumentError)
    await expect(append).rejects.toThrow(
      /^The data of an event 'Placed' does not match its schema: data\.order\.copies: ./,
    )
  })
})

describe('an append', () => {
  test('stores nothing if one of its events does not match', async () => {
    const log = withSchemas(stored, orders)
    await expect(log.append('orders', [placed, wrong])).rejects.toThrow('data.copies')
    const entries = [
      { topic: 'orders', payloads: placed },
      { topic: 'others', payloads: wrong },
    ]
    const refusal: unknown = await log.appendAll(entries).catch((error: unknown) => error)
    expect(refusal).toBeInstanceOf(ArgumentError)
    expect((refusal as Error).cause).toMatchObject({ issues: [{ path: ['copies'] }] })
    expect(await log.topics()).toEqual([])
  })

  test('refuses events without a schema', async () => {
    const log: EventLogApi = withSchemas(stored, orders)
    for (const event of ['text', new Uint8Array(1), { type: 'OrderPlacd' }, { data: {} }]) {
      await expect(log.append('orders', event)).rejects.toThrow(
        'one of the types with a schema, OrderPlaced, OrderPaid',
      )
    }
    expect(await log.topics()).toEqual([])
  })

  test('checks the data that readers will get, which is JSON', async () => {
    const log = withSchemas(stored, { Noted: z.object({ at: z.date() }) })
    const append = log.append('notes', { type: 'Noted', data: { at: new Date() } })
    await expect(append).rejects.toThrow('data.at: ')
  })

  test('checks a payload of JSON text or bytes too', async () => {
    const log: EventLogApi = withSchemas(stored, orders)
    const payload = JSON.stringify(placed.data)
    await log.append('orders', { type: 'OrderPlaced', payload })
    await log.append('orders', { type: 'OrderPlaced', payload: Buffer.from(payload) })
    for (const other of ['{', '{}', new Uint8Array()]) {
      const append = log.append('orders', { type: 'OrderPlaced', payload: other })
      await expect(append).rejects.toThrow("The data of an event 'OrderPlaced'")
    }
    expect((await log.describe('orders')).count).toBe(2)
  })

  test('passes tags, metadata and conditions on', async () => {
    const log = withSchemas(stored, orders)
    const event = { ...placed, tags: ['order:17'], metadata: { user: 'lotte' } }
    await log.append('orders', event, { expect: 'empty' })
    await expect(log.append('orders', event, { expect: 'empty' })).rejects.toMatchObject({
      code: 'GOETHE_CONFLICT',
    })
    const [read] = await stored.read('*', { match: { tags: ['order:17'] } }).toArray()
    expect(read?.metadata).toEqual({
      user: 'lotte',
      schemafields: '0:',
      schemaoutput: expect.any(String),
    })
  })
})

describe('a reader', () => {
  test('knows the data by the type', async () => {
    const log = withSchemas(stored, orders)
    await log.append('orders', placed)
    const [event] = await log.read('orders').toArray()
    if (event?.type !== 'OrderPlaced') throw new Error('The event has another type')
    expectTypeOf(event.data).toEqualTypeOf<{ item: string; copies: number }>()
    expect(event.data.copies).toBe(2)
  })

  test('gets events of other types as they are', async () => {
    await stored.append('orders', ['text', { type: 'OrderSent', data: { by: 'mail' } }])
    const events = await withSchemas(stored, orders).read('orders').toArray()
    expect(events.map((event) => event.text())).toEqual(['text', '{"by":"mail"}'])
  })

  test('can pass over stored data that does not match', async () => {
    await stored.append('orders', [wrong, placed])
    const [first, second] = await withSchemas(stored, orders).read('orders').toArray()
    expect(() => first?.data).toThrow(SchemaError)
    expect(() => first?.data).toThrow(`The event ${first?.id} 'OrderPlaced' of topic 'orders'`)
    expect(second?.data).toEqual(placed.data)
  })

  test('that follows ends when it is closed', async () => {
    const reader = withSchemas(stored, orders).read('orders', { follow: true })
    const next = reader[Symbol.asyncIterator]().next()
    await reader.close()
    expect(await next).toMatchObject({ done: true })
  })
})

describe('an event of an old version', () => {
  const first = z.object({ name: z.string() })
  const third = {
    schema: z.object({ first: z.string(), last: z.string(), title: z.string().default('none') }),
    upcasts: [
      ({ name }: { name: string }) => ({ names: name.split(' ') }),
      ({ names: [first, last] }: { names: string[] }) => ({ first, last }),
    ],
  }

  test('gets the present form when it is read', async () => {
    await withSchemas(stored, { Registered: first }).append('users', {
      type: 'Registered',
      data: { name: 'Lotte Kestner' },
    })
    const log = withSchemas(stored, { Registered: third })
    await log.append('users', { type: 'Registered', data: { first: 'Johann', last: 'Eckermann' } })
    const events = await log.read('users').toArray()
    expect(events.map(({ data }) => data)).toEqual([
      { first: 'Lotte', last: 'Kestner', title: 'none' },
      { first: 'Johann', last: 'Eckermann', title: 'none' },
    ])
    expect(events.map(({ metadata }) => metadata?.['schemaVersion'])).toEqual([undefined, 3])
  })

  test('is refused by programs that do not know its version yet', async () => {
    const log = withSchemas(stored, { Registered: third })
    await log.append('users', { type: 'Registered', data: { first: 'Johann', last: 'Eckermann' } })
    const [event] = await withSchemas(stored, { Registered: first }).read('users').toArray()
    expect(() => event?.data).toThrow('version 3 (number) is unknown; the present one is 1')
  })
})

test('the log keeps its other methods and properties', async () => {
  const log = withSchemas(stored, orders)
  expect(log.id).toBe(stored.id)
  expect(log.status().writable).toBe(true)
  await log.append('orders', placed)
  expect((await log.describe('orders')).count).toBe(1)
  expect(log).toBeInstanceOf(EventLog)
})

test('{ schema } means the same as the schema alone', async () => {
  const log = withSchemas(stored, { Paid: { schema: z.object({ cents: z.number().min(1) }) } })
  await expect(log.append('a', { type: 'Paid', data: { cents: 0 } })).rejects.toThrow(ArgumentError)
  await log.append('a', { type: 'Paid', data: { cents: 5 } })
  const { data } = (await log.seek('a', 1))!
  expectTypeOf(data).toEqualTypeOf<{ cents: number }>()
  expect(data).toEqual({ cents: 5 })
})

test('what is not a schema is refused at once', () => {
  for (const schema of [
    undefined,
    {},
    { schema: {} },
    { schema: orders.OrderPaid, upcast: [] },
    'string',
  ]) {
    expect(() => withSchemas(stored, { Odd: schema as never })).toThrow(
      "The schema of 'Odd' must be",
    )
  }
})

test('an asynchronous schema is refused when it is used', async () => {
  const log = withSchemas(stored, { Slow: z.string().refine(() => Promise.resolve(true)) })
  await expect(log.append('a', { type: 'Slow', data: 'x' })).rejects.toThrow('asynchronous')
})

test.each([{ schemaVersion: 7 }, { toJSON: () => ({ schemaVersion: 7 }) }])(
  'copied metadata does not change the version of an event',
  async (metadata) => {
    const log = withSchemas(stored, {
      One: z.number(),
      Two: { schema: z.number(), upcasts: [() => 0] },
    })
    await log.append('numbers', [
      { type: 'One', data: 1, metadata },
      { type: 'Two', data: 2, metadata },
    ])
    expect((await log.read('numbers').toArray()).map(({ data }) => data)).toEqual([1, 2])
  },
)

test('a transform that throws fails only the append', async () => {
  const log = withSchemas(stored, { Paid: z.string().transform((text) => BigInt(text)) })
  await expect(log.append('orders', { type: 'Paid', data: '12,50' })).rejects.toThrow('threw')
})

describe('redacted and lost events', () => {
  beforeEach(async () => {
    await stored.append('orders', [{ ...placed, tags: ['person:1'] }, placed])
    await stored.redact('orders', { match: { tags: ['person:1'] }, reason: 'asked', keepTags: [] })
    const redacted = { at: '2026-01-01T00:00:00.000Z', reason: 'damage', lost: true }
    await stored.append('orders', { metadata: { redacted } }, { keepRecords: true })
  })

  test('have no data, and throw nothing', async () => {
    const events = await withSchemas(stored, orders).read('orders').toArray()
    expect(events.map(({ data }) => data)).toEqual([undefined, placed.data, undefined])
  })

  test('are in the strict types', async () => {
    const seen: string[] = []
    for await (const event of withSchemas(stored, orders, { strict: true }).read('orders')) {
      if (event.type === 'OrderPlaced') expectTypeOf(event.data).toBeNullable()
      if (event.redacted) seen.push(event.redacted.reason)
      else if (event.type === 'OrderPlaced') seen.push(event.data.item)
    }
    expect(seen).toEqual(['asked', 'Faust', 'damage'])
  })
})
