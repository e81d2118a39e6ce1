import { ArgumentError, EventLog, type LogEvent, decide } from '@goethe/core'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import * as fc from 'fast-check'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test } from 'vitest'
import { z } from 'zod'
import { cloudEventOf, newEventOf } from '../cloudevents/log-event.js'
import { checksumOf, markText } from './output-mark.js'
import { SchemaError } from './schema-error.js'
import { withSchemas } from './with-schemas.js'

let stored: EventLog
let clock: ManualClock

beforeEach(async () => {
  clock = manualClock()
  stored = await EventLog.open(new MemoryLevel(), { clock })
  return () => stored.close()
})

const inexact = { exact: false }
const Paid = {
  schema: z.object({ price: z.number().transform((euros) => euros * 100), at: z.coerce.date() }),
  output: z.object({ price: z.number(), at: z.date() }),
}
const paid = { type: 'Paid', data: { price: 2, at: new Date(5) } } as const
const output = { price: 200, at: new Date(5) }

async function last(topic = 'a'): Promise<LogEvent> {
  return (await stored.seek(topic, 'end', { nearest: 'previous' }))!
}

async function lastPaid(topic = 'a'): Promise<unknown> {
  return (await withSchemas(stored, { Paid }).seek(topic, 'end', { nearest: 'previous' }))!.data
}

/** Returns what a reader gets if the schema returns this value. */
async function throughLog(value: unknown): Promise<unknown> {
  const log = withSchemas(stored, {
    A: { schema: z.null().transform(() => value), output: z.any() },
  })
  await log.append('a', { type: 'A', data: null })
  return (await log.seek('a', 'end', { nearest: 'previous' }))!.data
}

test('a time that a transform makes is the same on every read', async () => {
  let now = 0
  const schema = z.object({}).transform(() => ({ at: new Date(++now) }))
  const log = withSchemas(stored, { A: { schema, output: z.object({ at: z.date() }) } })
  await log.append('a', { type: 'A', data: {} })
  for (const _ of [1, 2]) expect((await log.seek('a', 'start'))!.data).toEqual({ at: new Date(1) })
})

test('the log stores no secret that a transform drops or masks', async () => {
  const A = z
    .object({ card: z.string().regex(/^\d+$/), password: z.string().transform(() => '***') })
    .transform(({ password }) => ({ password }))
  const data = { card: '4111111111111111', password: 'secret' }
  const output = z.object({ password: z.string() })
  await withSchemas(stored, { A: { schema: A, output } }).append('a', { type: 'A', data })
  expect((await last()).text()).toBe('{"password":"***"}')
  expect(JSON.stringify((await last()).metadata)).not.toMatch(/4111111111111111|secret/)
})

test('readers get every output that is made of the supported values', async () => {
  const values = fc.anything({
    withBigInt: true,
    withDate: true,
    withMap: true,
    withSet: true,
    key: fc.constantFrom('a', 'b', '0', 'each', '__proto__', 'toJSON', 'length'),
  })
  await fc.assert(
    fc.property(values, async (value) => {
      expect(await throughLog([value, null, value])).toEqual([value, null, value])
      expect(await throughLog(value)).toEqual(value)
    }),
  )
})

test('the payload is JSON that other programs can read', async () => {
  const value = {
    at: new Date(0),
    n: 5n,
    set: new Set([1]),
    bytes: Uint8Array.of(255),
    no: undefined,
  }
  expect(await throughLog(value)).toStrictEqual(value)
  expect((await last()).text()).toBe(
    '{"at":"1970-01-01T00:00:00.000Z","n":"5","set":[1],"bytes":"/w=="}',
  )
})

test('the stored mark keeps its form', async () => {
  await withSchemas(stored, { Paid }).append('a', paid)
  expect((await last()).metadata).toMatchInlineSnapshot(`
    {
      "schemaVersion": "1 (output)",
      "schemafields": "0:=,29443628",
      "schemaoutput": "1:168b0fd3:{"at":"Date"}",
    }
  `)
})

test('the note has the form that release 0.14 reads', async () => {
  const note = z.string().optional()
  const A = z.object({ n: z.number(), note }).transform((data) => ({ ...data, twice: data.n * 2 }))
  await withSchemas(stored, { A }).append('a', { type: 'A', data: { n: 1 } })
  expect((await last()).metadata!['schemafields']).toBe(`0:${checksumOf('absent', 'data.note')},+`)
})

test('a large Map of dates needs only a short mark', async () => {
  const value = new Map(Array.from({ length: 5000 }, (_, n) => [`item${n}`, new Date(n)]))
  expect(await throughLog(value)).toEqual(value)
  expect((await last()).attributes!.metadataJson!.length).toBeLessThan(200)
})

const circle: unknown[] = []
circle.push(circle)

