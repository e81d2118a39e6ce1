import { ArgumentError, EventLog } from '@goethe/core'
import { propagation } from '@opentelemetry/api'
import { MemoryLevel } from 'memory-level'
import { beforeEach, describe, expect, test } from 'vitest'
import { z } from 'zod'
import { withTracing } from './opentelemetry/with-tracing.js'
import { withSchemas } from './schemas/with-schemas.js'

let stored: EventLog

beforeEach(async () => {
  stored = await EventLog.open(new MemoryLevel())
  propagation.setGlobalPropagator({
    inject: (_, carrier, setter) => setter.set(carrier, 'trace', 'one'),
    extract: (context) => context,
    fields: () => ['trace'],
  })
  return () => (propagation.disable(), stored.close())
})

/** Returns an object that has these fields as a class has its getters. */
function withGetters<Fields extends object, Own extends object>(
  fields: Fields,
  own?: Own,
): Fields & Own {
  const getters = Object.entries(fields).map(
    ([name, value]) => [name, { get: (): unknown => value }] as const,
  )
  const prototype = Object.defineProperties({}, Object.fromEntries(getters))
  return Object.assign(Object.create(prototype) as Fields, own)
}

const named = { type: 'Booked', tags: ['seat:7'], metadata: { by: 'Ada' } }
const booked = withGetters(named, { data: {} })
const schemas = { Booked: z.object({ price: z.number().default(5) }) }
const conflict = { code: 'GOETHE_CONFLICT' }

describe.each<[string, () => unknown]>([
  ['the plain log', () => stored],
  ['withSchemas', () => withSchemas(stored, schemas)],
  ['withSchemas and exact', () => withSchemas(stored, schemas, { exact: true })],
  ['withTracing', () => withTracing(stored)],
])('%s', (_, wrap) => {
  const log = (): EventLog => wrap() as EventLog

  test('stores the getters of an event', async () => {
    await log().append('a', booked)
    await log().appendAll([{ topic: 'a', payloads: booked }])
    const events = await stored.read('a').toArray()
    expect(events.map(({ type, tags, metadata }) => ({ type, tags, metadata }))).toMatchObject([
      named,
      named,
    ])
  })

  test('obeys the getters of options and entries', async () => {
    const schedule = [withGetters({ key: 'k', delayMs: 1e9, event: booked })]
    const conditions = { expect: 'empty', schedule } as const
    await log().append('a', booked, withGetters(conditions))
    expect(await stored.scheduled('a')).toMatchObject([{ key: 'k', type: 'Booked' }])
    await expect(log().append('a', booked, withGetters(conditions))).rejects.toMatchObject(conflict)
    const entry = withGetters({ topic: 'a', payloads: booked, ...conditions })
    await expect(log().appendAll([entry])).rejects.toMatchObject(conflict)
  })

  test('obeys the getters of the options of a read from a cursor', async () => {
    await log().append('a', [booked, booked])
    expect(
      await log()
        .cursor('a', 'c')
        .read(withGetters({ limit: 1 }))
        .toArray(),
    ).toHaveLength(1)
  })

  test('refuses an event with an unknown field, or with no field of its own', async () => {
    for (const event of [
      withGetters(named, { data: {}, seat: 7 }),
      withGetters({ ...named, data: {} }),
    ]) {
      await expect(log().append('a', event)).rejects.toThrow(ArgumentError)
    }
  })
})
