import { ArgumentError, EventLog } from '@goethe/core'
import { type } from 'arktype'
import { MemoryLevel } from 'memory-level'
import * as v from 'valibot'
import { beforeEach, describe, expect, expectTypeOf, test, vi } from 'vitest'
import { z } from 'zod'
import type { SchemaDefinition } from './event-schema.js'
import { SchemaError } from './schema-error.js'
import { versions } from './versions.js'
import { withSchemas } from './with-schemas.js'

let log: EventLog
let warnings: string[]

beforeEach(async () => {
  log = await EventLog.open(new MemoryLevel())
  warnings = []
  const warn = vi.spyOn(console, 'warn').mockImplementation((text: string) => warnings.push(text))
  return () => (warn.mockRestore(), log.close())
})

async function store(schema: SchemaDefinition, data: unknown, exact = true): Promise<void> {
  await withSchemas(log, { A: schema }, { exact }).append('a', { type: 'A', data })
}

async function read(schema: SchemaDefinition): Promise<unknown[]> {
  const events = await withSchemas(log, { A: schema }).read('a').toArray()
  return events.map(({ data }) => data)
}

const first = z.object({ megabytes: z.number() })
const inBytes = z.object({ bytes: z.number().int() })
const cents = z.number().transform((euros) => euros * 100)
const inWords = z.literal('five').transform(() => 5)
const parsed = z.string().transform(Number)
const length = z.string().transform((text) => text.length)

