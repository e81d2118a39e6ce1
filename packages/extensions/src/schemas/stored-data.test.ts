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
async function store(schema: StandardSchemaV1, data: unknown, exact?: boolean): Promise<unknown> {
  let output: unknown
  const tags = (seen: unknown): string[] => ((output = seen), [])
  const log = withSchemas(stored, { A: { schema, tags } }, { exact })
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

describe.each([undefined, true, false])('with exact: %s', (exact) => {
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
  ])('an append stores %s', async (_, schema, data, expected) => {
    const json = await store(schema, data, exact)
    expect(json).toEqual(exact ? await outputAsJson() : expected)
    expect(warn).not.toHaveBeenCalled()
  })
})

test.each([undefined, true, false])(
  'with exact: %s, no reader transforms a default twice',
  async (exact) => {
    const json = await store(z.object({ price: cents.prefault(3) }), {}, exact)
    expect(json).toEqual(exact ? await outputAsJson() : {})
    expect(warn).toHaveBeenCalledTimes(exact === undefined ? 1 : 0)
  },
)

test.each([undefined, true, false])(
  'with exact: %s, an append stores a default beside a transformed value',
  async (exact) => {
    const json = await store(z.object({ id, price: cents }), { price: 2 }, exact)
    expect(json).toEqual({ id: text, price: exact ? 200 : 2 })
    expect(warn.mock.calls).toEqual(
      exact === undefined ? [[expect.stringContaining('stores data.price')]] : [],
    )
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
  ])('an append stores no default beside %s, and warns', async (_, A) => {
    await withSchemas(stored, { A }).append('a', { type: 'A', data: {} })
    expect((await stored.seek('a', 'start'))!.data).toEqual({})
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/not store data\.id, .*exact: true/)]])
  })

  test('no stored default contradicts one that a later read makes', async () => {
    const A = z
      .object({ at, expiresMs: z.number().default(() => now + 500) })
      .refine(({ at, expiresMs }) => at.getTime() < expiresMs)
    const log = withSchemas(stored, { A })
    await log.append('a', { type: 'A', data: {} })
    now += 1000
    expect((await log.seek('a', 'start'))!.data.expiresMs).toBe(now + 500)
  })

  test.each<[string, StandardSchemaV1]>([
    ['a Date', z.strictObject({ at })],
    ['a renamed Date', z.object({ time: at }).transform(({ time }) => ({ at: time }))],
    ['a prefixed value', z.object({ at: prefixed })],
  ])('%s that the log cannot store as a default gives one warning', async (_, A) => {
    const log = withSchemas(stored, { A })
    for (const _ of [1, 2]) await log.append('a', { type: 'A', data: {} })
    expect((await stored.seek('a', 'start'))!.data).toEqual({})
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/not store data\.at .*exact: true/)]])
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
  test('leaves the given data untouched, with one warning', async () => {
    const log = withSchemas(stored, { A })
    for (const _ of [1, 2]) await log.append('a', { type: 'A', data })
    expect((await stored.seek('a', 'start'))!.data).toEqual(data)
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/not store data.*exact: true/)]])
  })

  test('is the same on every read with exact', async () => {
    expect(await store(A, data, true)).toEqual(await outputAsJson())
  })
})

test('a generated replacement is stored only with exact, and the default warns about both values', async () => {
  const A = z.object({ id: z.string().catch(() => randomUUID()) })
  const log = withSchemas(stored, { A })
  for (const _ of [1, 2]) await log.append('a', { type: 'A', data: { id: 5 } as never })
  expect((await stored.seek('a', 'start'))!.data).toEqual({ id: 5 })
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining('log stores data.id')],
    [expect.stringMatching(/not store data.*exact: true/)],
  ])
  await stored.deleteTopic('a')
  expect(await store(A, { id: 5 }, true)).toEqual(await outputAsJson())
})

test('an append stores no computed value in the optional field that it may come from', async () => {
  const schema = z
    .object({ cents: z.number(), refundCents: z.number().optional() })
    .transform((data) => ({ ...data, booked: data.refundCents ?? data.cents }))
  expect(await store(schema, { cents: 50 })).toEqual({ cents: 50 })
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
    expect(await store(schema, { billing: 'Weimar' })).toEqual({ billing: 'Weimar' })
  },
)

test('an append stores no constant of a transform in an optional field', async () => {
  const schema = z.object({ note: z.string().optional() }).transform(() => ({ kind: 'a1' }))
  expect(await store(schema, {})).toEqual({})
})