test.each<[string, unknown]>([
  ['data.a is a function', { a: () => 1 }],
  ['data.a is a symbol', { a: Symbol('a') }],
  ['data has a symbol as a key', { [Symbol('a')]: 1 }],
  ['data.0 is an instance of URL', [new URL('file:///a')]],
  ['data is an instance of the class Stock', new (class Stock extends Map {})()],
  ['data.0 contains itself', circle],
  ['more than 49152 bytes', Array.from({ length: 9000 }, (_, n) => (n % 2 === 0 ? 1 : 1n))],
])('an append is refused with "%s"', async (message, value) => {
  await expect(throughLog(value)).rejects.toThrow(ArgumentError)
  await expect(throughLog(value)).rejects.toThrow(message)
  expect(await stored.topics()).toEqual([])
})

test('readers with either value of exact get events of both kinds', async () => {
  const logs = [withSchemas(stored, { Paid }, inexact), withSchemas(stored, { Paid })]
  for (const log of logs) await log.append('a', paid)
  for (const log of logs) {
    expect((await log.read('a').toArray()).map(({ data }) => data)).toEqual([output, output])
  }
})

test('a reader that knows no mark gets a version only if the schema keeps its output', async () => {
  const A = z.object({ n: z.number().default(1) })
  const log = withSchemas(stored, { Paid, A })
  await log.append('a', [paid, { type: 'A', data: {} }])
  const events = await stored.read('a').toArray()
  expect(events.map(({ metadata }) => metadata!['schemaVersion'])).toEqual([
    '1 (output)',
    undefined,
  ])
})

test('an append with exact: false removes a copied mark', async () => {
  await withSchemas(stored, { Paid }).append('a', paid)
  const metadata = { ...(await last()).metadata, schemafields: '0:' }
  const log = withSchemas(stored, { Sent: z.number() }, inexact)
  await log.append('b', { type: 'Sent', data: 1, metadata })
  expect((await last('b')).metadata).toEqual({})
  expect((await log.seek('b', 'start'))!.data).toBe(1)
})

test('a mark that was copied to other data does not stop the check', async () => {
  const log = withSchemas(stored, { A: z.number() })
  await log.append('a', { type: 'A', data: 1 })
  await stored.append('b', { type: 'A', data: 'one', metadata: (await last()).metadata })
  const event = await log.seek('b', 'start')
  expect(() => event!.data).toThrow(SchemaError)
})

test.each(['{', '"Function"', '{"__proto__":{"a":"undefined"}}', '{"list":{"999999999":"-0"}}'])(
  'a mark with the kinds %s gives a SchemaError',
  async (kinds) => {
    const payload = '{"list":[]}'
    const metadata = { schemaoutput: markText('Paid', payload, { version: 1, kinds }) }
    await stored.append('a', { type: 'Paid', payload, metadata })
    await expect(lastPaid()).rejects.toThrow(SchemaError)
  },
)

test('an upcast gets the stored output, and no transform runs again', async () => {
  await withSchemas(stored, { Paid }, inexact).append('a', paid)
  await withSchemas(stored, { Paid }).append('a', paid)
  const schema = Paid.schema.extend({ currency: z.string() })
  const described = Paid.output.extend({ currency: z.string() })
  const upcasts = [(data: object) => ({ ...data, currency: 'EUR' })]
  const log = withSchemas(stored, { Paid: { schema, upcasts, output: described } })
  await log.append('a', { type: 'Paid', data: { ...paid.data, currency: 'EUR' } })
  const present = { ...output, currency: 'EUR' }
  expect((await log.read('a').toArray()).map(({ data }) => data)).toEqual([
    present,
    present,
    present,
  ])
  await expect(lastPaid()).rejects.toThrow('version 2 (number) is unknown')
})

test('a scheduled event has its output before and after its time', async () => {
  const log = withSchemas(stored, { Paid })
  await log.schedule('a', paid, { key: 'k', delayMs: 1000 })
  expect((await log.scheduled('a'))[0]!.data).toEqual(output)
  clock.advance(1000)
  const [event] = await log.read('a', { follow: true, limit: 1 }).toArray()
  expect(event!.data).toEqual(output)
})

test('a dead letter and its replay have the output', async () => {
  const log = withSchemas(stored, { Paid })
  await log.append('a', paid)
  const options = { maxAttempts: 1, deadLetter: 'dead' }
  for await (const delivery of log.consumer('a', 'billing', options)) {
    await delivery.nack()
    break
  }
  await log.read('dead', { follow: true, limit: 1 }).toArray()
  expect(await lastPaid('dead')).toEqual(output)
  await log.replayDeadLetters('dead')
  for await (const delivery of log.consumer('a', 'billing', options)) {
    expect(delivery.event.data).toEqual(output)
    break
  }
})

