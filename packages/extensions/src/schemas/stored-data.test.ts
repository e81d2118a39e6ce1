import { randomUUID } from 'node:crypto'
import { ArgumentError, EventLog } from '@goethe/core'
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { type } from 'arktype'
import { MemoryLevel } from 'memory-level'
import * as v from 'valibot'
import { type MockInstance, beforeEach, describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { withSchemas } from './with-schemas.js'

let stored: EventLog
let warn: MockInstance<typeof console.warn>

beforeEach(async () => {
  stored = await EventLog.open(new MemoryLevel())
  warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined)
  return async () => {
    warn.mockRestore()
    await stored.close()
  }
})

/** Appends the data. Checks that two reads get the output from which the tags came, and returns what is stored. */
async function store(
  schema: StandardSchemaV1,
  data: unknown,
  exact?: boolean,
  isReshaped = false,
): Promise<unknown> {
  let output: unknown
  const tags = (seen: unknown): string[] => ((output = seen), [])
  const log = withSchemas(
    stored,
    { A: { schema, tags, ...(isReshaped && { output: z.any() }) } },
    { exact },
  )
  await log.append('a', { type: 'A', data })
  for (const _ of [1, 2])
    expect((await log.seek('a', 'end', { nearest: 'previous' }))!.data).toEqual(output)
  return (await stored.read('a').toArray()).at(-1)!.data
}

async function outputAsJson(): Promise<unknown> {
  const { data } = (await withSchemas(stored, { A: z.unknown() }).seek('a', 'start'))!
  return JSON.parse(
    JSON.stringify(data, (_, value: unknown) => (typeof value === 'bigint' ? `${value}` : value)),
  )
}

const id = z.string().default(() => randomUUID())
const text: unknown = expect.any(String)
const cents = z.number().transform((euros) => euros * 100)

describe.each([undefined, false])('with exact: %s', (exact) => {
  test.each<[string, StandardSchemaV1, unknown, unknown]>([
    ['a generated default of zod', z.object({ id }), {}, { id: text }],
    [
      'one of valibot',
      v.object({ id: v.optional(v.string(), () => randomUUID()) }),
      {},
      { id: text },
    ],
    ['one of arktype', type({ id: ['string', '=', () => randomUUID()] }), {}, { id: text }],
    ['a constant default', z.object({ n: z.number().default(1) }), {}, { n: 1 }],
    [
      'the present time',
      z.object({ at: z.coerce.date().default(() => new Date()) }),
      {},
      { at: text },
    ],
    [
      'defaults in a list',
      z.array(z.object({ id })),
      [{}, { id: 'b' }],
      [{ id: text }, { id: 'b' }],
    ],
    ['a default for all data', id, undefined, text],
    [
      'a nested default',
      z.object({ meta: z.object({ id, more: z.any().default({ n: [1] }) }).prefault({}) }),
      {},
      { meta: { id: text, more: { n: [1] } } },
    ],
    [
      'a default behind a copy of the data',
      z.preprocess((data) => ({ ...(data as object) }), z.object({ id })),
      {},
      { id: text },
    ],
    [
      'a default of a field that accepts anything',
      z.object({ id: z.coerce.string().default(() => randomUUID()), n: z.number().catch(0) }),
      {},
      { id: text, n: 0 },
    ],
    [
      'a default beside nested fields that accept anything',
      z.object({
        id,
        settings: z
          .object({ a: z.coerce.string(), b: z.string().catch('de') })
          .default({ a: 'de', b: 'de' }),
      }),
      {},
      { id: text, settings: { a: 'de', b: 'de' } },
    ],
    [
      'no computed field',
      z.strictObject({ a: z.number() }).transform((data) => ({ ...data, b: BigInt(data.a) })),
      { a: 1 },
      { a: 1 },
    ],
    [
      'a renamed field',
      z.object({ a: z.string() }).transform(({ a }) => ({ b: a })),
      { a: 'x' },
      { a: 'x' },
    ],
  ])('an append stores %s', async (title, schema, data, expected) => {
    const json = await store(schema, data, exact, /computed|renamed/.test(title))
    expect(json).toEqual(exact !== false ? await outputAsJson() : expected)
    expect(warn).not.toHaveBeenCalled()
  })
})

