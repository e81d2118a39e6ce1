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

test.each([true, false])("a copy needs the schema's 'output', with exact: %s", async (exact) => {
  await expect(logOf(inCents, exact).append('b', copy)).rejects.toThrow(bothWays)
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
    await expect(relay({ schema, output: whole })).rejects.toThrow('would change data.card')
  const fewer = whole.omit({ card: true })
  for (const schema of [masked, limited, fewer, fewer.strict()]) {
    for (const Paid of [schema, { schema: whole, output: schema }])
      await expect(relay(Paid)).rejects.toThrow(ArgumentError)
  }
  expect(await plain.topics()).toEqual(['a', 'b'])
})

test('a copy of an earlier version is upcast once, and one of a later version is refused', async () => {
  const log = logOf(versions(inCents).next(inOutput, ({ amount }) => ({ amount: amount * 10 })))
  await log.append('b', copy)
  const { data, payload, metadata } = (await log.seek('b', 'start'))!
  expect(data).toEqual({ amount: 5000 })
  await expect(logOf(described).append('c', { type: 'Paid', payload, metadata })).rejects.toThrow(
    'has version 2',
  )
})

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
