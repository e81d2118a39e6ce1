import { Client, credentials, status } from '@grpc/grpc-js'
import {
  type ConsumeCommand,
  type ConsumeReport,
  create,
  eventLogMethods,
  messages,
} from '@goethe/protocol'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { Conversation } from '../../tests-support/conversation.js'
import { type TestStore, onEachStore } from '../../tests-support/each-store.js'
import { startGrpcTestServer } from '../../tests-support/grpc-test-server.js'
import { openWay } from '../../tests-support/network-way.js'
import type { TestServer } from '../../tests-support/test-server.js'
import { methodDefinition } from './method-definition.js'

const consumeMethod = methodDefinition(eventLogMethods.consume)

type Opening = Partial<
  Pick<
    messages.ConsumeOpen,
    | 'instance'
    | 'tellsBegun'
    | 'tellsEnd'
    | 'deadLetter'
    | 'maxInFlight'
    | 'ackTimeoutMs'
    | 'retryDelayMs'
  >
> & { received?: number }

/** A program that speaks the protocol without the client library. It does not rely on the boundaries of messages. */
class Program extends Conversation<ConsumeCommand, ConsumeReport> {
  readonly #deliveries: ConsumeReport['deliveries'] = []
  readonly #settlements: ConsumeReport['settlements'] = []