describe('an output that was stored before the schema changed', () => {
  test.each<[string, SchemaDefinition]>([
    ['zod', first.extend({ labels: z.array(z.string()).default([]) })],
    ['valibot', v.object({ megabytes: v.number(), labels: v.optional(v.array(v.string()), []) })],
    ['arktype', type({ megabytes: 'number', labels: ['string[]', '=', () => []] })],
  ])('gets the default of a new field with %s', async (_, schema) => {
    await store(first, { megabytes: 3 })
    expect(await read(schema)).toEqual([{ megabytes: 3, labels: [] }])
    expect(warnings).toEqual([])
  })

  test('gets it in each member of a list, and keeps its dates', async () => {
    const item = z.object({ at: z.coerce.date() })
    await store(z.array(item), [{ at: new Date(1) }, { at: new Date(2) }])
    expect(await read(z.array(item.extend({ copies: z.number().default(1) })))).toEqual([
      [1, 2].map((ms) => ({ at: new Date(ms), copies: 1 })),
    ])
  })

  test('warns of a new default that changes on each read', async () => {
    let count = 0
    await store(first, { megabytes: 3 })
    await read(first.extend({ id: z.number().default(() => ++count) }))
    expect(warnings).toEqual([expect.stringContaining('another default on each read in data.id')])
  })

  test.each<SchemaDefinition>([
    z.object({ megabytes: z.number().max(2) }),
    z.object({ megabytes: z.number().int() }),
    v.object({ megabytes: v.pipe(v.number(), v.maxValue(2)) }),
    type({ megabytes: 'number <= 2' }),
  ])('stays as it is under a stricter rule, with one warning (%#)', async (schema) => {
    for (const _ of [1, 2]) await store(first, { megabytes: 3.5 })
    expect(await read(schema)).toEqual([{ megabytes: 3.5 }, { megabytes: 3.5 }])
    expect(warnings).toEqual([expect.stringContaining('in data.megabytes. The schema has changed')])
  })

  test.each<SchemaDefinition>([
    z.object({ megabytes: z.string() }),
    z.object({ megabytes: z.enum(['few', 'many']) }),
    v.object({ megabytes: v.string() }),
    type({ megabytes: 'string' }),
  ])('throws if a field has another type (%#)', async (schema) => {
    await store(first, { megabytes: 3 })
    await expect(read(schema)).rejects.toThrow('data.megabytes: the stored value has another type')
  })

  test('gets another type if the schema converts it', async () => {
    await store(first, { megabytes: 3 })
    expect(await read(z.object({ megabytes: z.coerce.bigint() }))).toEqual([{ megabytes: 3n }])
    expect(warnings).toEqual([])
  })

  test('keeps its value under a new transform', async () => {
    await store(first, { megabytes: 3 })
    expect(await read(z.object({ megabytes: cents }))).toEqual([{ megabytes: 3 }])
  })

  test.each<SchemaDefinition>([
    first.extend({ name: z.string() }),
    v.object({ name: v.string() }),
    type({ name: 'string' }),
  ])('throws if it lacks a required field (%#)', async (schema) => {
    await store(first, { megabytes: 3 })
    await expect(read(schema)).rejects.toThrow(SchemaError)
    await expect(read(schema)).rejects.toThrow(/data\.name: this required field.*add an upcast/)
  })

  test.each([
    [cents, 2],
    [length, 'abc'],
  ])('throws for each such event beside a transform too (%#)', async (a, input) => {
    for (const _ of [1, 2]) await store(z.object({ a }), { a: input })
    const A = z.object({ a, name: z.string() })
    const events = await withSchemas(log, { A }).read('a').toArray()
    for (const at of [0, 1]) expect(() => events[at]!.data).toThrow('data.name')
  })

  test("needs 'output' if the schema takes a new field only as input", async () => {
    await store(first, { megabytes: 3 })
    const schema = first
      .extend({ secret: z.string() })
      .transform(({ megabytes }) => ({ megabytes }))
    await expect(read(schema)).rejects.toThrow("'output'")
    expect(await read({ schema, output: first })).toEqual([{ megabytes: 3 }])
  })

  test('is not transformed twice for the sake of a new default', async () => {
    await store(z.object({ price: cents }), { price: 2 })
    const schema = z.object({ price: cents, currency: z.string().default('EUR') })
    await expect(read(schema)).rejects.toThrow(/data\.currency.*add an upcast/)
    const upcasts = [(data: object) => ({ ...data, currency: 'EUR' })]
    expect(await read({ schema, upcasts })).toEqual([{ price: 200, currency: 'EUR' }])
    await expect(read({ schema, upcasts: [(data) => data] })).rejects.toThrow('data.currency')
    expect(warnings).toEqual([])
  })

  test('throws if it fits no member of a union', async () => {
    const gift = z.object({ gift: z.string() })
    await store(z.union([first, gift]), { megabytes: 3 })
    await expect(read(z.union([inBytes, gift, z.string()]))).rejects.toThrow('no member')
    expect(await read(z.union([inBytes, gift, first]))).toEqual([{ megabytes: 3 }])
  })

  test('throws if it fits no member of a union whose members share a field', async () => {
    const [id, gift] = [z.number(), z.string()]
    await store(z.union([first.extend({ id }), z.object({ id, gift })]), { id: 1, megabytes: 3 })
    const schema = z.union([inBytes.extend({ id }), z.object({ id, gift })])
    await expect(read(schema)).rejects.toThrow('no member')
  })

  test('throws for a new field beside a stricter rule, but not for an old one', async () => {
    const before = z.object({ name: z.string(), note: z.string().optional() })
    await store(before, { name: 'a' })
    const stricter = before.extend({ name: z.email() })
    expect(await read(stricter)).toEqual([{ name: 'a' }])
    expect(warnings).toEqual([expect.stringContaining('its schema in data.name.')])
    const copies = z.number().default(1)
    await expect(read(stricter.extend({ copies }))).rejects.toThrow('data.copies')
  })

  test('loses a field that the schema has lost', async () => {
    await store(first, { megabytes: 3 })
    expect(await read(z.object({ n: z.number().default(1) }))).toEqual([{ n: 1 }])
  })
})

