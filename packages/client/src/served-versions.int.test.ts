/** A server with schemas, and callers that know other versions or run workflows. */
import { EventLog, type NewEvent } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import type { EventSchemas } from '../../extensions/src/schemas/schema-log.js'
import { versions } from '../../extensions/src/schemas/versions.js'
import { withSchemas } from '../../extensions/src/schemas/with-schemas.js'
import { serve } from '../../server/src/serve.js'
import type { Run } from '../../workflows/src/run-api.js'
import { workflows } from '../../workflows/src/workflows.js'
import { type Client, connect } from './index.js'

/** Needs these fields, and strips all others. */
function fields(...names: string[]) {
  const validate = (data: any): any =>
    names.every((name) => data?.[name] !== undefined)
      ? { value: Object.fromEntries(names.map((name) => [name, data[name]])) }
      : { issues: [{ message: `needs ${names.join()}` }] }
  return { '~standard': { version: 1, vendor: 'own', validate } } as const
}

async function clientOf(log: EventLog) {
  const server = await serve(log, { http: { port: 0 }, grpc: { port: 0 } })
  const client = connect(`goethe://127.0.0.1:${server.addresses.grpc.port}`)
  onTestFinished(() => client.close().then(() => server[Symbol.asyncDispose]()))
  return client
}

async function start(schemas: EventSchemas, exact = true, requireVersion?: boolean) {
  const plain = await EventLog.open(new MemoryLevel())
  onTestFinished(() => plain.close())
  const options = { exact, requireVersion }
  const log = withSchemas(plain, schemas as never, options) as unknown as EventLog
  return { plain, log, client: await clientOf(log) }
}

const [inEuros, inCents] = [fields('amount'), fields('amount', 'unit')]
const upcast = ({ amount }: any) => ({ amount: amount * 100, unit: 'cent' })
const tags = ({ amount }: any) => [`cents:${amount}`]
const oldTags = (data: any) => tags(upcast(data))
const releases = {
  prepare: { ...versions(inEuros).prepare(inCents, upcast, { tags }), tags: oldTags },
  next: { ...versions(inEuros).next(inCents, upcast), tags },
  upcasts: { schema: inCents, upcasts: [upcast], tags },
}
const [euros, cents] = [{ amount: 12 }, { amount: 1200, unit: 'cent' }]
const paid = (data: object, schemaVersion?: unknown) =>
  ({ type: 'Paid', data, metadata: { schemaVersion } }) as const

/** Each call that takes an event. */
function writesOf(client: Client, event: NewEvent): (() => Promise<unknown>)[] {
  const later = { key: 'k', delayMs: 3_600_000 }
  return [
    () => client.append('paid', event),
    () => client.appendAll([{ topic: 'paid', payloads: event }]),
    () => client.schedule('paid', event, later),
    () => client.append('other', 'text', { schedule: [{ topic: 'paid', event, ...later }] }),
  ]
}

describe.each([true, false])('with exact: %s', (exact) => {
  test.each(Object.entries(releases))('a server with %s takes each version', async (name, Paid) => {
    const { log, client } = await start({ Paid }, exact)
    await client.append('paid', [paid(euros), paid(euros, 1), paid(cents, 2)])
    await withSchemas(client, { Paid: releases.prepare }, { exact }).append('paid', paid(euros))
    await withSchemas(client, { Paid: releases.next }, { exact }).append('paid', paid(cents))
    await expect(client.append('paid', paid(euros, 2))).rejects.toThrow('needs amount,unit')
    for (const version of [0, 1.5, 3, '2'])
      await expect(client.append('paid', paid(cents, version))).rejects.toThrow('version 1 to 2')
    const events = await log.read('paid').toArray()
    expect(events.map((one) => [one.data, one.tags])).toEqual(
      Array(5).fill([cents, ['cents:1200']]),
    )
    expect(events.map((one) => one.metadata?.['schemaVersion'] ?? 1)).toEqual(
      name === 'upcasts' ? [2, 2, 2, 2, 2] : [1, 1, 2, 1, 2],
    )
  })
})