describe('a field that the schema strips', () => {
  const user = z.object({ name: z.string(), keys: z.array(z.object({ id: z.number() })) })
  const data = { name: 'Ada', password: 'secret', keys: [{ id: 1, secret: { pem: 'x' } }] }
  const known = { name: 'Ada', keys: [{ id: 1 }] }

  test('is not stored with exact, also behind a transform', async () => {
    expect(await store(user, data, true)).toEqual(known)
    expect(
      await store(
        user.transform((all) => ({ all })),
        data,
        true,
      ),
    ).toEqual({ all: known })
    expect(
      await store(
        user.transform(({ name, keys }) => name + keys.length),
        data,
        true,
      ),
    ).toBe('Ada1')
  })

  test('is not stored in a scheduled event or from a payload either', async () => {
    const log = withSchemas(stored, { A: user }, { exact: true })
    await log.schedule('a', { type: 'A', data }, { key: 'k', delayMs: 1e9 })
    await log.append('a', { type: 'A', payload: JSON.stringify(data) } as never)
    const events = [...(await stored.scheduled('a')), ...(await stored.read('a').toArray())]
    expect(events.map((event) => event.data)).toEqual([known, known])
  })

  test('is stored by default, with one warning that names it and not its value', async () => {
    const log = withSchemas(stored, { A: user })
    await log.append('a', [
      { type: 'A', data },
      { type: 'A', data },
    ])
    expect((await stored.read('a').toArray())[1]!.data).toEqual(data)
    expect(warn.mock.calls).toEqual([
      [expect.stringMatching(/data\.password, data\.keys\[]\.secret.*exact: true/)],
    ])
    expect(warn.mock.calls[0]![0]).not.toContain('Ada')
  })

  test('is stored in silence if exact is false', async () => {
    expect(await store(user, data, false)).toEqual(data)
    expect(warn).not.toHaveBeenCalled()
  })
})

describe('the default warns about a stripped password', () => {
  const user = z.object({ name: z.string() })
  const ada = { name: 'Ada', password: 'secret' }
  const parsed = z.string().transform((json) => JSON.parse(json) as { name: string })

  test.each<[string, StandardSchemaV1, unknown, string]>([
    ['of an object that becomes text', user.transform(({ name }) => name), ada, 'data.password'],
    [
      'of a list that becomes a Map',
      z.array(user).transform((all) => new Map(all.map((one) => [one.name, one]))),
      [ada],
      'data[].password',
    ],
    ['within JSON text', parsed.pipe(user), JSON.stringify(ada), 'data'],
    ['in the key of an empty object', user, { name: 'Ada', keys: { k: {} } }, 'data.keys.k'],
    ['in the key of an empty list', z.object({}), { k: [] }, 'data.k'],
    [
      'in the only key of a renamed object',
      z.object({ a: z.object({}) }).transform(({ a }) => ({ b: a })),
      { a: { k: [] } },
      'data.a.k',
    ],
    [
      'in the key of an empty object within a renamed one',
      z.object({ a: z.object({}) }).transform(({ a }) => ({ b: a })),
      { a: { k: {} } },
      'data.a.k',
    ],
    ['in the only key of an object', z.object({ a: z.object({}) }), { a: { k: [] } }, 'data.a.k'],
    [
      'that equals a default',
      user.extend({ level: z.string().default('secret') }),
      ada,
      'data.password',
    ],
    ['that equals a kept value', user, { password: 'Ada', name: 'Ada' }, 'data.password'],
  ])('%s', async (_, schema, data, name) => {
    await store(schema, data)
    expect(warn.mock.calls).toEqual([[expect.stringContaining(`stores ${name} of`)]])
  })
})

