import { ArgumentError, EventLog } from '@goethe/core'
import { type } from 'arktype'
import { MemoryLevel } from 'memory-level'
import * as v from 'valibot'
import { beforeEach, describe, expect, expectTypeOf, test, vi } from 'vitest'
import { z } from 'zod'
import * as mini from 'zod/mini'
import { z as z3 } from 'zod/v3'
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

/** Stores any output, as release 0.14 did without a declaration. */
async function storeAny(schema: z.ZodType, data: unknown, exact = true): Promise<void> {
  await store({ schema, output: z.any() }, data, exact)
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

  test.each<SchemaDefinition>([
    z.object({ megabytes: z.number().max(2) }),
    z.object({ megabytes: z.number().int() }),
    z.object({ megabytes: z.literal([1, 2]), note: z.string().optional() }),
    z.object({ megabytes: z.number() }).refine(() => false, { path: ['megabytes'] }),
    type({ megabytes: 'number <= 2' }),
    v.object({ megabytes: v.pipe(v.number(), v.maxValue(2)), note: v.optional(v.string()) }),
  ])('stays as it is under a stricter rule, with one warning (%#)', async (schema) => {
    for (const _ of [1, 2]) await store(first, { megabytes: 3.5 })
    expect(await read(schema)).toEqual([{ megabytes: 3.5 }, { megabytes: 3.5 }])
    expect(warnings).toEqual([
      expect.stringContaining('in data.megabytes. If the schema has changed'),
    ])
  })

  test.each<SchemaDefinition>([
    z.object({ megabytes: z.string() }),
    z.object({ megabytes: z.enum(['few', 'many']) }),
    v.object({ megabytes: v.string() }),
    type({ megabytes: 'string' }),
  ])('throws if a field has another type (%#)', async (schema) => {
    await store(first, { megabytes: 3 })
    await expect(read(schema)).rejects.toThrow(/schema: data\.megabytes: .*add an upcast/)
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
    await expect(read(schema)).rejects.toThrow(/data\.name: .*add an upcast/)
  })

  test.each([
    [cents, 2],
    [length, 'abc'],
  ])('throws for each such event beside a transform too (%#)', async (a, input) => {
    for (const _ of [1, 2]) await storeAny(z.object({ a }), { a: input })
    const A = z.object({ a, name: z.string() })
    const events = await withSchemas(log, { A }).read('a').toArray()
    for (const at of [0, 1]) expect(() => events[at]!.data).toThrow('data.name')
  })

  test("needs 'output' if the schema takes a new field only as input", async () => {
    await store(first, { megabytes: 3 })
    const schema = first
      .extend({ secret: z.string() })
      .transform(({ megabytes }) => ({ megabytes }))
    await expect(read(schema)).rejects.toThrow('output: z.strictObject({ megabytes: z.number() })')
    expect(await read({ schema, output: first })).toEqual([{ megabytes: 3 }])
  })

  test('is not transformed twice for the sake of a new default', async () => {
    await storeAny(z.object({ price: cents }), { price: 2 })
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
    await expect(read(z.union([inBytes, gift, z.string()]))).rejects.toThrow(SchemaError)
    expect(await read(z.union([inBytes, gift, first]))).toEqual([{ megabytes: 3 }])
  })

  test('throws if it fits no member of a union whose members share a field', async () => {
    const [id, gift] = [z.number(), z.string()]
    await store(z.union([first.extend({ id }), z.object({ id, gift })]), { id: 1, megabytes: 3 })
    const schema = z.union([inBytes.extend({ id }), z.object({ id, gift })])
    await expect(read(schema)).rejects.toThrow(SchemaError)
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

  test.each<(n: boolean) => SchemaDefinition>([
    (n) => type({ megabytes: 'number <= 2' }).merge(n ? { n: 'number = 1' } : { 'n?': 'number' }),
    (n) =>
      z.object({
        megabytes: z.number().max(2),
        n: n ? z.number().default(1) : z.number().optional(),
        other: z.object({ n: z.number() }).optional(),
      }),
  ])('tells a default from an optional field beside a stricter rule (%#)', async (schemaOf) => {
    await store(first, { megabytes: 3 })
    expect(await read(schemaOf(false))).toEqual([{ megabytes: 3 }])
    await expect(read(schemaOf(true))).rejects.toThrow('data.n: the value is missing')
  })

  test.each<[string, any]>([
    ['a transform', z.object({ megabytes: z.number().max(2) }).transform((d) => ({ ...d, n: 1 }))],
    ['a pipe', type({ megabytes: 'number <= 2' }).pipe((data) => ({ ...data, n: 1 }))],
    [
      'a transform of valibot',
      v.pipe(
        v.object({ megabytes: v.pipe(v.number(), v.maxValue(2)) }),
        v.transform((d) => ({ ...d, n: 1 })),
      ),
    ],
    ['zod 3', z3.object({ megabytes: z3.number().max(2) })],
    ['zod/mini', mini.object({ megabytes: mini.number().check(mini.lte(2)) })],
  ])("needs 'output' if a stricter rule may hide a field of %s", async (_, schema) => {
    await store(first, { megabytes: 3 })
    await expect(read(schema)).rejects.toThrow(/data: a broken rule hides.*A: \{ schema, output: /)
    expect(await read({ schema, output: first })).toEqual([{ megabytes: 3 }])
  })

  const tree = z.object({
    n: z.number(),
    get below() {
      return z.array(tree)
    },
  })
  const member = (kind: string, fields = {}) => z.object({ kind: z.literal(kind), ...fields })

  test.each<[z.ZodType, fitting: unknown, lacking: unknown]>([
    [z.array(first), [{ megabytes: 1 }], [{ megabytes: 1 }, {}]],
    [z.record(z.string(), first), { a: { megabytes: 1 } }, { a: {} }],
    [z.tuple([z.string(), z.number()]), ['a', 1], ['a']],
    [first.nullable(), null, {}],
    [tree, { n: 1, below: [{ n: 2, below: [] }] }, { n: 1, below: [{ below: [] }] }],
    [z.union([member('a', { n: z.number() }), member('b')]), { kind: 'b' }, { kind: 'a' }],
    [first.and(z.record(z.string(), z.number())), { megabytes: 1 }, { n: 1 }],
  ])('is searched for missing fields beside a stricter rule (%#)', async (a, fitting, lacking) => {
    const schema = z.object({ a, name: z.email() })
    await store(z.any(), { a: fitting, name: 'x' })
    expect(await read(schema)).toEqual([{ a: fitting, name: 'x' }])
    await store(z.any(), { a: lacking, name: 'x' })
    await expect(read(schema)).rejects.toThrow('data.a')
  })

  test.each<SchemaDefinition>([
    z.object({ name: z.string().max(2), at: z.coerce.date() }),
    type({ name: 'string <= 2', at: 'string.date.parse' }),
  ])('throws for a new conversion beside a stricter rule (%#)', async (schema) => {
    await store(z.any(), { name: 'abc', at: '2027-01-01' })
    await expect(read(schema)).rejects.toThrow('data.at: a broken rule hides')
  })

  test('causes one warning if a new default differs on each read', async () => {
    for (const _ of [1, 2]) await store(first, { megabytes: 3 })
    await read(first.extend({ id: z.number().default(Math.random), n: z.number().default(1) }))
    expect(warnings).toEqual([expect.stringContaining('another default on each read in data.id.')])
  })

  test('has no null that the schema turns into undefined', async () => {
    await store(z.any(), { a: null })
    const a = z
      .number()
      .nullish()
      .transform((n) => n ?? undefined)
    expect(await read(z.object({ a }))).toStrictEqual([{ a: undefined }])
  })

  test('gets a new replacement for null', async () => {
    await store(z.any(), { a: null })
    const a = z.number().nullable()
    expect(await read(z.object({ a: a.transform((n) => n ?? 0) }))).toEqual([{ a: 0 }])
  })

  test('throws if it lacks a new member of a tuple', async () => {
    await store(z.any(), ['a'])
    const schema = z.tuple([z.string()]).transform((list) => [...list, 1])
    await expect(read(schema)).rejects.toThrow('data.1')
  })

  test('loses a field that the schema has lost', async () => {
    await store(first, { megabytes: 3 })
    expect(await read(z.object({ n: z.number().default(1) }))).toEqual([{ n: 1 }])
  })
})

describe('an output that release 0.14 has stored without a declaration', () => {
  const copies = z.number().default(1)
  const note = z.string().optional()

  test('needs an upcast or an output for a new default', async () => {
    const before = z.object({ a: cents, note })
    await storeAny(before, { a: 2 })
    const schema = before.extend({ copies })
    await expect(read(schema)).rejects.toThrow(/data\.copies.*output: /)
    const upcast = versions(before).next(schema, (data) => ({ ...data, copies: 1 }))
    const output = z.object({ a: z.number(), note, copies })
    for (const one of [upcast, { schema, output }])
      expect(await read(one)).toEqual([{ a: 200, copies: 1 }])
    expect(warnings).toEqual([])
  })

  test('needs nothing for a new optional field', async () => {
    await storeAny(z.object({ a: cents }), { a: 2 })
    expect(await read(z.object({ a: cents, note }))).toEqual([{ a: 200 }])
  })

  test('gets a new default beside a date that only a default can make', async () => {
    const before = z.object({ at: z.date().default(new Date(0)) })
    await store(before, {})
    expect(await read(before.extend({ copies }))).toEqual([{ at: new Date(0), copies: 1 }])
  })

  test('throws if the value would come from a second transform', async () => {
    await storeAny(z.object({ a: cents }), { a: 2 })
    const schema = z
      .object({ a: cents, total: z.number().optional() })
      .transform(({ a, total = a }) => ({ a, total }))
    await expect(read(schema)).rejects.toThrow('data.total')
  })
})

describe('a schema that refuses its output or gives it another shape', () => {
  const id = z.number()
  const renamed = z.object({ a: z.string() }).transform(({ a }) => ({ b: a }))

  test.each<[z.ZodType, unknown, unknown]>([
    [parsed, '5', 5],
    [id.max(10).pipe(cents), 2, 200],
    [inWords, 'five', 5],
    [renamed, { a: 'x' }, { b: 'x' }],
    [
      z.object({ a: z.string().optional() }).transform(({ a }) => ({ b: a })),
      { a: 'x' },
      { b: 'x' },
    ],
    [z.array(z.number()).transform((list) => [...list, 0]), [1], [1, 0]],
    [z.string().transform((text) => JSON.parse(text) as unknown), '"x"', 'x'],
    [z.strictObject({ a: id.optional() }).transform(({ a }) => ({ b: a })), { a: 1 }, { b: 1 }],
    [
      z.union([z.object({ id, paid: length }), z.object({ id, due: id.default(9) })]),
      { id: 1, paid: 'abc' },
      { id: 1, paid: 3 },
    ],
  ])("needs 'output' for appends and reads (%#)", async (schema, input, output) => {
    await expect(store(schema, input)).rejects.toThrow(ArgumentError)
    await storeAny(schema, input)
    await expect(read(schema)).rejects.toThrow('output: z.')
    expect(await read({ schema, output: z.any() })).toEqual([output])
  })

  test('needs none with exact: false, or as the version before a prepared one', async () => {
    await store(renamed, { a: 'x' }, false)
    const all = versions(renamed).prepare(first, ({ b }) => ({ megabytes: b.length }))
    await store(all, { a: 'xy' })
    expect(await read(all)).toEqual([{ megabytes: 1 }, { megabytes: 2 }])
  })

  test.each([true, false])(
    "needs 'output' in a prepared version, with exact: %s",
    async (exact) => {
      const [one, two] = [z.object({ a: parsed }), z.object({ a: parsed, b: id })]
      const upcast = (data: { a: number }) => ({ ...data, b: 1 })
      await expect(store(versions(one).prepare(two, upcast), { a: '5' }, exact)).rejects.toThrow(
        'prepare(schema, upcast, { output: z.strictObject({ a: z.number(), b: z.number() }) })',
      )
      const all = versions(one).prepare(two, upcast, { output: z.looseObject({ a: id, b: id }) })
      await store(all, { a: '5' }, exact)
      expect(await read(all)).toEqual([{ a: 5, b: 1 }])
      await expect(read(versions(one).next(two, upcast))).rejects.toThrow(
        'A: { ...definition, output',
      )
    },
  )

  test("needs 'output' for appends even if it declares the type of its result", async () => {
    await expect(store(parsed.pipe(id), '5')).rejects.toThrow('refuses its own output')
  })

  test('has outputs that a schema without the transform reads', async () => {
    await storeAny(z.object({ a: parsed }), { a: '5' })
    expect(await read(z.object({ a: id, n: id.default(1) }))).toEqual([{ a: 5, n: 1 }])
    await expect(read(z.object({ a: z.string() }))).rejects.toThrow('data.a')
  })
})

describe('an output that only breaks a rule of its own schema', () => {
  const note = z.string().optional()

  test.each<[z.ZodType, unknown, unknown]>([
    [z.email().default(''), undefined, ''],
    [z.number().positive().default(0), undefined, 0],
    [z.string().min(3).trim(), 'Al ', 'Al'],
  ])('is stored and read as it is, and lacks no later default (%#)', async (a, input, output) => {
    const schema = z.object({ a, note, at: z.coerce.date() })
    await store(schema, { a: input, at: new Date(1) })
    const data = { a: output, at: new Date(1) }
    expect(await read(schema)).toEqual([data])
    expect(warnings).toEqual([])
    const later = await read(schema.extend({ n: z.number().default(1) })).catch(String)
    expect(later).toBeOneOf([[{ ...data, n: 1 }], expect.stringContaining('data.n: ')])
  })

  test.each<SchemaDefinition>([
    z3.object({ a: z3.string().min(3).trim(), note: z3.string().optional() }),
    v.object({ a: v.pipe(v.string(), v.minLength(3), v.trim()), note: v.optional(v.string()) }),
    type({ a: type('string >= 3').pipe((text) => text.trim()), 'note?': 'string' }),
  ])('may come from trim() with each library (%#)', async (schema) => {
    for (const a of ['Lotte ', 'Al ', '   ']) await store(schema, { a })
    expect(await read(schema)).toEqual([{ a: 'Lotte' }, { a: 'Al' }, { a: '' }])
    expect(warnings).toEqual([])
  })

  test.each<[SchemaDefinition, unknown, unknown]>([
    [z.object({ a: z.email().default(''), b: z.unknown() }), { b: 1 }, { a: '', b: 1 }],
    [mini.object({ a: mini._default(mini.email(), '') }), {}, { a: '' }],
    [z.iso.date().pipe(z.coerce.date()), '1970-01-01', new Date(0)],
    [
      z.object({ a: z.object({ b: z.number().default(1) }).default({} as never) }),
      {},
      { a: { b: 1 } },
    ],
  ])('may come from a default or a parsed date (%#)', async (schema, input, output) => {
    await store(schema, input)
    expect(await read(schema)).toEqual([output])
  })
})

describe('a field that a transform makes anew on each run', () => {
  test.each([0, 1])("needs no 'output' if the clock moves by %i", async (step) => {
    let now = 5
    const schema = first.transform((data) => ({ ...data, at: (now += step) }))
    await store(schema, { megabytes: 3 })
    now = 99
    expect(await read(schema)).toEqual([{ megabytes: 3, at: 5 + step }])
  })
})

describe('a stored field that the result of the schema lacks', () => {
  const order = z.number()
  const data = { order: 1, coupon: 'X1', discount: 20 }
  const unionOf = (other = {}) =>
    z.union([
      z.object({ order, coupon: z.string().min(4), discount: order }),
      z.object({ order, ...other }),
    ])
  const forms = [
    (schema: z.ZodType) => schema,
    (output: z.ZodType) => ({ schema: z.any(), output }),
  ]

  test.each(forms)('stays if another member of a union matches (%#)', async (formOf) => {
    await store(z.any(), data)
    expect(await read(formOf(unionOf()))).toEqual([data])
    expect(warnings).toEqual([expect.stringContaining('does not match its schema in data.coupon')])
    await expect(read(formOf(unionOf({ due: order.default(9) })))).rejects.toThrow('data.coupon')
  })

  test.each(forms)('goes with one warning if the schema has lost it (%#)', async (formOf) => {
    for (const _ of [1, 2]) await store(z.any(), data)
    expect(await read(formOf(z.object({ order, discount: order })))).toEqual(
      Array(2).fill({ order: 1, discount: 20 }),
    )
    expect(warnings).toEqual([expect.stringContaining('without its stored field data.coupon')])
  })

  test('stays after an upcast of an event that got a default in the read', async () => {
    await log.append('a', { type: 'A', data: { megabytes: 3 } })
    const n = order.default(1)
    const upcast = (old: any) => ({ ...old, bytes: 3e6 })
    const all = versions(first.extend({ n })).next(
      inBytes.extend({ n, m: order.default(2) }),
      upcast,
    )
    expect(await read(all)).toEqual([{ megabytes: 3, bytes: 3e6, n: 1, m: 2 }])
  })
})

describe('a value that an enum has lost', () => {
  const pay = z.enum(['card', 'cash'])
  const member = (by: string, fields = {}) => z.object({ by: z.literal(by), ...fields })
  const data = { by: 'x', pay: 'cheque' }

  test.each<z.ZodType>([
    member('x', { pay: pay.nullable() }),
    member('x', { pay }).nullable(),
    z.discriminatedUnion('by', [member('x', { pay }), member('y')]),
    z.discriminatedUnion('by', [member('y', { pay }), member('x', { pay })]),
  ])('only causes a warning (%#)', async (schema) => {
    await store(z.any(), data)
    expect(await read(schema)).toEqual([data])
    expect(warnings).toHaveLength(1)
  })

  test.each<z.ZodType>([
    z.union([member('x', { pay, n: z.number() }), member('y')]),
    z.union([z.union([member('x', { n: z.number() }), member('z')]), member('y')]),
    z.union([member('y'), member('z')]),
  ])('lets no other member of a union stand in (%#)', async (schema) => {
    await store(z.any(), data)
    await expect(read(schema)).rejects.toThrow(SchemaError)
  })
})

describe('a schema that changes a value of its own output', () => {
  test.each<z.ZodType>([
    z.object({ a: cents }),
    z.any().transform((data) => ((data.a *= 100), data)),
  ])("needs 'output' for appends, and transforms no stored value again (%#)", async (schema) => {
    await expect(store(schema, { a: 2 })).rejects.toThrow(
      /changes its own output.*A: \{ schema, output: /,
    )
    await storeAny(schema, { a: 2 })
    expect(await read(schema)).toEqual([{ a: 200 }])
    expect(warnings).toEqual([])
  })
})

describe('an unchanged schema', () => {
  test.each<[SchemaDefinition, unknown, unknown]>([
    [
      z.object({ a: z.string().trim(), b: z.coerce.bigint() }),
      { a: ' a', b: 1 },
      { a: 'a', b: 1n },
    ],
    [z.object({ a: z.date().default(new Date(1)) }), {}, { a: new Date(1) }],
    [z.array(z.number()).transform((list) => new Set(list)), [1], new Set([1])],
  ])('gives its output back without a warning (%#)', async (schema, input, output) => {
    await store(schema, input)
    expect(await read(schema)).toEqual([output])
    expect(warnings).toEqual([])
  })

  test.each<[z.ZodType, unknown, unknown]>([
    [z.string().transform((text) => new Date(text)), new Date(1), new Date(1)],
    [cents, 2, 200],
  ])('never gives the data of another member of a union (%#)', async (paid, input, output) => {
    const id = z.number()
    const schema = z.union([z.object({ id, paid }), z.object({ id, due: z.number().default(9) })])
    await storeAny(schema, { id: 1, paid: input })
    expect(await read(schema)).toEqual([{ id: 1, paid: output }])
    expect(warnings).toEqual([])
  })

  test('gives the data and a warning once a rule about the time fails', async () => {
    let now = 0
    const id = z.number()
    const schema = z.object({ id, due: id.refine((due) => due > now), note: id.optional() })
    await store(schema, { id: 1, due: 5 })
    now = 9
    expect(await read(schema)).toEqual([{ id: 1, due: 5 }])
    expect(warnings).toHaveLength(1)
  })

  test('keeps a computed value, and never replaces it with an empty one', async () => {
    let price: unknown = 5
    const schema = z.object({ sku: z.string() }).transform((data) => ({ ...data, price }))
    await store(schema, { sku: 'a' })
    price = 7
    expect(await read(schema)).toEqual([{ sku: 'a', price: 5 }])
    for (price of [undefined, null, Number.NaN])
      await expect(read(schema)).rejects.toThrow('data.price')
  })

  test('gives a transform only the input and its own output', async () => {
    const hash = vi.fn<(text: string) => string>((text) => `#${text}`)
    const schema = z.object({ password: z.string().transform(hash) })
    await storeAny(schema, { password: 'a' })
    expect(new Set(hash.mock.calls.map(([text]) => text))).toEqual(new Set(['a', '#a']))
  })

  test("runs no transform on a read if it has an 'output'", async () => {
    const hash = vi.fn<(text: string) => string>((text) => `#${text}`)
    const output = z.object({ password: z.string() })
    const schema = { schema: z.object({ password: z.string().transform(hash) }), output }
    for (const password of ['a', 'b', 'c']) await store(schema, { password })
    hash.mockClear()
    expect(await read(schema)).toEqual([{ password: '#a' }, { password: '#b' }, { password: '#c' }])
    expect(hash).not.toHaveBeenCalled()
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
    await storeAny(first.extend({ name: cents }), { megabytes: 3, name: 1 })
    const schema = inBytes.extend({ name: cents })
    await read({ schema, upcasts: [({ name }) => ({ name, bytes: 1 })] })
    expect(warnings).toEqual([])
    const wrong = read({ schema, upcasts: [(data) => ({ name: data.name, ...misspelt(data) })] })
    await expect(wrong).rejects.toThrow('data.bytes')
  })

  test('keeps its other fields, and gets the defaults', async () => {
    await store(first, { megabytes: 3 })
    const schema = inBytes.extend({ n: z.number().default(1) })
    const upcasts = [(data: object) => ({ ...data, bytes: 3e6 })]
    expect(await read({ schema, upcasts })).toEqual([{ megabytes: 3, bytes: 3e6, n: 1 }])
  })

  test.each([z.date(), z.string().transform((text) => new Date(text))])(
    'may have a date for a field that takes a Date or text (%#)',
    async (at) => {
      await store(first, { megabytes: 3 })
      const upcasts = [() => ({ at: new Date(1) })]
      expect(await read({ schema: z.object({ at }), upcasts })).toEqual([{ at: new Date(1) }])
      expect(warnings).toEqual([])
    },
  )

  test("needs 'output' if it has an instance of a class", async () => {
    await store(first, { megabytes: 3 })
    const [schema, upcasts] = [z.url().transform((text) => new URL(text)), [() => new URL('a:b')]]
    await expect(read({ schema, upcasts })).rejects.toThrow('cannot be checked')
    expect(await read({ schema, upcasts, output: z.instanceof(URL) })).toEqual([new URL('a:b')])
  })

  test("may have an instance of a class beside a field that 'output' drops", async () => {
    await store(first, { megabytes: 3 })
    const [url, output] = [new URL('a:b'), z.object({ url: z.instanceof(URL) })]
    const upcasts = [(data: object) => ({ ...data, url })]
    expect(await read({ schema: output, output, upcasts })).toEqual([{ url }])
  })

  test("throws if the check of the fields that 'output' drops fails for another reason", async () => {
    await store(first, { megabytes: 3 })
    const upcast = () => ({
      bytes: 1,
      get owner(): string {
        throw new TypeError('No owner')
      },
    })
    const reading = read({ schema: inBytes, output: inBytes, upcasts: [upcast] })
    await expect(reading).rejects.toThrow('No owner')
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
    await storeAny(z.object({ name: length }), { name: 'abc' })
    const schema = z.object({ name: length, currency })
    const output = z.object({ name: z.number(), currency })
    expect(await read({ schema, output })).toEqual([{ name: 3, currency: 'EUR' }])
    expect(warnings).toEqual([])
  })

  test('must accept the output of an append, and keep its values', async () => {
    await expect(store({ schema: cents, output: cents }, 2)).rejects.toThrow('must not transform')
    await expect(store({ schema: cents, output: z.number().max(9) }, 2)).rejects.toThrow(
      ArgumentError,
    )
    expect(await log.topics()).toEqual([])
  })

  test('must keep each field of an append', async () => {
    const schema = z.object({ size: parsed, owner: z.string() })
    const output = z.object({ size: z.number() })
    await expect(store({ schema, output }, { size: '1', owner: 'a' })).rejects.toThrow(
      'drops data.owner',
    )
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
    for (const exact of [true, false]) await storeAny(one, { price: 2 }, exact)
    const second = versions(one).next(two, (data) => ({ ...data, currency: 'EUR' }))
    for (const exact of [true, false])
      await store({ ...second, output: z.any() }, { price: 3, currency: 'CHF' }, exact)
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
