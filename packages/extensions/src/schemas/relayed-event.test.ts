import { ArgumentError, EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test } from 'vitest'
import { z } from 'zod'
import type { SchemaDefinition } from './event-schema.js'
import { versions } from './versions.js'
import { withSchemas } from './with-schemas.js'

const inCents = z.object({ amount: z.number().transform((euros) => euros * 100) })
const inMills = z.object({ mills: z.number() })
const toMills = ({ amount }: { amount: number }) => ({ mills: amount * 10 })
const tags = (data: any): string[] => [`sum:${data.amount ?? data.mills}`]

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

test.each([true, false])('each call stores a copy unchanged, with exact: %s', async (exact) => {
  const log = logOf({ schema: inCents, tags }, exact)
  await log.append('b', copy)
  await log.append('b', { type: 'Paid', data: { amount: 500 }, metadata: copy.metadata })
  for (const _ of [1, 2]) await log.append('b', { ...copy, key: 'once' })
  await log.appendAll([{ topic: 'b', payloads: copy }], { idempotencyKey: 'all' })
  await log.schedule('b', copy, { key: 'later', delayMs: 1e9 })
  const events = [...(await log.read('b').toArray()), ...(await log.scheduled('b'))]
  expect(events.map((one) => [one.data, one.tags, one.metadata])).toEqual(
    Array(5).fill([{ amount: 500 }, ['sum:500'], copy.metadata]),
  )
})

test.each([
  [versions(inCents).next(inMills, toMills), 'sum:5000'],
  [versions(inCents).prepare(inMills, toMills), 'sum:500'],
])('a copy keeps its version, and tags get the version that they take (%#)', async (all, tag) => {
  const log = logOf({ ...all, tags })
  await log.append('b', copy)
  const event = (await log.seek('b', 'start'))!
  expect([event.text(), event.data, event.tags]).toEqual(['{"amount":500}', { mills: 5000 }, [tag]])
})

test('a copy that readers would refuse is not stored', async () => {
  await expect(logOf(inMills).append('b', copy)).rejects.toThrow(ArgumentError)
  expect(await plain.topics()).toEqual(['a'])
})

test('other data with the copied metadata is an input', async () => {
  const log = logOf(inCents)
  await log.append('b', { type: 'Paid', data: { amount: 7 }, metadata: copy.metadata })
  expect((await log.seek('b', 'start'))!.data).toEqual({ amount: 700 })
})