describe('a transformed output that was stored before the schema got a field', () => {
  const copies = z.number().default(1)
  const note = z.string().optional()

  test.each<[z.ZodType, unknown, unknown]>([
    [cents, 2, 200],
    [length, 'abc', 3],
    [inWords, 'five', 5],
  ])('throws on each read until it has an upcast (%#)', async (a, input, output) => {
    const before = z.object({ a, note })
    await store(before, { a: input })
    expect(await read(before)).toEqual([{ a: output }])
    const schema = before.extend({ copies })
    const checked = withSchemas(log, { A: schema })
    for (const _ of [1, 2]) {
      const event = await checked.seek('a', 1)
      expect(() => event!.data).toThrow(/schema: data\.copies.*'output'$/)
    }
    const upcast = versions(before).next(schema, (data) => ({ ...data, copies: 1 }))
    expect(await read(upcast)).toEqual([{ a: output, copies: 1 }])
    expect(warnings).toEqual([])
  })

  test.each<[z.ZodType, unknown, unknown]>([
    [parsed, '5', 5],
    [z.stringbool(), 'yes', true],
    [z.string().transform((text) => text.split(',')), 'a,b', ['a', 'b']],
    [z.string().transform((text) => JSON.parse(text) as unknown), '{"b":1}', { b: 1 }],
    [z.iso.datetime().transform((text) => new Date(text)), '1970-01-01T00:00:00Z', new Date(0)],
    [z.date().default(new Date(0)), undefined, new Date(0)],
    [z.array(z.number()).transform((list) => new Set(list)), [1], new Set([1])],
  ])('gets its default if the schema keeps the other values (%#)', async (a, input, output) => {
    for (const _ of [1, 2]) await store(z.array(z.object({ a })), [{ a: input }])
    const filled = [{ a: output, copies: 1 }]
    expect(await read(z.array(z.object({ a, copies, note })))).toEqual([filled, filled])
    expect(warnings).toEqual([])
  })

  test('needs no optional field if the schema takes the output', async () => {
    await store(z.object({ a: cents }), { a: 2 })
    expect(await read(z.object({ a: cents, note }))).toEqual([{ a: 200 }])
  })

  test('gets its default with valibot and arktype', async () => {
    const a = v.pipe(v.string(), v.transform(Number))
    await store(v.object({ a }), { a: '5' })
    expect(await read(v.object({ a, n: v.optional(v.number(), 1) }))).toEqual([{ a: 5, n: 1 }])
    expect(await read(type({ a: 'string.numeric.parse', n: 'number = 1' }))).toEqual([
      { a: 5, n: 1 },
    ])
  })

  test('gets a new default of an optional field, and a new computed field', async () => {
    const before = z.object({ a: parsed, copies: z.number().optional() })
    await store(before, { a: '5' })
    expect(await read(before.extend({ copies }))).toEqual([{ a: 5, copies: 1 }])
    const computing = before.transform((data) => ({ ...data, tax: data.a / 5 }))
    expect(await read(computing)).toEqual([{ a: 5, tax: 1 }])
  })

  test.each([
    [(item: z.ZodType) => item, { sku: 'a' }],
    [(item: z.ZodType) => item.optional(), { sku: 'a' }],
    [(item: z.ZodType) => z.array(item), [{ sku: 'a' }]],
  ])('throws for a new field within a renamed object (%#)', async (around, input) => {
    const renaming = (more: object) =>
      z
        .object({ line_item: around(z.object({ sku: z.string(), note, ...more })) })
        .transform(({ line_item }) => ({ lineItem: line_item }))
    await store(renaming({}), { line_item: input })
    expect(await read(renaming({}))).toEqual([{ lineItem: input }])
    await expect(read(renaming({ copies }))).rejects.toThrow(/data\.line_item.*copies/)
    await expect(read(renaming({ fee: z.number() }))).rejects.toThrow(/data\.line_item.*fee/)
  })

  test('throws if a field has another type, but not if only its transform has gone', async () => {
    const before = z.object({ a: parsed, b: z.string() })
    await store(before, { a: '5', b: 'x' })
    await expect(read(before.extend({ a: z.string() }))).rejects.toThrow('data.a: the stored value')
    await expect(read(before.extend({ b: z.number() }))).rejects.toThrow('data.b: the stored value')
    expect(await read(before.extend({ a: z.number() }))).toEqual([{ a: 5, b: 'x' }])
  })

  test('throws only for its own member of a union, in any order', async () => {
    const member = (kind: string) => z.object({ kind: z.literal(kind), a: length })
    const before = z.discriminatedUnion('kind', [member('x'), member('y')])
    for (const kind of ['x', 'y', 'x']) await store(before, { kind, a: 'abc' })
    const A = z.discriminatedUnion('kind', [member('x'), member('y').extend({ copies })])
    const events = await withSchemas(log, { A }).read('a').toArray()
    expect(events[0]!.data).toEqual({ kind: 'x', a: 3 })
    expect(() => events[1]!.data).toThrow('data.copies')
    expect(events[2]!.data).toEqual({ kind: 'x', a: 3 })
  })

  test('warns if an upcast leaves out a field that may have a default', async () => {
    await store(z.object({ a: inWords }), { a: 'five' })
    const schema = z.object({ a: inWords, note })
    await read({ schema, upcasts: [({ a }) => ({ a, note: undefined })] })
    expect(warnings).toEqual([])
    await read({ schema, upcasts: [(data) => data] })
    expect(warnings).toEqual([expect.stringContaining('may lack a default in data.note')])
  })

  test('throws if the value would come from a second transform', async () => {
    await store(z.object({ a: cents }), { a: 2 })
    const schema = z
      .object({ a: cents, total: z.number().optional() })
      .transform(({ a, total = a }) => ({ a, total }))
    await expect(read(schema)).rejects.toThrow('data.total')
  })

  test('throws for a required one beside a renamed field', async () => {
    const renaming = (more: object) =>
      z
        .object({ user_id: z.string(), ...more })
        .transform(({ user_id, ...rest }) => ({ userId: user_id, ...rest }))
    await store(renaming({}), { user_id: 'a' })
    await expect(read(renaming({ fee: z.number() }))).rejects.toThrow('data.fee')
    expect(await read(renaming({}))).toEqual([{ userId: 'a' }])
  })

  test('is checked after any number of other forms', async () => {
    const counts = z.record(z.string(), z.number())
    const schema = z.object({ b: length, counts })
    for (let n = 0; n < 101; n++) await store(schema, { b: 'x', counts: { [`item${n}`]: 1 } })
    await store(z.object({ a: length, counts }), { a: 'x', counts: {} })
    await expect(read(schema)).rejects.toThrow('data.b')
  })
})

