import { ArgumentError, EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test } from 'vitest'
import { z } from 'zod'
import type { SchemaDefinition } from './event-schema.js'
import { versions } from './versions.js'
import { withSchemas } from './with-schemas.js'

const inCents = z.object({ amount: z.number().transform((euros) => euros * 100) })
const inOutput = z.object({ amount: z.number() })
const described = { schema: inCents, output: inOutput }
const bothWays = /log without schemas.*leave out 'schemaoutput'/

let plain: EventLog
let copy: { type: 'Paid'; payload: Uint8Array; metadata: Record<string, unknown> }

beforeEach(async () => {
  plain = await EventLog.open(new MemoryLevel())
  await withSchemas(plain, { Paid: described }).append('a', { type: 'Paid', data: { amount: 5 } })
  const { payload, metadata } = (await plain.seek('a', 'start'))!
  copy = { type: 'Paid', payload, metadata: metadata! }
  return () => plain.close()
})

const logOf = (Paid: SchemaDefinition, exact = true) =>
  withSchemas(plain, { Paid }, { exact }) as unknown as EventLog

test.each([true, false])('each call stores a copy unchanged, with exact: %s', async (exact) => {
  const log = logOf(described, exact)
  const { data } = (await log.seek('a', 'start'))!
  await log.append('b', copy)
  await log.append('b', { type: 'Paid', data: { ...(data as object) }, metadata: copy.metadata })
  await log.appendAll([{ topic: 'b', payloads: copy }], { idempotencyKey: 'all' })
  await log.schedule('b', copy, { key: 'later', delayMs: 1e9 })
  const events = [...(await log.read('b').toArray()), ...(await log.scheduled('b'))]
  expect(events.map((one) => [one.data, one.metadata])).toEqual(
    Array(4).fill([{ amount: 500 }, copy.metadata]),
  )
})

test('a copy without its schemaVersion is never transformed again', async () => {
  const metadata = { ...copy.metadata, schemaVersion: undefined }
  for (const Paid of [described, inCents]) await logOf(Paid).append('b', { ...copy, metadata })
  const events = await logOf(described).read('b').toArray()
  expect(events.map(({ data }) => data)).toEqual([{ amount: 500 }, { amount: 500 }])
})

test('both ways in the refusal work', async () => {
  const log = logOf(described)
  await plain.append('b', copy)
  await log.append('b', { ...copy, metadata: { ...copy.metadata, schemaoutput: undefined } })
  const events = await log.read('b').toArray()
  expect(events.map(({ data }) => data)).toEqual([{ amount: 500 }, { amount: 50_000 }])
})

test('a copy that the schema leaves unchanged is stored, with its tags', async () => {
  const log = logOf({ schema: inOutput, tags: (data: any) => [`sum:${data.amount}`] })
  await log.append('b', copy)
  const event = (await log.seek('b', 'start'))!
  expect([event.data, event.tags]).toEqual([{ amount: 500 }, ['sum:500']])
})

test('a copy bypasses nothing that the schema removes or refuses', async () => {
  const whole = z.object({ cents: z.number(), card: z.string() })
  await logOf(whole).append('b', { type: 'Paid', data: { cents: 500, card: '41112222' } })
  const { payload, metadata } = (await plain.seek('b', 'start'))!
  const relay = (Paid: SchemaDefinition) =>
    logOf(Paid).append('c', { type: 'Paid', payload, metadata })
  const masked = whole.extend({ card: z.string().transform((card) => `*${card.slice(-4)}`) })
  const limited = whole.extend({ cents: z.number().max(100) })
  const priced = masked.extend({ cents: inCents.shape.amount })
  for (const schema of [masked, priced])
    await expect(relay({ schema, output: whole })).rejects.toThrow(/would change data.(card|cents)/)
  const fewer = whole.omit({ card: true })
  for (const schema of [masked, limited, fewer, fewer.strict()]) {
    for (const Paid of [schema, { schema: whole, output: schema }])
      await expect(relay(Paid)).rejects.toThrow(ArgumentError)
  }
  expect(await plain.topics()).toEqual(['a', 'b'])
})

async function copyOf(Paid: SchemaDefinition, data: unknown): Promise<typeof copy> {
  await logOf(Paid).append('source', { type: 'Paid', data })
  const { payload, metadata } = (await plain.seek('source', 'end', { nearest: 'previous' }))!
  return { type: 'Paid', payload, metadata: metadata! }
}