describe.each([true, false])('an event that readers would refuse, with exact: %s', (exact) => {
  const issues = [{ message: 'must be positive', path: ['amount'] }]
  const validate = (value: any): any => (value.amount > 0 ? { value } : { issues })
  const output = { '~standard': { version: 1, vendor: 'own', validate, types: undefined } } as const
  const throwing = (data: any) => upcast(data.amount > 0 ? data : undefined)
  const same = (data: unknown) => data
  const first = versions(inEuros)
  const cases: Record<string, [EventSchemas[string], version: number, expected?: object]> = {
    'an earlier version': [{ ...first.next(inCents, upcast), output }, 1],
    'the version before a prepared one': [first.prepare(inCents, upcast, { output }), 1],
    'a still earlier one': [first.next(inEuros, same).prepare(inCents, upcast, { output }), 1],
    'an upcast that throws': [first.prepare(inCents, throwing), 1, { name: 'ArgumentError' }],
    // With `exact: false`, readers run no `output` for these.
    ...(exact && {
      'the only version': [{ schema: inEuros, output }, 1],
      'a prepared version': [first.prepare(inEuros, same, { output }), 2],
      'a version without a schema': [{ schema: inCents, upcasts: [upcast], output }, 1],
    }),
  }

  test.each(Object.keys(cases))('is not stored with %s', async (name) => {
    const [Paid, version, expected = { issues }] = cases[name]!
    const { log, client } = await start({ Paid }, exact)
    for (const write of writesOf(client, paid({ amount: -5 }, version)))
      await expect(write()).rejects.toMatchObject(expected)
    await client.append('paid', paid(euros, version))
    expect((await log.read('paid').toArray()).map(({ data }) => data)).toHaveLength(1)
    expect(await log.scheduled('paid')).toEqual([])
  })

  test('is not stored if an upcast leaves a required field without a value', async () => {
    const validate = (value: any): any => (value.amount >= 0 ? { value } : { issues })
    const number = { '~standard': { version: 1, vendor: 'own', validate } } as const
    const { client } = await start({ Paid: first.next(number, upcast) }, exact)
    await expect(client.append('paid', paid({ amount: 'x' }, 1))).rejects.toThrow('data.amount')
    await client.append('paid', paid(euros, 1))
  })

  const byYear = (_: unknown, { time }: { time: Date }) => ({
    amount: 2020 - time.getUTCFullYear(),
  })

  test.each<EventSchemas[string]>([
    first.prepare(inEuros, byYear, { output }),
    { ...first.next(inEuros, byYear), output },
    { schema: inEuros, upcasts: [byYear], output },
  ])("is none whose upcast uses the append's time, form %$", async (Paid) => {
    const { log, client } = await start({ Paid }, exact)
    await client.append('paid', paid(euros, 1), { time: '2018-05-03' })
    await client.appendAll([{ topic: 'paid', payloads: paid(euros, 1), time: '2019-05-03' }])
    expect((await log.read('paid').toArray()).map(({ data }) => data)).toEqual([
      { amount: 2 },
      { amount: 1 },
    ])
  })

  test('is none whose upcast uses the sequence, or that only causes a warning', async () => {
    using warn = vi.spyOn(console, 'warn')
    const Paid = first.prepare(inEuros, (_, { sequence }) => ({ amount: sequence }), { output })
    const shape = () => ({ type: 'object', properties: { amount: { type: 'number' } } })
    const positive = { '~standard': { ...output['~standard'], jsonSchema: { output: shape } } }
    const { log, client } = await start({ Paid, Owed: first.next(positive, same) }, exact)
    await client.append('paid', [paid(euros), { type: 'Owed', data: { amount: -5 } }])
    expect((await log.seek('paid', 1))?.data).toEqual({ amount: 1 })
    expect(warn).not.toHaveBeenCalled()
  })
})

describe('requireVersion', () => {
  test.each(Object.entries(releases))('with %s takes only named versions', async (_, Paid) => {
    const { log, client } = await start({ Paid }, true, true)
    for (const event of [paid(euros), paid(cents), paid(cents, null)]) {
      for (const write of writesOf(client, event))
        await expect(write()).rejects.toThrow('must name the version of its data, from 1 to 2')
    }
    await client.append('paid', [paid(euros, 1), paid(cents, 2)])
    await withSchemas(client, { Paid: inEuros }).append('paid', paid(euros))
    await withSchemas(client, { Paid: releases.next }).append('paid', paid(cents))
    expect((await log.read('paid').toArray()).map(({ data }) => data)).toEqual(Array(4).fill(cents))
  })

  test('spares own appends and types with one version, but no copied mark', async () => {
    const { log, client } = await start({ Paid: releases.prepare, Sent: inEuros }, true, true)
    await client.append('paid', [{ type: 'Sent', data: euros }, { type: 'Other' }])
    await log.append('paid', paid(euros))
    const { metadata } = (await log.seek('paid', 'end'))!
    await client.append('paid', { ...paid(euros), metadata })
    await expect(client.append('paid', { ...paid(cents), metadata })).rejects.toThrow('must name')
  })

  test('must be a boolean', async () => {
    await expect(start({}, true, 'no' as never)).rejects.toThrow("'requireVersion' must be true or")
  })
})