describe('an unchanged schema', () => {
  test.each<[SchemaDefinition, unknown, unknown]>([
    [z.object({ a: length, b: z.string().optional() }), { a: 'abc' }, { a: 3 }],
    [z.object({ a: cents }), { a: 2 }, { a: 200 }],
    [
      z.object({ a: cents }).transform(({ a }) => (a > 999 ? { a, isLarge: true } : { a })),
      { a: 2 },
      { a: 200 },
    ],
    [z.array(z.number()).transform((list) => [...list, 0]), [1], [1, 0]],
    [z.any().transform((data) => ((data.a *= 100), data)), { a: 2 }, { a: 200 }],
    [z.object({ a: z.string() }).transform(({ a }) => ({ b: a })), { a: 'x' }, { b: 'x' }],
    [z.object({ a: z.date().default(new Date(1)) }), {}, { a: new Date(1) }],
    [z.array(z.number()).transform((list) => new Set(list)), [1], new Set([1])],
    [z.string().transform((text) => JSON.parse(text) as unknown), '"x"', 'x'],
  ])('gives its output back without a warning (%#)', async (schema, input, output) => {
    await store(schema, input)
    expect(await read(schema)).toEqual([output])
    expect(warnings).toEqual([])
  })

  test.each<[z.ZodType, unknown, unknown]>([
    [z.string().transform((text) => new Date(text)), new Date(1), new Date(1)],
    [length, 'abc', 3],
  ])('never gives the data of another member of a union (%#)', async (paid, input, output) => {
    const id = z.number()
    const schema = z.union([z.object({ id, paid }), z.object({ id, due: z.number().default(9) })])
    await store(schema, { id: 1, paid: input })
    expect(await read(schema)).toEqual([{ id: 1, paid: output }])
    expect(warnings).toEqual([])
  })

  test.each([undefined, z.string(), z.string().default('open')])(
    'gives the data and a warning once a rule about the time fails (%#)',
    async (state) => {
      let now = 0
      const id = z.number()
      const own = z.object({ id, due: id.refine((due) => due > now), note: id.optional() })
      const schema = state ? z.union([own, z.object({ id, state })]) : own
      await store(schema, { id: 1, due: 5 })
      now = 9
      expect(await read(schema)).toEqual([{ id: 1, due: 5 }])
      expect(warnings).toHaveLength(1)
    },
  )

  test.each([undefined, null, Number.NaN, 7])(
    'keeps a computed field for which the transform now finds %s',
    async (later) => {
      let price: unknown = 5
      const schema = z.object({ sku: z.string() }).transform((data) => ({ ...data, price }))
      await store(schema, { sku: 'a' })
      price = later
      expect(await read(schema)).toEqual([{ sku: 'a', price: 5 }])
    },
  )

  test('gives a transform only the input and its own output', async () => {
    const hash = vi.fn<(text: string) => string>((text) => `#${text}`)
    const schema = z.object({ password: z.string().transform(hash), a: length })
    await store(schema, { password: 'a', a: 'abc' })
    expect(new Set(hash.mock.calls.map(([text]) => text))).toEqual(new Set(['a', '#a']))
  })

  test('runs a transform once for all outputs of one form', async () => {
    const hash = vi.fn<(text: string) => string>((text) => `#${text}`)
    const schema = z.object({ password: z.string().transform(hash) })
    for (const password of ['a', 'b', 'c']) await store(schema, { password })
    hash.mockClear()
    expect(await read(schema)).toEqual([{ password: '#a' }, { password: '#b' }, { password: '#c' }])
    expect(hash).toHaveBeenCalledTimes(1)
  })
})

