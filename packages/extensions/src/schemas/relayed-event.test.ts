import { ArgumentError, EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test } from 'vitest'
import { z } from 'zod'
import type { SchemaDefinition } from './event-schema.js'
import { versions } from './versions.js'
import { withSchemas } from './with-schemas.js'

const inCents = z.object({ amount: z.number().transform((euros) => euros * 100) })
const inOutput = z.object({ amount: z.number() })
const bothWays = /log without schemas.*leave out 'schemaoutput'/

let plain: EventLog
let copy: { type: 'Paid'; payload: Uint8Array; metadata: Record<string, unknown> }

beforeEach(async () => {
  plain = await EventLog.open(new MemoryLevel())
  await withSchemas(plain, { Paid: inCents }).append('a', { type: 'Paid', data: { amount: 5 } })
  const { payload, metadata } = (await plain.seek('a', 'start'))!
  copy = { type: 'Paid', payload, metadata: metadata! }
  return () => plain.close()
})

const logOf = (Paid: SchemaDefinition, exact = true) =>
  withSchemas(plain, { Paid }, { exact }) as unknown as EventLog

test.each([true, false])('no call transforms a copy again, with exact: %s', async (exact) => {
  for (const Paid of [inCents, { schema: inCents, output: inOutput }]) {
    const log = logOf(Paid, exact)
    for (const write of [
      () => log.append('b', copy),
      () => log.append('b', { type: 'Paid', data: { amount: 500 }, metadata: copy.metadata }),
      () => log.appendAll([{ topic: 'b', payloads: copy }], { idempotencyKey: 'all' }),
      () => log.schedule('b', copy, { key: 'later', delayMs: 1e9 }),
    ])
      await expect(write()).rejects.toThrow(bothWays)
  }
  expect([await plain.topics(), await plain.scheduled('*')]).toEqual([['a'], []])
})

test('both ways in the refusal work', async () => {
  const log = logOf(inCents)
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
  for (const schema of [masked, limited])
    await expect(relay({ schema, output: whole })).rejects.toThrow(ArgumentError)
  for (const schema of [limited, z.strictObject({ cents: z.number() })])
    await expect(relay(schema)).rejects.toThrow(ArgumentError)
  for (const schema of [whole.omit({ card: true }), masked]) await relay(schema)
  expect((await plain.read('c').toArray()).map((event) => event.text())).toEqual([
    '{"cents":500}',
    '{"cents":500,"card":"*2222"}',
  ])
})

test('a copy of an earlier version is stored only if its upcast changes nothing', async () => {
  const inMills = versions(inCents).next(inOutput, ({ amount }) => ({ amount: amount * 10 }))
  await expect(logOf(inMills).append('b', copy)).rejects.toThrow('has version 1')
  const log = logOf(versions(inCents).next(inOutput, (data) => data))
  await log.append('b', copy)
  expect((await log.seek('b', 'start'))!.data).toEqual({ amount: 500 })
})

const currency = z.string().default('EUR')

test.each<SchemaDefinition>([
  { schema: inCents.extend({ currency }), output: inOutput.extend({ currency }) },
  versions(inCents).next(inCents.extend({ currency }), (data) => ({ ...data, currency: 'EUR' })),
])('data that a read has completed is not transformed again (%#)', async (Paid) => {
  const log = logOf(Paid)
  const { type, data, metadata } = (await log.seek('a', 'start'))!
  await expect(log.append('b', { type, data, metadata })).rejects.toThrow(bothWays)
})

test('other data with the copied metadata is an input', async () => {
  const log = logOf(inCents)
  await log.append('b', { type: 'Paid', data: { amount: 7 }, metadata: copy.metadata })
  expect((await log.seek('b', 'start'))!.data).toEqual({ amount: 700 })
})