test.each([inOutput, inCents])(
  'a copy is refused if its new schema hashes a field (%#)',
  async (base) => {
    const output = inOutput.extend({ card: z.string() })
    const event = await copyOf(
      { schema: base.extend({ card: z.string() }), output },
      { amount: 5, card: '4111' },
    )
    const schema = base.extend({ card: z.string().transform((card) => `#${card}`) })
    await expect(logOf({ schema, output }).append('b', event)).rejects.toThrow(
      'would change data.card',
    )
  },
)

const mask = z.any().transform(() => '*')

test.each<[z.ZodType, unknown]>([
  [z.array(mask), ['4111']],
  [z.record(z.string(), mask), { card: '4111' }],
  [z.object({ card: mask.default('*') }), { card: '4111' }],
  [z.object({ amount: inCents.shape.amount }), { amount: 0, card: '4111' }],
])(
  "a copy is refused if its new schema strips or masks a part, whatever 'output' allows (%#)",
  async (schema, data) => {
    const event = await copyOf(z.any(), data)
    await expect(logOf({ schema, output: z.any() }).append('b', event)).rejects.toThrow(bothWays)
  },
)

test.each([inOutput, inOutput.loose(), inCents])(
  'a copy keeps its time stamp, whether or not the clock moves (%#)',
  async (base) => {
    let now = 1
    const schema = (base as z.ZodObject).transform((data) => ({ ...data, at: now }))
    const Paid = { schema, output: inOutput.extend({ at: z.number() }) }
    const event = await copyOf(Paid, { amount: 5 })
    for (now of [1, 2]) await logOf(Paid).append('b', event)
    const events = await logOf(Paid).read('b').toArray()
    expect(events.map(({ data }) => data)).toMatchObject([{ at: 1 }, { at: 1 }])
  },
)

test('a copy keeps its version, and one of an unknown version is refused', async () => {
  const next = inOutput.extend({ no: z.number() })
  const all = versions(inCents).next(next, ({ amount }, { sequence }) => ({
    amount: amount * 10,
    no: sequence,
  }))
  const log = logOf({ ...all, tags: (data: any) => [`sum:${data.amount}`] })
  await log.append('b', [copy, copy])
  const events = await log.read('b').toArray()
  expect(
    events.map(({ data, tags, payload, metadata }) => [data, tags, payload, metadata]),
  ).toEqual([1, 2].map((no) => [{ amount: 5000, no }, ['sum:5000'], copy.payload, copy.metadata]))
  const later = await copyOf(all, { amount: 1, no: 1 })
  await expect(logOf(described).append('c', later)).rejects.toThrow('version 2 (number) is unknown')
})

test.each([z.number(), z.coerce.bigint()])(
  'data that a prepared version has converted is not converted again (%#)',
  async (amount) => {
    const schema = z.object({ amount })
    const upcast = (data: any) => ({ amount: data.amount + data.amount })
    const log = logOf(versions(schema).prepare(schema, upcast))
    const event = await copyOf(schema, { amount: 5 })
    const converted = { type: 'Paid', data: { amount: 10 }, metadata: event.metadata }
    await expect(log.append('b', converted)).rejects.toThrow(bothWays)
    await log.append('b', event)
    expect(Number(((await log.seek('b', 'start'))!.data as any).amount)).toBe(10)
  },
)

const currency = z.string().default('EUR')

test.each<SchemaDefinition>([
  { schema: inCents.extend({ currency }), output: inOutput.extend({ currency }) },
  {
    ...versions(inCents).next(inCents.extend({ currency }), (data) => ({
      ...data,
      currency: 'EUR',
    })),
    output: z.any(),
  },
])('data that a read has completed is not transformed again (%#)', async (Paid) => {
  const log = logOf(Paid)
  const { type, data, metadata } = (await log.seek('a', 'start'))!
  for (const given of [data, { ...(data as object) }])
    await expect(log.append('b', { type, data: given, metadata })).rejects.toThrow(bothWays)
})

test('an edited output is not transformed again, even if a third run would fail', async () => {
  const schema = z.object({ amount: z.number().max(1000).pipe(inCents.shape.amount) })
  const event = { type: 'Paid', data: { amount: 499 }, metadata: copy.metadata }
  await expect(logOf({ schema, output: inOutput }).append('b', event)).rejects.toThrow(bothWays)
})

test.each<[SchemaDefinition, unknown]>([
  [inOutput, 7],
  [{ schema: z.object({ amount: z.string().transform(Number) }), output: inOutput }, '7'],
])(
  'other data with the copied metadata is an input if no run changes it twice (%#)',
  async (Paid, amount) => {
    const log = logOf(Paid)
    await log.append('b', { type: 'Paid', data: { amount }, metadata: copy.metadata })
    expect((await log.seek('b', 'start'))!.data).toEqual({ amount: 7 })
  },
)
