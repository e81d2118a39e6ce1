import { EventLog } from '@goethe/core'
import { type } from 'arktype'
import { MemoryLevel } from 'memory-level'
import { runInThisContext } from 'node:vm'
import * as v from 'valibot'
import { expect, test } from 'vitest'
import { z } from 'zod'
import type { SchemaDefinition } from './event-schema.js'
import { withSchemas } from './with-schemas.js'

const outputOf = (name: string) => ({
  'full name': name,
  at: new Date(1),
  lines: [{ cents: 1n, isPaid: true, note: null }],
  seen: new Set([1]),
  byId: new Map([[1, 2]]),
  bytes: Uint8Array.of(1),
  none: [],
  pair: ['a', 1],
  gaps: [1, null],
  items: [{ note: 'gift' }, {}],
  byName: { [name]: 1 },
  limit: Infinity,
  mean: Number.NaN,
  low: -Infinity,
  unset: undefined,
})

test.each<[string, SchemaDefinition]>([
  ['zod', z.string().transform(outputOf)],
  ['valibot', v.pipe(v.string(), v.transform(outputOf))],
  ['arktype', type('string').pipe(outputOf)],
])('the declaration in a refusal works as it is with %s', async (_, schema) => {
  await using log = await EventLog.open(new MemoryLevel())
  const events = ['Werther', 'Lotte'].map((data) => ({ type: 'Joined' as const, data }))
  const bare = withSchemas(log, { Joined: schema })
  const refusal = String(await bare.append('a', events).catch((error: unknown) => error))
  expect(refusal).toMatch(/^ArgumentError/)
  expect(refusal).not.toContain('Werther')
  expect(await log.topics()).toEqual([])

  const declaration = refusal.slice(refusal.indexOf('Joined: {'))
  const declared = runInThisContext(`(z, v, type, schema) => ({ ${declaration} })`)
  const checked = withSchemas(log, declared(z, v, type, schema) as { Joined: SchemaDefinition })
  await checked.append('a', events)
  expect((await checked.read('a').toArray()).map(({ data }) => data)).toEqual(
    events.map(({ data }) => outputOf(data)),
  )
  const event = await bare.seek('a', 'start')
  expect(() => event!.data).toThrow(declaration)
})

test('a declaration shows no key of a record', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const checked = withSchemas(log, { Rated: z.record(z.string(), z.string().transform(Number)) })
  await expect(checked.append('a', { type: 'Rated', data: { Werther: '1' } })).rejects.toThrow(
    /Rated: \{ schema, output: z.record\(z.string\(\), z.number\(\)\) \}$/,
  )
})

const item = z.object({ sku: z.string() })
const counted = item.extend({ copies: z.number().default(1) })

test.each<[(inner: z.ZodObject) => z.ZodRawShape, object]>([
  [(inner) => inner.shape, { sku: 'a' }],
  [(inner) => ({ Item: inner }), { Item: { sku: 'a' } }],
  [(inner) => ({ items: z.array(inner) }), { items: [{ sku: 'a' }] }],
  [(inner) => ({ items: z.record(z.string(), inner) }), { items: { werther: { sku: 'a' } } }],
  [
    (inner) => ({ items: z.array(inner).transform((list) => new Set(list)) }),
    { items: [{ sku: 'a' }] },
  ],
])('a declaration refuses a field that only the schema has gained (%#)', async (shapeOf, rest) => {
  await using log = await EventLog.open(new MemoryLevel())
  const schemaOf = (inner: z.ZodObject) =>
    z.object({ size: z.string().transform(Number), ...shapeOf(inner) })
  const append = (A: SchemaDefinition) =>
    withSchemas(log, { A }).append('a', { type: 'A', data: { size: '1', ...rest } })
  const refusal = await append(schemaOf(item)).then(String, String)
  expect(refusal).not.toContain('werther')
  const output = runInThisContext(`(z) => ${/output: (.*) \}$/.exec(refusal)![1]}`)(z) as z.ZodType
  await append({ schema: schemaOf(item), output })
  await expect(append({ schema: schemaOf(counted), output })).rejects.toThrow('copies')
})
