import { EventLog, PermanentError, decide, fold } from '@goethe/core'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { beforeEach, describe, expect, expectTypeOf, test, vi } from 'vitest'
import { z } from 'zod'
import { NewerVersionError, SchemaError, versions, withSchemas } from './index.js'

const inEuros = z.object({ euros: z.number() })
const inCents = z.object({ cents: z.number() })
const toCents = ({ euros }: { euros: number }) => ({ cents: euros * 100 })

let clock: ManualClock
let log: EventLog
let warnings: string[]

beforeEach(async () => {
  clock = manualClock()
  vi.spyOn(Date, 'now').mockImplementation(() => Number(clock.now() / 1_000_000n))
  log = await EventLog.open(new MemoryLevel(), { clock })
  warnings = []
  return async () => {
    await log.close()
    vi.restoreAllMocks()
  }
})

const oldRelease = (exact = true) => withSchemas(log, { Paid: inEuros }, { exact })
const newRelease = (exact = true) =>
  withSchemas(log, { Paid: versions(inEuros).next(inCents, toCents) }, { exact })
const options = {
  maxAttempts: 1,
  deadLetter: 'failed',
  onWarning: (message: string) => void warnings.push(message),
}
const oldWorker = (more = {}) => oldRelease().consumer('bills', 'mailer', { ...options, ...more })
const payOld = (euros: number, tags: string[] = []) =>
  oldRelease().append('bills', { type: 'Paid', data: { euros }, tags })
const payNew = (cents: number, tags: string[] = []) =>
  newRelease().append('bills', { type: 'Paid', data: { cents }, tags })
const failed = async () => (await log.read('failed').toArray()).length

type OldHandler = Parameters<ReturnType<typeof oldWorker>['run']>[0]

async function runOld(handler: OldHandler, more = {}): Promise<unknown[]> {
  const errors: unknown[] = []
  const worker = oldWorker(more)
  const running = worker.run(handler, { onError: (error) => void errors.push(error) })
  await worker.idle()
  await worker.close()
  await running
  return errors
}

/** Returns the cents and the attempt of each delivery to a worker of the new release. */
async function runNew(more = {}): Promise<number[][]> {
  clock.advance(60_000)
  const got: number[][] = []
  const worker = newRelease().consumer('bills', 'mailer', { ...options, ...more })
  const running = worker.run(({ data }, { attempt }) => void got.push([data.cents, attempt]))
  await worker.idle()
  await worker.close()
  await running
  return got
}

describe('an old worker', () => {
  const handlers: Record<string, OldHandler> = {
    throws: (event) => event.data,
    rejects: async (event) => void (await Promise.resolve(), event.data),
    'throws another error': (event) => {
      try {
        return event.data
      } catch {
        throw new PermanentError('Bad data')
      }
    },
    'calls nack': async (event, { nack }) => {
      try {
        return event.data
      } catch {
        return nack()
      }
    },
  }

  test.each(Object.keys(handlers))('leaves a newer event if its handler %s', async (name) => {
    await payNew(900)
    await payNew(800)
    expect(await runOld(handlers[name]!)).toEqual([])
    expect(warnings).toEqual([expect.stringContaining("cannot read version 2 of 'Paid'")])
    expect(await runNew()).toEqual([
      [900, 1],
      [800, 1],
    ])
  })

  test.each([true, false])('keeps a newer event from its own loop; exact is %s', async (exact) => {
    await newRelease(exact).append('bills', { type: 'Paid', data: { cents: 900 } })
    await payOld(5)
    for await (const delivery of oldWorker()) {
      expect(delivery.event.data).toEqual({ euros: 5 })
      await delivery.ack()
      break
    }
    expect(warnings).toHaveLength(1)
    expect(await runNew()).toEqual([[900, 1]])
  })

  test('leaves an old event if its handler reads a newer one', async () => {
    await payOld(5)
    await newRelease().append('refunds', { type: 'Paid', data: { cents: 900 } })
    const total = () =>
      fold(oldRelease(), 'refunds', { initial: () => 0, evolve: (sum, e) => sum + e.data.euros })
    await runOld(() =>
      total().catch((cause: unknown) => Promise.reject(new Error('No total', { cause }))),
    )
    expect(await runNew()).toEqual([[500, 1]])
  })

  test('keeps the order of one value, and handles the other values', async () => {
    await payNew(900, ['user:a'])
    await payOld(1, ['user:a'])
    await payOld(2, ['user:b'])
    const euros: number[] = []
    await runOld(({ data }) => euros.push(data.euros), { orderBy: 'user' })
    expect(euros).toEqual([2])
    expect(await runNew({ orderBy: 'user' })).toEqual([
      [900, 1],
      [100, 1],
    ])
  })

  test('finishes or fails a newer event as usual if its handler needs no data', async () => {
    await payNew(900)
    await payNew(800)
    await runOld(({ sequence }) => {
      if (sequence === 2) throw new Error('The receiver is down')
    })
    expect([warnings, await runNew(), await failed()]).toEqual([[], [], 1])
  })

  test('reports the error of a newer event that its handler has acknowledged', async () => {
    await payNew(900)
    const errors = await runOld((event, { ack }) => ack().then(() => event.data))
    expect([errors, warnings]).toEqual([[expect.any(NewerVersionError)], []])
  })

  test.each([0, 1.5, '2'])('makes a dead letter of the faulty version %j', async (version) => {
    const metadata = { schemaVersion: version }
    await log.append('bills', { type: 'Paid', data: { euros: 1 }, metadata })
    expect(await runOld((event) => event.data)).toEqual([expect.any(SchemaError)])
    expect(await failed()).toBe(1)
  })

  test('tries an event that nobody knows once a minute, and keeps warning', async () => {
    await payNew(900)
    let calls = 0
    const worker = oldWorker()
    const running = worker.run((event) => void (calls++, event.data))
    const callsWithin = async (seconds: number): Promise<number> => {
      calls = 0
      for (let passed = 0; passed < seconds; passed++) {
        await worker.idle()
        clock.advance(1000)
      }
      return calls
    }
    expect(await callsWithin(4)).toBeGreaterThanOrEqual(4)
    await callsWithin(300)
    expect(await callsWithin(600)).toBe(10)
    expect([warnings.length, await failed()]).toEqual([2, 0])

    await log.redact('bills', {
      match: { types: ['Paid'] },
      reason: 'Nobody can read it',
      keepTags: [],
    })
    await callsWithin(61)
    expect((await log.describeConsumer('bills', 'mailer')).delayed).toEqual([])
    await worker.close()
    await running
  })
})