  constructor(client: Client) {
    const { path, requestSerialize, responseDeserialize } = consumeMethod
    super(client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize))
  }

  /** Opens or resumes an instance, and returns the server's first report. */
  open(
    { received = 0, ...given }: Opening,
    credit: number,
    more: Partial<ConsumeCommand> = {},
  ): Promise<ConsumeReport> {
    const opening = { topic: 'plays', consumer: 'reader', ...given, received: BigInt(received) }
    this.command({ open: create(messages.ConsumeOpenSchema, opening), credit, ...more })
    return this.next()
  }

  override async next(): Promise<ConsumeReport> {
    const report = await super.next()
    this.#deliveries.push(...report.deliveries)
    this.#settlements.push(...report.settlements)
    return report
  }

  /** Waits for so many deliveries, and returns all that have come since the last call. */
  async deliveries(count: number): Promise<ConsumeReport['deliveries']> {
    while (this.#deliveries.length < count) await this.next()
    return this.#deliveries.splice(0)
  }

  async numbers(count: number): Promise<number[]> {
    return (await this.deliveries(count)).map(({ number }) => number)
  }

  /** Waits for so many settled numbers, and returns each with 'stored' or the code of its error. */
  async settled(count: number): Promise<[number, string][]> {
    while (this.#settlements.flatMap(({ numbers }) => numbers).length < count) await this.next()
    return this.#settlements
      .splice(0)
      .flatMap(({ numbers, error }) =>
        numbers.map((number): [number, string] => [number, error?.code ?? 'stored']),
      )
  }

  /** Resolves when the server has executed all earlier commands. */
  async ping(): Promise<void> {
    this.command({ ping: 1 })
    while ((await this.next()).pong === undefined);
  }

  command(command: Partial<ConsumeCommand>): void {
    this.send({ credit: 0, acks: [], nacks: [], extends: [], releases: [], ...command })
  }
}

const numbersOf = ({ deliveries }: ConsumeReport): number[] =>
  deliveries.map(({ number }) => number)

onEachStore((store) => {
  describe('an instance of a consumer', () => {
    declareTests(store)
  })
})

// On PostgreSQL, each worker leases as many events as its program waits for.
test('an instance on a directory shares new events with another one that waits too', async () => {
  await using server = await startGrpcTestServer()
  const client = new Client(server.address, credentials.createInsecure())
  onTestFinished(() => client.close())
  const programs = [new Program(client), new Program(client)]
  for (const program of programs) await program.open({}, 100)
  await server.log.append(
    'plays',
    Array.from({ length: 100 }, (_, index) => String(index)),
  )
  const counts = [0, 0]
  const take = async (program: Program, index: number): Promise<void> => {
    while (counts[0]! + counts[1]! < 100) counts[index]! += numbersOf(await program.next()).length
  }
  // One of the two may still wait when there are no more events.
  await Promise.race(programs.map(take))
  expect(Math.min(...counts)).toBeGreaterThan(25)
})

function declareTests(store: TestStore): void {
  let clock: ManualClock
  let server: TestServer
  let address: string
  let client: Client

  beforeEach(async () => {
    clock = manualClock()
    server = await store.startTestServer({ clock, postgresOptions: { clock } })
    address = `127.0.0.1:${server.server.addresses.grpc.port}`
    client = new Client(address, credentials.createInsecure())
    return async () => {
      client.close()
      await server[Symbol.asyncDispose]()
    }
  })

  const append = async (...texts: string[]): Promise<void> => {
    await server.server.log.append(
      'plays',
      texts.map((text) => Buffer.from(text)),
    )
  }

  test.each([true, false])(
    'outlives an end without a last message, if it has promised one: %s',
    async (tellsEnd) => {
      const program = new Program(client)
      const { instance } = await program.open({ tellsEnd }, 1)
      await program.end()
      const again = await new Program(client).open({ instance }, 1)
      expect(again.instance === instance).toBe(tellsEnd)
    },
  )

  test('warns if it begins before the time of its from', async () => {
    const program = new Program(client)
    const from = { at: { case: 'id', value: clock.now() + 3_600_000_000_000n } } as const
    program.command({
      open: create(messages.ConsumeOpenSchema, { topic: 'plays', consumer: 'reader', from }),
    })
    const warnings = (await program.next()).warnings ?? (await program.next()).warnings
    expect(warnings).toEqual([expect.stringContaining('GOETHE_FUTURE_POSITION')])
  })

  test('gets as many deliveries as it has granted', async () => {
    await append('Faust', 'Egmont', 'Tasso')
    const program = new Program(client)
    await program.open({}, 2)
    expect(numbersOf(await program.next())).toEqual([1, 2])
    program.command({ acks: [1, 2], credit: 1 })
    // The delivery and the settlements may arrive in one report or in two.
    const reports: ConsumeReport[] = []
    const settlementsIn = () => reports.flatMap(({ settlements }) => settlements)
    while (settlementsIn().length === 0 || reports.flatMap(numbersOf).length === 0) {
      reports.push(await program.next())
    }
    expect(reports.flatMap(numbersOf)).toEqual([3])
    expect(settlementsIn()).toEqual([{ numbers: [1, 2], error: undefined }])
  })

  test('is sent at most 256 deliveries in one report, even if it has granted more', async () => {
    await append(...Array.from({ length: 1000 }, (_, index) => String(index)))
    const program = new Program(client)
    await program.open({}, 600)
    const received: number[] = []
    let settled = 0
    while (settled < 600) {
      const report = await program.next()
      const numbers = numbersOf(report)
      expect(numbers.length).toBeLessThanOrEqual(256)
      received.push(...numbers)
      for (const { numbers: ofThese } of report.settlements) settled += ofThese.length
      if (numbers.length > 0) program.command({ acks: numbers })
    }
    expect(received).toEqual(Array.from({ length: 600 }, (_, index) => index + 1))
  })

  test('continues on another connection, with the deliveries that it has not received', async () => {
    await append('Faust', 'Egmont')
    const first = new Program(client)
    const { instance } = await first.open({}, 2)
    expect(numbersOf(await first.next())).toEqual([1, 2])
    first.break()
    const second = new Program(client)
    const opened = await second.open({ instance, received: 1 }, 5)
    expect(opened.instance).toBe(instance)
    expect(await second.deliveries(1)).toMatchObject([{ number: 2, sequence: 2, attempt: 1 }])
    second.command({ acks: [1, 2] })
    expect((await second.next()).settlements).toEqual([{ numbers: [1, 2], error: undefined }])
  })

  test.each([false, true])(
    'gets the deliveries of many lost messages again, for its credit (tells_begun: %s)',
    async (tellsBegun) => {
      await append(...Array.from({ length: 700 }, (_, index) => String(index)))
      const options = { tellsBegun, maxInFlight: 1000 }
      const first = new Program(client)
      const { instance } = await first.open(options, 600, { awaited: 600 })
      const sent = await first.deliveries(600)
      first.break()
      const second = new Program(client)
      await second.open({ ...options, instance, received: 10 }, 592, { awaited: 602 })
      const again = await second.deliveries(592)
      await second.ping()
      again.push(...(await second.deliveries(0)))
      expect(again.slice(0, 590)).toEqual(sent.slice(10))
      expect(again.slice(590)).toMatchObject([{ number: 601 }, { number: 602 }])
    },
  )

  test('gets the event that it waits for after a lost delivery has timed out', async () => {
    await append('Faust')
    const options = { tellsBegun: true, ackTimeoutMs: 1000n, retryDelayMs: 0n }
    const first = new Program(client)
    const { instance } = await first.open(options, 1, { awaited: 1 })
    await first.deliveries(1)
    const second = new Program(client)
    clock.advance(1000)
    expect(await first.settled(1)).toEqual([[1, 'GOETHE_DELIVERY_EXPIRED']])
    await second.open({ ...options, instance }, 1, { awaited: 1 })
    expect(await second.deliveries(1)).toMatchObject([{ number: 2, attempt: 2 }])
  })

  test('answers a repeated settlement like the first one', async () => {
    await append('Faust', 'Egmont')
    const first = new Program(client)
    const { instance } = await first.open({}, 2)
    await first.deliveries(2)
    first.command({ acks: [1], releases: [2] })
    expect(await first.settled(1)).toEqual([[1, 'stored']])
    const second = new Program(client)
    await second.open({ instance, received: 2 }, 0, { acks: [1, 2, 3] })
    expect(await second.settled(3)).toEqual([
      [1, 'stored'],
      [2, 'GOETHE_DELIVERY_EXPIRED'],
      [3, 'GOETHE_DELIVERY_EXPIRED'],
    ])
  })

  test('that is new refuses the settlements for the old one, before its own deliveries', async () => {
    await append('Faust')
    const program = new Program(client)
    const opened = await program.open({ instance: crypto.randomUUID(), received: 1 }, 1, {
      acks: [1],
    })
    expect(opened).toMatchObject({
      deliveries: [],
      settlements: [{ numbers: [1], error: { code: 'GOETHE_DELIVERY_EXPIRED' } }],
    })
    expect(await program.numbers(1)).toEqual([1])
  })

  test('is new for a stream with another topic of dead letters', async () => {
    const first = new Program(client)
    const { instance } = await first.open({}, 0)
    await first.ping()
    const opened = await new Program(client).open({ instance, deadLetter: 'failed' }, 0)
    expect(opened.instance).not.toBe(instance)
  })

  test('is new after the deletion of its cursor has ended its stream', async () => {
    await append('Faust')
    const first = new Program(client)
    const { instance } = await first.open({ tellsBegun: true }, 2)
    await first.deliveries(1)
    await server.server.log.cursor('plays', 'reader').delete()
    await expect(first.deliveries(1)).rejects.toThrow('deleted')
    const second = new Program(client)
    expect((await second.open({ instance, received: 1 }, 1)).instance).not.toBe(instance)
    expect(await second.deliveries(1)).toMatchObject([{ number: 1, sequence: 1, attempt: 1 }])
  })

  test('has no deliveries for the routes of HTTP workers', async () => {
    await append('Faust')
    const program = new Program(client)
    const { instance } = await program.open({}, 1)
    await program.deliveries(1)
    const tokens = [`${instance}.1`]
    const { json } = await server.send('POST', '/v1/deliveries/ack', { tokens })
    expect(json).toEqual({ count: 0, expired: tokens })
  })

  test('continues after its connection was cut', async () => {
    await append('Faust')
    await using way = await openWay(address)
    const far = new Client(way.address, credentials.createInsecure())
    const first = new Program(far)
    const { instance } = await first.open({}, 1)
    expect(numbersOf(await first.next())).toEqual([1])
    way.cut()
    await expect(first.next()).rejects.toMatchObject({ code: status.UNAVAILABLE })
    far.close()
    const second = new Program(client)
    expect(await second.open({ instance }, 0)).toMatchObject({ instance })
    expect(await second.deliveries(1)).toMatchObject([{ number: 1, attempt: 1 }])
  })

  test('that ends its stream ends, and others get its deliveries', async () => {
    await append('Faust')
    const first = new Program(client)
    const { instance } = await first.open({}, 1)
    expect(numbersOf(await first.next())).toEqual([1])
    await first.end()
    const second = new Program(client)
    const opened = await second.open({ instance }, 1)
    expect(opened.instance).not.toBe(instance)
    expect((await second.next()).deliveries).toMatchObject([{ number: 1, attempt: 2 }])
  })

  test('counts attempts only for deliveries that its program reports as received', async () => {
    await append('Faust', 'Egmont', 'Tasso')
    const first = new Program(client)
    expect(await first.open({ tellsBegun: true }, 3)).toMatchObject({ countsBegun: true })
    expect(numbersOf(await first.next())).toEqual([1, 2, 3])
    first.command({ begun: 1 })
    await first.end()
    const second = new Program(client)
    await second.open({ tellsBegun: true }, 3, { awaited: 1 })
    const again: ConsumeReport['deliveries'] = []
    while (again.length < 3) again.push(...(await second.next()).deliveries)
    expect(again.map(({ sequence, attempt }) => [sequence, attempt])).toEqual([
      [1, 2],
      [2, 1],
      [3, 1],
    ])
  })

  test('loses a delivery that its program does not receive in time, without an attempt', async () => {
    await append('Faust', 'Egmont')
    const program = new Program(client)
    await program.open({ tellsBegun: true }, 3)
    expect(numbersOf(await program.next())).toEqual([1, 2])
    // The answer to the first ack shows that the server knows that the program received event 1.
    program.command({ begun: 1, acks: [1] })
    expect((await program.next()).settlements).toMatchObject([{ numbers: [1] }])
    // PostgreSQL leases each event for at least the timeout of an ack.
    clock.advance(store.isPostgres ? 30_000 : 20_000)
    program.command({ awaited: 3 })
    const reports = [await program.next()]
    while (reports.flatMap(numbersOf).length === 0) reports.push(await program.next())
    expect(reports.flatMap(({ settlements }) => settlements)).toMatchObject([
      { numbers: [2], error: { code: 'GOETHE_DELIVERY_EXPIRED' } },
    ])
    expect(reports.flatMap(({ deliveries }) => deliveries)).toMatchObject([
      { number: 3, sequence: 2, attempt: 1 },
    ])
  })

  test('starts the timeout of an event when it is sent, if its program waits for it', async () => {
    await append('Faust')
    const program = new Program(client)
    program.command({
      open: create(messages.ConsumeOpenSchema, {
        topic: 'plays',
        consumer: 'reader',
        tellsBegun: true,
        ackTimeoutMs: 1000n,
      }),
      credit: 2,
      awaited: 1,
    })
    await program.next()
    expect(numbersOf(await program.next())).toEqual([1])
    clock.advance(1000)
    program.command({ awaited: 2 })
    const reports = [await program.next()]
    while (reports.flatMap(numbersOf).length === 0) reports.push(await program.next())
    expect(reports.flatMap(({ deliveries }) => deliveries)).toMatchObject([{ attempt: 2 }])
  })

  test('continues on a new connection when the old one ends later', async () => {
    const first = new Program(client)
    const { instance } = await first.open({}, 1)
    await first.ping()
    const second = new Program(client)
    await second.open({ instance }, 5)
    await second.ping()
    // A stream on PostgreSQL notices its successor only with its next statement.
    if (store.isPostgres) first.command({ ping: 1 })
    await expect(first.next()).rejects.toMatchObject({ code: status.UNAVAILABLE })
    await append('Faust')
    expect(numbersOf(await second.next())).toEqual([1])
  })

  test.each(['has ended with its stream', 'was withdrawn'])(
    'leaves events to others if its credit %s',
    async (how) => {
      let program = new Program(client)
      const { instance } = await program.open({}, 1)
      await program.ping()
      if (how === 'was withdrawn') program.command({ withdraw: true })
      else {
        program.break()
        program = new Program(client)
        await program.open({ instance }, 0)
      }
      await program.ping()
      await append('Faust', 'Egmont')
      const other = new Program(client)
      await other.open({}, 1)
      expect(await other.deliveries(1)).toMatchObject([{ sequence: 1, attempt: 1 }])
      program.command({ credit: 2 })
      expect(await program.deliveries(1)).toMatchObject([{ number: 1, sequence: 2 }])
    },
  )
}
