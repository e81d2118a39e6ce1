/** A server around a log with schemas, through each client and each call that writes. */
import { EventLog, type EventLogApi, type NewEvent } from '@goethe/core'
import { openPostgresLog } from '@goethe/postgres'
import { MemoryLevel } from 'memory-level'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { withTracing } from '../../extensions/src/opentelemetry/with-tracing.js'
import { markText } from '../../extensions/src/schemas/output-mark.js'
import { withSchemas } from '../../extensions/src/schemas/with-schemas.js'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { useDatabase } from '../../postgres/tests-support/test-database.js'
import type { ServableLog } from '../../server/src/given-log.js'
import { type LogServer, serve } from '../../server/src/serve.js'
import { type Mounted, mount } from '../../server/tests-support/mounted.js'
import type { Run } from '../../workflows/src/index.js'
import { workflows } from '../../workflows/src/workflows.js'
import { connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

const schemaOf = (validate: (data: any) => any) =>
  ({ '~standard': { version: 1, vendor: 'own', validate, types: undefined } }) as const
const issue = { message: 'needs a seat', path: ['seats', 0] }
const schemas = {
  Booked: {
    schema: schemaOf((data) =>
      data.seats
        ? { value: { code: crypto.randomUUID(), ...data } }
        : { issues: Array(data.faults ?? 1).fill({ input: data, ...issue }) },
    ),
    tags: ({ seats }: any) => seats.map((seat: string) => `seat:${seat}`),
  },
  Paid: {
    schema: schemaOf(({ amount }) => ({ value: { amount: amount * 100 } })),
    output: schemaOf((value) => ({ value })),
  },
}
const booked = { type: 'Booked', data: { seats: ['12A'] } }
const wrong = { type: 'Booked', data: {} }
const later = { key: 'k', delayMs: 3_600_000 }

const writes: Record<
  string,
  (log: EventLogApi, topic: string, event: NewEvent) => Promise<unknown>
> = {
  append: (log, topic, event) => log.append(topic, event),
  'append with keepRecords': (log, topic, event) =>
    log.append(topic, [event], { keepRecords: true }),
  async 'a repeated append with a key'(log, topic, event) {
    for (const _ of [1, 2]) await log.append(topic, event, { idempotencyKey: topic })
  },
  appendAll: (log, topic, event) =>
    log.appendAll([
      { topic: 'other', payloads: 'a' },
      { topic, payloads: event },
    ]),
  schedule: (log, topic, event) => log.schedule(topic, event, later),
  'schedule in an append': (log, topic, event) =>
    log.append('other', 'a', { schedule: [{ topic, event, ...later }] }),
}

function checksOn(open: () => Promise<ServableLog>): void {
  let plain: ServableLog
  let server: LogServer
  let app: Mounted
  const clients = {} as Record<'gRPC' | 'HTTP', EventLogApi>

  beforeAll(async () => {
    plain = await open()
    const log = withTracing(withSchemas(plain as EventLog, schemas))
    server = await serve(log, { http: { port: 0 }, grpc: { port: 0 } })
    app = await mount(withSchemas(withTracing(plain), schemas))
    clients.gRPC = connect(`goethe://127.0.0.1:${server.addresses.grpc.port}`)
    clients.HTTP = connectWeb(app.url) as unknown as EventLogApi
  })
  afterAll(async () => {
    for (const part of [clients.gRPC, clients.HTTP, app, server, plain])
      await part[Symbol.asyncDispose]()
  })
  const tagsIn = async (topic: string) =>
    [...(await plain.read(topic).toArray()), ...(await plain.scheduled(topic))].map(
      ({ tags }) => tags,
    )

  describe.each(['gRPC', 'HTTP'] as const)('over %s', (way) => {
    test.each(Object.entries(writes))('%s is checked and tagged', async (_name, write) => {
      const topic = crypto.randomUUID()
      const error: any = await write(clients[way], topic, wrong).catch((thrown) => thrown)
      expect([error.name, error.issues]).toEqual(['ArgumentError', [issue]])
      await write(clients[way], topic, booked)
      expect(await tagsIn(topic)).toEqual([['seat:12A']])
    })

    test('a wrong event fails alone, and events without a schema pass', async () => {
      const events = [booked, 'text', wrong, { type: 'Other' }, booked]
      const results = await Promise.allSettled(events.map((one) => clients[way].append(way, one)))
      expect(results.map(({ status }) => status === 'rejected')).toEqual(
        events.map((one) => one === wrong),
      )
      expect(await tagsIn(way)).toEqual([['seat:12A'], [], [], ['seat:12A']])
    })

    test.each([
      ['must have version 1', { metadata: { schemaVersion: 2 }, ...booked }],
      ['threw for this data', { type: 'Booked', data: { seats: 7 } }],
      ['is not JSON', { type: 'Booked', payload: '{' }],
      ['9995 more', { type: 'Booked', data: { faults: 10_000 } }],
    ])('a refusal says "%s"', async (text, event) => {
      const error = await clients[way].append('refused', event).catch((thrown) => thrown)
      expect(String(error)).toMatch(new RegExp(`^ArgumentError: .*${text}`))
      expect(error.issues?.length ?? 0).toBeLessThan(100)
    })

    test("a client's own schemas transform nothing twice", async () => {
      const paid = { type: 'Paid', data: { amount: 1 } } as const
      const exact = withSchemas(clients[way], schemas)
      await expect(exact.append('paid', paid)).rejects.toThrow('transform again')
      const payload = '{"amount":500}'
      const relay = (version: number) => {
        const metadata = { schemaoutput: markText('Paid', payload, { version, kinds: '' }) }
        return clients[way].append('paid', { type: 'Paid', payload, metadata })
      }
      await expect(relay(1)).rejects.toThrow('may transform this data a second time')
      await expect(relay(2)).rejects.toThrow('names version 2')
      await exact.append('paid', { ...booked, type: 'Booked' })
      await withSchemas(clients[way], schemas, { exact: false }).append('paid', paid)
      expect((await exact.seek('paid', 'end'))?.data).toEqual({ amount: 100 })
    })

    test('a read gives the stored form', async () => {
      await plain.append('old', wrong)
      expect((await clients[way].seek('old', 'end'))?.data).toEqual({})
    })
  })

  test.each([
    ['?type=Booked', {}],
    ['', { 'ce-specversion': '1.0', 'ce-id': '1', 'ce-source': '/a', 'ce-type': 'Booked' }],
  ])('a plain body with "%s" and %j is checked and tagged', async (query, headers) => {
    const topic = crypto.randomUUID()
    const send = ({ data }: NewEvent) =>
      app.ask(`/v1/topics/${topic}/events${query}`, {
        method: 'POST',
        headers,
        body: JSON.stringify(data),
      })
    expect(await (await send(wrong)).json()).toMatchObject({
      status: 400,
      details: { issues: [issue] },
    })
    await send(booked)
    expect(await tagsIn(topic)).toEqual([['seat:12A']])
  })

  test.each(['cloudevents', 'cloudevents-batch'])('%s+json needs onlyData', async (mode) => {
    const event = { specversion: '1.0', id: '1', source: '/a', ...booked }
    const send = (query: string) =>
      app.ask(`/v1/topics/${mode}/events${query}`, {
        method: 'POST',
        headers: { 'content-type': `application/${mode}+json` },
        body: JSON.stringify(mode === 'cloudevents' ? event : [event]),
      })
    expect(await (await send('')).text()).toContain('onlyData=true')
    await send('?onlyData=true')
    expect(await tagsIn(mode)).toEqual([['seat:12A']])
  })

  test('an import is refused', async () => {
    await expect(clients.gRPC.importFrom(new Blob(['a']).stream())).rejects.toThrow(
      'cannot check an import',
    )
  })

  test("the application's own append has the same issues", async () => {
    const error = await withSchemas(plain, schemas)
      .append('own', { ...wrong, type: 'Booked' })
      .catch((thrown) => thrown)
    expect(error.issues).toEqual([issue])
  })
}

test('a server around strict schemas takes only their types, and journals', async () => {
  await using plain = await EventLog.open(new MemoryLevel())
  const log = withSchemas(plain, schemas, { strict: true })
  await using server = await serve(log, { http: { port: 0 }, grpc: { port: 0 } })
  await using app = await mount(log)
  await using grpc = connect(`goethe://127.0.0.1:${server.addresses.grpc.port}`)
  await using web = connectWeb(app.url)
  const refusal = 'one of the types with a schema, Booked, Paid; got'
  for (const client of [grpc, web as unknown as EventLogApi]) {
    for (const event of [
      { ...booked, type: 'Boked' },
      { data: 1 },
      { type: 'Created' },
      { type: 'Completed', tags: ['run:42'] },
    ]) {
      for (const write of [
        () => client.append('a', event),
        () => client.appendAll([{ topic: 'a', payloads: [booked, event] }]),
        () => client.schedule('a', event, later),
        () => client.append('a', booked, { schedule: [{ event, ...later }] }),
      ])
        await expect(write()).rejects.toThrow(refusal)
    }
  }
  const cloudEvent = { specversion: '1.0', id: '1', source: '/a', ...booked, type: 'Boked' }
  for (const [headers, body] of [
    [{ 'ce-specversion': '1.0', 'ce-id': '1', 'ce-source': '/a', 'ce-type': 'Boked' }, booked.data],
    [{ 'content-type': 'application/cloudevents+json' }, cloudEvent],
    [{ 'content-type': 'application/cloudevents-batch+json' }, [cloudEvent]],
  ] as const) {
    const request = { method: 'POST', headers, body: JSON.stringify(body) }
    expect(await (await app.ask('/v1/topics/a/events', request)).text()).toContain(refusal)
  }
  expect([await plain.topics(), await plain.scheduled('*')]).toEqual([[], []])

  await grpc.append('a', booked)
  const flows = workflows(grpc, { greet: (run: Run) => run.step('greet', () => 'hello') })
  await using _worker = await flows.work()
  await flows.start('greet', 'one')
  expect(await flows.result('one')).toBe('hello')
  await expect(grpc.append('workflows', { type: 'Boked' })).rejects.toThrow(refusal)
})

test("a server around strict schemas takes another journal only if 'journals' lists it", async () => {
  await using plain = await EventLog.open(new MemoryLevel())
  await using app = await mount(withSchemas(plain, schemas, { strict: true, journals: ['own'] }))
  await using web = connectWeb(app.url)
  await web.append('own', { type: 'Created' })
  await expect(web.append('other', { type: 'Created' })).rejects.toThrow("option 'journals'")
  expect(() => withSchemas(plain, schemas, { journals: 'own' as never })).toThrow('list of topics')
})

test('a server around strict schemas keeps the messages of streams out of typed topics', async () => {
  await using plain = await EventLog.open(new MemoryLevel())
  await using app = await mount(withSchemas(plain, schemas, { strict: true }))
  await plain.append('a', booked)
  const headers = { 'content-type': 'application/json' }
  const send = async (method: string, topic: string): Promise<number> =>
    (await app.ask(`/v1/stream/${topic}`, { method, headers, body: '{}' })).status
  expect([await send('POST', 'a'), await send('PUT', 'b'), await send('POST', 'b')]).toEqual([
    400, 201, 204,
  ])
  expect(await plain.read('a').toArray()).toHaveLength(1)
})

describe('a log in memory', () => {
  checksOn(() => EventLog.open(new MemoryLevel()))
})

describe.skipIf(!hasPostgres)('a log in PostgreSQL', () => {
  const database = useDatabase()
  checksOn(() => openPostgresLog(database.pool, { schema: 'served_schemas' }))
})