test('an old decision on a newer event rejects, and appends nothing', async () => {
  await payNew(900)
  const deciding = decide(
    oldRelease(),
    'bills',
    { initial: () => 0, evolve: (sum, { data }) => sum + data.euros },
    (euros) => ({ type: 'Paid', data: { euros } }),
  )
  await expect(deciding).rejects.toMatchObject({ name: 'SchemaError', newerVersion: 2 })
  expect(await log.read('bills').toArray()).toHaveLength(1)
})

describe('a prepared version', () => {
  const prepared = versions(inEuros).prepare(inCents, toCents)

  test.each([true, false])('is read, and not written; exact is %s', async (exact) => {
    const between = withSchemas(
      log,
      { Paid: { ...prepared, tags: ({ euros }) => [`euros:${euros}`] } },
      { exact },
    )
    await between.append('bills', { type: 'Paid', data: { euros: 5 } })
    await newRelease(exact).append('bills', { type: 'Paid', data: { cents: 900 } })
    const events = await between.read('bills').toArray()
    expect(events.map(({ data }) => data.cents)).toEqual([500, 900])
    const [first] = await oldRelease(exact).read('bills').toArray()
    expect([first?.data, first?.tags]).toEqual([{ euros: 5 }, ['euros:5']])
  })

  test('follows other versions', async () => {
    const Paid = versions(inEuros)
      .next(inCents, toCents)
      .prepare(z.object({ text: z.string() }), ({ cents }) => ({ text: `${cents} ct` }))
    const between = withSchemas(log, { Paid }, { exact: true })
    await payOld(5)
    await between.append('bills', { type: 'Paid', data: { cents: 900 } })
    const events = await between.read('bills').toArray()
    expect(events.map(({ data }) => data.text)).toEqual(['500 ct', '900 ct'])
    expect(events[1]?.metadata?.['schemaVersion']).toBe(2)
  })

  test('takes the schema of its output from `prepare`', async () => {
    const output = z.object({ cents: z.number().max(100) })
    const Paid = versions(inEuros).prepare(inCents, toCents, { output })
    await payOld(5)
    const [event] = await withSchemas(log, { Paid }).read('bills').toArray()
    expect(() => event?.data).toThrow('data.cents: Too big')
    expect(() => withSchemas(log, { Paid: { ...prepared, output: inEuros } })).toThrow(
      'prepare(schema, upcast, { output })',
    )
  })

  test('has the types of both versions', async () => {
    const between = withSchemas(log, { Paid: prepared })
    // @ts-expect-error An append takes the version before.
    const appending = between.append('bills', { type: 'Paid', data: { cents: 900 } })
    await expect(appending).rejects.toThrow('data.euros')
    await payOld(5)
    const [event] = await between.read('bills').toArray()
    expectTypeOf(event!.data).toEqualTypeOf<{ cents: number }>()
    expect(event?.data).toEqual({ cents: 500 })
    // @ts-expect-error `output` describes what readers get.
    versions(inEuros).prepare(inCents, toCents, { output: inEuros })
    // @ts-expect-error The upcast must return the new version.
    versions(inEuros).prepare(inCents, (data) => data)
    expectTypeOf(prepared).not.toHaveProperty('next')
  })
})