describe('the default names each field of a type once', () => {
  const A = z.object({ counts: z.record(z.string(), z.coerce.number()) })
  const fields = (count: number): object =>
    Object.fromEntries(Array.from({ length: count }, (_, at) => [`f${at}`, '1']))
  async function warningsOf(...all: object[]): Promise<string[]> {
    const log = withSchemas(stored, { A })
    for (const data of all) await log.append('a', { type: 'A', data } as never)
    return warn.mock.calls.map(([message]) => message as string)
  }

  test.each([1, 500])('a password also after %i harmless conversions', async (count) => {
    const harmless = { counts: fields(count) }
    const secret = { ...harmless, password: 'secret' }
    expect(await warningsOf(harmless, harmless, secret, secret)).toEqual([
      expect.stringContaining('stores data.counts.f0'),
      expect.stringContaining('stores data.password of'),
    ])
  })

  test('and dropped fields first', async () => {
    expect(await warningsOf({ counts: fields(9), password: 'secret' })).toEqual([
      expect.stringContaining('stores data.password, data.counts.f0'),
    ])
  })

  test('and says when it has reached its bound', async () => {
    const warnings = await warningsOf(...[100, 101, 102].map((n) => ({ counts: {}, ...fields(n) })))
    expect(warnings).toEqual([
      expect.stringContaining('data.f99 of'),
      expect.stringContaining('stores more fields'),
    ])
  })
})

test('the default warns about a text that a transform drops', async () => {
  const schema = z
    .object({ name: z.string(), password: z.string() })
    .transform(({ name }) => ({ name }))
  await store(schema, { name: 'Ada', password: 'secret' })
  expect(warn.mock.calls).toEqual([[expect.stringContaining('stores data.password')]])
})

test.each([0, 1])(
  'a time from a transform that moves by %i between runs gives as many warnings',
  async (step) => {
    let now = 0
    const A = z.object({}).transform(() => ({ at: new Date((now += step)) }))
    await withSchemas(stored, { A }).append('a', { type: 'A', data: {} })
    expect(warn).toHaveBeenCalledTimes(step)
  },
)

test.each<[string, StandardSchemaV1, unknown]>([
  ['a Set', z.array(z.object({ id })).transform((all) => new Set(all)), [{}]],
  ['a text', z.object({ id }).transform((data) => `order/${data.id}`), {}],
  ['a list', z.array(z.string().catch(() => randomUUID())), [5]],
])('a generated id within %s gives one warning', async (_, A, data) => {
  await withSchemas(stored, { A }).append('a', { type: 'A', data })
  expect(warn.mock.calls.filter(([message]) => message.includes('each read'))).toHaveLength(1)
})

test('the default does not warn about a record that becomes a Map', async () => {
  const schema = z.record(z.string(), z.number()).transform((all) => new Map(Object.entries(all)))
  await store(schema, { a: 1 })
  expect(warn).not.toHaveBeenCalled()
})

test('exact refuses a payload that would lose digits, and the default warns', async () => {
  const schemas = { A: z.object({ id, n: z.number() }) }
  const event = { type: 'A', payload: '{"n":12345678901234567891}' } as never
  const refused = withSchemas(stored, schemas, { exact: true }).append('a', event)
  await expect(refused).rejects.toThrow(ArgumentError)
  await expect(refused).rejects.toThrow('digits')
  expect(await stored.topics()).toEqual([])
  await withSchemas(stored, schemas).append('a', event)
  expect(warn.mock.calls).toEqual([[expect.stringContaining('digits')]])
})

test('an empty value that is kept, filled or renamed gives no warning', async () => {
  const list = z.array(z.string())
  await store(z.object({ list, inner: z.object({ id }) }), { list: [], inner: {} })
  await store(
    z.object({ list }).transform((data) => ({ all: data.list })),
    { list: [] },
  )
  expect(warn).not.toHaveBeenCalled()
})

test('a default that several rows share gives no warning', async () => {
  const options = z.object({ by: z.array(z.string()) }).default({ by: ['mail'] })
  await store(z.array(z.object({ options })), [{}, {}])
  expect(warn).not.toHaveBeenCalled()
})

test('an empty list that takes the place of its parent gives no warning', async () => {
  const page = z.object({ items: z.array(z.string()) }).transform(({ items }) => items)
  await store(z.object({ page }), { page: { items: [] } })
  expect(warn).not.toHaveBeenCalled()
})

test('an empty object that keeps its key or its parent gives no warning', async () => {
  const renamed = z.object({ a: z.any() }).transform(({ a }) => ({ b: a as unknown }))
  await store(renamed, { a: { k: {} } })
  await store(renamed, { a: {} })
  expect(warn).not.toHaveBeenCalled()
})

test('an empty object whose key and parent change to camel case gives no warning', async () => {
  const schema = z
    .object({ user_info: z.object({ custom_fields: z.object({}) }) })
    .transform((data) => ({ userInfo: { customFields: data.user_info.custom_fields } }))
  await store(schema, { user_info: { custom_fields: {} } })
  expect(warn).not.toHaveBeenCalled()
})