describe('the result of an upcast', () => {
  const misspelt = ({ megaBytes }: { megaBytes: number }) => ({ bytes: megaBytes * 1e6 })

  test('causes a warning if it does not match', async () => {
    await store(first, { megabytes: 3 })
    await read({ schema: inBytes, upcasts: [() => ({ bytes: 0.5 })] })
    expect(warnings).toEqual([expect.stringContaining('in data.bytes. Correct the upcasts')])
  })

  test.each([misspelt, () => ({})])('throws for NaN or a missing field (%#)', async (upcast) => {
    await store(first, { megabytes: 3 })
    await expect(read({ schema: inBytes, upcasts: [upcast] })).rejects.toThrow(
      /data\.bytes.*Correct the upcasts/,
    )
  })

  test('throws for NaN beside a transformed field, which causes no warning', async () => {
    await store(first.extend({ name: length }), { megabytes: 3, name: 'abc' })
    const schema = inBytes.extend({ name: length })
    await read({ schema, upcasts: [({ name }) => ({ name, bytes: 1 })] })
    expect(warnings).toEqual([])
    const wrong = read({ schema, upcasts: [(data) => ({ name: data.name, ...misspelt(data) })] })
    await expect(wrong).rejects.toThrow('data.bytes')
  })

  test('throws for NaN beside a dropped field, which is not taken for a missing one', async () => {
    const pin = z.string()
    await store(
      first.extend({ pin }).transform(({ megabytes }) => ({ megabytes })),
      { megabytes: 3, pin: '1' },
    )
    const schema = inBytes.extend({ pin }).transform(({ bytes }) => ({ bytes }))
    expect(await read({ schema, upcasts: [() => ({ bytes: 1 })] })).toEqual([{ bytes: 1 }])
    await expect(read({ schema, upcasts: [misspelt] })).rejects.toThrow('data.bytes')
  })

  test.each([true, false])('may pass on what the schema has made undefined (%s)', async (exact) => {
    const before = z.object({ nick: z.nullable(z.string()).transform((text) => text ?? undefined) })
    await store(before, { nick: null }, exact)
    const schema = versions(before).next(before.extend({ age: z.number() }), (data) => ({
      ...data,
      age: 0,
    }))
    expect(await read(schema)).toEqual([{ nick: undefined, age: 0 }])
  })

  test('may have dates for fields that take text and for fields that take a Date', async () => {
    await store(first, { megabytes: 3 })
    const schema = z.object({ a: z.date(), b: z.string().transform((text) => new Date(text)) })
    await read({ schema, upcasts: [() => ({ a: new Date(1), b: new Date(2) })] })
    expect(warnings).toEqual([])
  })

  test("throws if it does not match the schema in 'output'", async () => {
    await store(first, { megabytes: 3 })
    const reading = read({ schema: inBytes, output: inBytes, upcasts: [misspelt] })
    await expect(reading).rejects.toThrow(SchemaError)
  })
})