test('a caller that forgets the version learns how to name it', async () => {
  const { client } = await start({ Paid: releases.next })
  await expect(client.append('paid', paid(cents))).rejects.toThrow(
    /drop data.unit.*schemaVersion: 2/,
  )
  await expect(client.append('paid', paid({}))).rejects.toMatchObject({
    message: expect.stringContaining('schemaVersion: 2'),
    issues: [{ message: 'needs amount' }],
  })
  await client.append('paid', paid({ ...euros, unknownToBoth: 1 }))
})

test('an upcast without a schema converts a field of a caller, but replaces none', async () => {
  const { client, log } = await start({
    Paid: releases.upcasts,
    Sent: { schema: inCents, upcasts: [(data: any) => ({ ...data, unit: 'euro' })] },
    Scaled: { schema: inEuros, upcasts: [({ amount }: any) => ({ amount: amount * 100 })] },
  })
  for (const type of ['Paid', 'Sent'])
    await expect(client.append('paid', { type, data: cents })).rejects.toThrow(
      /drop data.unit.*schemaVersion: 2/,
    )
  await client.append('paid', { type: 'Sent', data: { amount: 12, unit: 'euro' } })
  await client.append('paid', { type: 'Scaled', data: euros })
  expect((await log.read('paid').toArray()).map(({ data }) => data)).toEqual([
    { amount: 12, unit: 'euro' },
    { amount: 1200 },
  ])
})

test('a prepared version needs its own tags if the type has any', async () => {
  const Untagged = versions(inEuros).prepare(inCents, upcast)
  const { client } = await start({ Untagged, Paid: { ...Untagged, tags: oldTags } })
  await expect(client.append('paid', paid(cents, 2))).rejects.toThrow('upcast, { tags })')
  await client.append('paid', { ...paid(cents, 2), type: 'Untagged' })
})

test('an upcast for the tags gets the topic of its event', async () => {
  const all = versions(inEuros).next(inCents, (_, { topic }) => ({ amount: topic, unit: 'cent' }))
  const { plain, client } = await start({ Paid: { ...all, tags } })
  const schedule = [{ topic: 'b', event: paid(euros), key: 'k', delayMs: 3_600_000 }]
  await client.append('a', [paid(euros)], { schedule })
  const events = [await plain.seek('a', 'end'), ...(await plain.scheduled('b'))]
  expect(events.map((one) => one?.tags)).toEqual([['cents:a'], ['cents:b']])
})

describe("a client's journal", () => {
  const greet = (run: Run) => run.step('greet', () => 'hello')
  /** Resolves to the result of a run, or to the first error that the program gets. */
  async function outcomeOn(client: Awaited<ReturnType<typeof clientOf>>): Promise<string> {
    const { promise: reported, resolve: onError } = Promise.withResolvers<unknown>()
    const flows = workflows(client, { greet }, { strict: true, topic: 'own', onError })
    try {
      await using _worker = await flows.work()
      await flows.start('greet', 'one')
      return String(await Promise.race([reported, flows.result('one')]))
    } catch (error) {
      return String(error)
    }
  }

  test.each([
    ['Created', ['order']],
    ['Started', ['order']],
    ['Started', []],
    ['Done', []],
    ['Completed', []],
  ])('fails with the remedy beside a schema of %s that needs %j', async (type, names) => {
    const { client } = await start({ [type]: fields(...names) })
    expect(await outcomeOn(client)).toContain(`rename your type '${type}'`)
  })

  test('works through a second server around the plain log', async () => {
    const { plain } = await start({ Started: fields() })
    expect(await outcomeOn(await clientOf(plain))).toBe('hello')
  })

  test("is no way around a schema, and leaves the application's own tags alone", async () => {
    const schema = fields('run')
    const { client } = await start({ Done: schema, Started: { schema, tags: () => ['run:7'] } })
    const send = (type: string, data: object) =>
      client.append('workflows', { type, data, tags: ['run:7'] })
    await expect(send('Done', {})).rejects.toThrow('needs run')
    await send('Done', { run: 7 })
    await send('Started', { run: 7, stripped: true })
  })
})