test('a decision gets the output of its earlier events', async () => {
  const log = withSchemas(stored, { Paid })
  const sums: number[] = []
  for (const _ of [1, 2]) {
    await decide(
      log,
      'a',
      { initial: () => 0, evolve: (sum, { data }) => sum + data.price },
      (sum) => (sums.push(sum), paid),
    )
  }
  expect(sums).toEqual([0, 200])
})

test('a redacted event has no output', async () => {
  await withSchemas(stored, { Paid }).append('a', paid)
  await stored.redact('a', { match: { types: ['Paid'] }, reason: 'asked', keepTags: [] })
  expect(await lastPaid()).toBeUndefined()
})

test('an event keeps its output on the way through a CloudEvent', async () => {
  await withSchemas(stored, { Paid }).append('a', paid)
  const event = await last()
  await stored.append('b', newEventOf(cloudEventOf(event).attributes, event.payload))
  expect(await lastPaid('b')).toEqual(output)
})

test('an event with the copied metadata of an output is readable if the schema keeps its data', async () => {
  const Shipped = z.object({ by: z.string(), at: z.coerce.date() })
  const log = withSchemas(stored, { Paid, Shipped })
  await log.append('a', paid)
  const data = { by: 'coach', at: new Date(5) }
  await stored.append('b', { type: 'Shipped', data, metadata: (await last()).metadata })
  expect((await log.seek('b', 'start'))!.data).toEqual(data)
})

test('an output that was edited or got another type is not transformed again', async () => {
  const log = withSchemas(stored, { Paid, Repaid: Paid })
  await log.append('a', paid)
  const { payload, metadata } = await last()
  await stored.append('b', [
    { type: 'Repaid', payload, metadata },
    { type: 'Paid', data: { ...output, at: new Date(6) }, metadata },
  ])
  const events = await log.read('b').toArray()
  for (const at of [0, 1]) expect(() => events[at]!.data).toThrow('would change its data')
})

test.each([NaN, -Infinity, new Date(NaN)])(
  'an append refuses %s, which JSON turns into null',
  async (at) => {
    const log = withSchemas(stored, { Paid })
    const append = log.append('a', { type: 'Paid', data: { price: 2, at } })
    await expect(append).rejects.toThrow(`got ${String(at)} for 'at'`)
    expect(await stored.read('a').toArray()).toEqual([])
  },
)

test.each([
  [[1, undefined]],
  [new Map([[1, 2]])],
  [new URLSearchParams('a=1')],
  [Promise.resolve(1)],
  [{ toJSON: () => null }],
])('an append refuses %o, which JSON does not keep', async (value) => {
  const log = withSchemas(stored, { A: z.unknown() })
  await expect(log.append('a', { type: 'A', data: { value } })).rejects.toThrow('that JSON keeps')
})

test('an append takes null and empty objects', async () => {
  const log = withSchemas(stored, { A: z.unknown() })
  await log.append('a', { type: 'A', data: [null, [], { a: undefined }, Object.create(null)] })
  expect((await last()).json()).toEqual([null, [], {}, {}])
})

test.each([
  '1',
  function (this: object) {
    return { ...this }
  },
])("metadata with 'toJSON' gets the mark too (%#)", async (toJSON) => {
  await withSchemas(stored, { Paid }).append('a', { ...paid, metadata: { toJSON } })
  expect(await lastPaid()).toEqual(output)
})

test.each([{}, { idempotencyKey: 'key' }])(
  'no call with %o stores a stripped field',
  async (options) => {
    const log = withSchemas(stored, { A: z.object({}) })
    const event = { type: 'A', data: { password: 'secret' } as {} } as const
    const schedule = [{ event, key: 'later', delayMs: 1 }]
    await log.append('a', event, { ...options, schedule })
    await log.appendAll([{ topic: 'b', payloads: event, schedule }], options)
    const all = [...(await stored.read('*').toArray()), ...(await stored.scheduled('*'))]
    expect(all.map((one) => one.text())).toEqual(['{}', '{}', '{}', '{}'])
  },
)

test('an event keeps its version on the way through the headers of a CloudEvent', async () => {
  const log = withSchemas(stored, {
    A: { schema: z.number(), upcasts: [(euros: number) => euros * 100] },
  })
  await log.append('a', { type: 'A', data: 1200 })
  const event = await last()
  const headers = new Map(
    Array.from(cloudEventOf(event).attributes, ([name, value]) => [name, `${value}`]),
  )
  await stored.append('b', newEventOf(headers, event.payload))
  expect((await log.seek('b', 1))!.data).toBe(1200)
  headers.set('datacontenttype', 'application/cloudevents+json')
  expect(newEventOf(headers, event.payload).metadata).not.toHaveProperty('schemaVersion')
})