test.each([undefined, false])(
  'with exact: %s, no reader transforms a default twice',
  async (exact) => {
    const json = await store(z.object({ price: cents.prefault(3) }), {}, exact, true)
    expect(json).toEqual(exact !== false ? await outputAsJson() : {})
  },
)

test.each([undefined, false])(
  'with exact: %s, an append stores a default beside a transformed value',
  async (exact) => {
    const json = await store(z.object({ id, price: cents }), { price: 2 }, exact, true)
    expect(json).toEqual({ id: text, price: exact !== false ? 200 : 2 })
  },
)

describe.each([0, 1])('if the time moves by %i between runs', (step) => {
  let now = 0
  const at = z.date().default(() => new Date((now += step)))
  const prefixed = z
    .number()
    .default(() => (now += step))
    .transform((n) => `user-${n}`)

  const time = z.number().default(() => (now += step))

  test.each<[string, StandardSchemaV1]>([
    ['a Date', z.object({ id, at })],
    ['a nested Date', z.object({ id, meta: z.object({ at }).prefault({}) })],
    ['a Date that becomes text', z.object({ id, at: at.transform((date) => date.toJSON()) })],
    ['a prefixed value', z.object({ id, prefixed })],
    ['a renamed time', z.object({ id, time }).transform(({ id, time }) => ({ id, at: time }))],
    [
      'a nested renamed time',
      z.object({
        id,
        meta: z
          .object({ time })
          .transform(({ time }) => ({ at: time }))
          .prefault({}),
      }),
    ],
    ['a computed time', z.object({ id }).transform((data) => ({ ...data, at: (now += step) }))],
  ])('exact: false stores no default beside %s', async (_, A) => {
    await withSchemas(stored, { A }, { exact: false }).append('a', { type: 'A', data: {} })
    expect((await stored.seek('a', 'start'))!.data).toEqual({})
  })

  test('no stored default contradicts one that a later read makes', async () => {
    const A = z
      .object({ at, expiresMs: z.number().default(() => now + 500) })
      .refine(({ at, expiresMs }) => at.getTime() < expiresMs)
    const log = withSchemas(stored, { A }, { exact: false })
    await log.append('a', { type: 'A', data: {} })
    now += 1000
    expect((await log.seek('a', 'start'))!.data.expiresMs).toBe(now + 500)
  })

  test.each<[string, StandardSchemaV1]>([
    ['a Date', z.strictObject({ at })],
    ['a renamed Date', z.object({ time: at }).transform(({ time }) => ({ at: time }))],
    ['a prefixed value', z.object({ at: prefixed })],
  ])('exact: false cannot store %s as a default', async (_, A) => {
    const log = withSchemas(stored, { A }, { exact: false })
    for (const _ of [1, 2]) await log.append('a', { type: 'A', data: {} })
    expect((await stored.seek('a', 'start'))!.data).toEqual({})
  })
})

describe.each<[string, StandardSchemaV1, unknown]>([
  ['a renamed default', z.object({ id }).transform(({ id }) => ({ userId: id })), {}],
  [
    'a renamed default of valibot in a list',
    v.array(
      v.pipe(
        v.object({ id: v.optional(v.string(), () => randomUUID()) }),
        v.transform(({ id }) => ({ key: id })),
      ),
    ),
    [{}, {}],
  ],
  [
    'a renamed time of arktype',
    type({ at: ['number', '=', () => Date.now()] }).pipe(({ at }) => ({ time: at })),
    {},
  ],
  [
    'a default beside an id from a transform',
    z.object({ id }).transform((data) => ({ ...data, trace: randomUUID() })),
    {},
  ],
])('%s', (_, A, data) => {
  test('is not stored with exact: false', async () => {
    const log = withSchemas(stored, { A }, { exact: false })
    for (const _ of [1, 2]) await log.append('a', { type: 'A', data })
    expect((await stored.seek('a', 'start'))!.data).toEqual(data)
  })

  test('is the same on every read', async () => {
    expect(await store(A, data, true, true)).toEqual(await outputAsJson())
  })
})