describe("the schema in 'output'", () => {
  const currency = z.string().default('EUR')

  test('supplies defaults beside a transform', async () => {
    await store(z.object({ name: length }), { name: 'abc' })
    const schema = z.object({ name: length, currency })
    const output = z.object({ name: z.number(), currency })
    expect(await read({ schema, output })).toEqual([{ name: 3, currency: 'EUR' }])
    expect(warnings).toEqual([])
  })

  test('must be a schema for the output', () => {
    withSchemas(log, { A: { schema: length, output: z.number() } })
    // @ts-expect-error The output is a number.
    withSchemas(log, { A: { schema: length, output: z.string() } })
    expect(() => withSchemas(log, { A: { schema: length, output: 1 as never } })).toThrow(
      ArgumentError,
    )
  })
})

describe('versions', () => {
  test('give each upcast an output, whether or not the append had exact', async () => {
    const one = z.object({ price: cents })
    const two = one.extend({ currency: z.string() })
    const three = z.object({ text: z.string() })
    for (const exact of [true, false]) await store(one, { price: 2 }, exact)
    const second = versions(one).next(two, (data) => ({ ...data, currency: 'EUR' }))
    for (const exact of [true, false]) await store(second, { price: 3, currency: 'CHF' }, exact)
    const third = second.next(three, ({ price, currency }) => ({ text: `${price} ${currency}` }))
    await store(third, { text: 'free' }, false)
    expect(await read(third)).toEqual(
      ['200 EUR', '200 EUR', '300 CHF', '300 CHF', 'free'].map((text) => ({ text })),
    )
    expect(warnings).toEqual([])
  })

  test('check an old event with the schema of its version', async () => {
    await log.append('a', { type: 'A', data: { megabytes: 'three' } })
    const schema = versions(first).next(inBytes, () => ({ bytes: 0 }))
    await expect(read(schema)).rejects.toThrow('data.megabytes')
  })

  test('have the compiler check what an upcast gets and returns', async () => {
    // @ts-expect-error The field is misspelt.
    versions(first).next(inBytes, ({ megaBytes }) => ({ bytes: megaBytes * 1e6 }))
    // @ts-expect-error The result lacks a field.
    versions(first).next(inBytes, ({ megabytes }) => ({ megabytes }))
    const all = versions(v.object({ id: v.number() }))
      .next(type({ megabytes: 'number' }), ({ id }) => ({ megabytes: id }))
      .next(inBytes, ({ megabytes }) => ({ bytes: megabytes * 1e6 }))
    const checked = withSchemas(log, {
      A: { ...all, tags: ({ bytes }) => [`bytes:${bytes.toFixed()}`] },
      B: all,
    })
    await checked.append('a', { type: 'A', data: { bytes: 1 } })
    const [event] = await checked.read('a').toArray()
    expectTypeOf(event!.data).toEqualTypeOf<{ bytes: number }>()
    expect(event!.tags).toEqual(['bytes:1'])
  })

  test('refuse upcasts that were added without a schema', () => {
    const A = { ...versions(first), upcasts: [() => 0] }
    expect(() => withSchemas(log, { A })).toThrow("Add versions with 'next'")
  })
})