test('a generated replacement is stored unless exact is false', async () => {
  const A = z.object({ id: z.string().catch(() => randomUUID()) })
  const log = withSchemas(stored, { A }, { exact: false })
  for (const _ of [1, 2]) await log.append('a', { type: 'A', data: { id: 5 } as never })
  expect((await stored.seek('a', 'start'))!.data).toEqual({ id: 5 })
  await stored.deleteTopic('a')
  expect(await store(A, { id: 5 })).toEqual(await outputAsJson())
})

test('an append stores no computed value in the optional field that it may come from', async () => {
  const schema = z
    .object({ cents: z.number(), refundCents: z.number().optional() })
    .transform((data) => ({ ...data, booked: data.refundCents ?? data.cents }))
  expect(await store(schema, { cents: 50 }, false)).toEqual({ cents: 50 })
})

test.each(['object', 'strictObject'] as const)(
  'an append adds no field that changes another field of the output of z.%s',
  async (kind) => {
    const loose = z.object({ billing: z.string(), shipping: z.string().optional() })
    const schema = (kind === 'object' ? loose : loose.strict()).transform(
      ({ billing, shipping }) => ({
        billing,
        shipping: shipping ?? billing,
        isGift: shipping !== undefined,
      }),
    )
    expect(await store(schema, { billing: 'Weimar' }, false)).toEqual({ billing: 'Weimar' })
  },
)

test('an append stores no constant of a transform in an optional field', async () => {
  const schema = z.object({ note: z.string().optional() }).transform(() => ({ kind: 'a1' }))
  expect(await store(schema, {}, false)).toEqual({})
})

describe('a field that the schema strips', () => {
  const user = z.object({ name: z.string(), keys: z.array(z.object({ id: z.number() })) })
  const data = { name: 'Ada', password: 'secret', keys: [{ id: 1, secret: { pem: 'x' } }] }
  const known = { name: 'Ada', keys: [{ id: 1 }] }

  test('is not stored, also behind a transform', async () => {
    expect(await store(user, data)).toEqual(known)
    expect(
      await store(
        user.transform((all) => ({ all })),
        data,
        true,
        true,
      ),
    ).toEqual({ all: known })
    expect(
      await store(
        user.transform(({ name, keys }) => name + keys.length),
        data,
        true,
        true,
      ),
    ).toBe('Ada1')
  })

  test('is not stored in a scheduled event or from a payload either', async () => {
    const log = withSchemas(stored, { A: user })
    await log.schedule('a', { type: 'A', data }, { key: 'k', delayMs: 1e9 })
    await log.append('a', { type: 'A', payload: JSON.stringify(data) } as never)
    const events = [...(await stored.scheduled('a')), ...(await stored.read('a').toArray())]
    expect(events.map((event) => event.data)).toEqual([known, known])
  })

  test('is stored if exact is false', async () => {
    expect(await store(user, data, false)).toEqual(data)
    expect(warn).not.toHaveBeenCalled()
  })
})

test('a payload that would lose digits is refused, or stays untouched with exact: false', async () => {
  const schemas = { A: z.object({ id, n: z.number() }) }
  const payload = '{"n":12345678901234567891}'
  const event = { type: 'A', payload } as never
  const refused = withSchemas(stored, schemas).append('a', event)
  await expect(refused).rejects.toThrow(ArgumentError)
  await expect(refused).rejects.toThrow('digits')
  expect(await stored.topics()).toEqual([])
  await withSchemas(stored, schemas, { exact: false }).append('a', event)
  expect((await stored.seek('a', 'start'))!.text()).toBe(payload)
})
