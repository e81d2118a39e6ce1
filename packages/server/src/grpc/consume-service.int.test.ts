import { Client, credentials, status } from '@grpc/grpc-js'
import {
  type ConsumeCommand,
  type ConsumeReport,
  create,
  eventLogMethods,
  messages,
} from '@goethe/protocol'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { beforeEach, describe, expect, test } from 'vitest'
import { Conversation } from '../../tests-support/conversation.js'
import { type GrpcTestServer, startGrpcTestServer } from '../../tests-support/grpc-test-server.js'
import { openWay } from '../../tests-support/network-way.js'
import { methodDefinition } from './method-definition.js'

const consumeMethod = methodDefinition(eventLogMethods.consume)

/** A program that speaks the protocol without the client library. */
class Program extends Conversation<ConsumeCommand, ConsumeReport> {
  constructor(client: Client) {
    const { path, requestSerialize, responseDeserialize } = consumeMethod
    super(client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize))
  }

  /** Opens or resumes an instance, and returns the server's first report. */
  open(
    {
      received = 0,
      ...given
    }: { instance?: string; received?: number; tellsBegun?: boolean; tellsEnd?: boolean },
    credit: number,
  ): Promise<ConsumeReport> {
    const opening = { topic: 'plays', consumer: 'reader', ...given, received: BigInt(received) }
    this.command({ open: create(messages.ConsumeOpenSchema, opening), credit })
    return this.next()
  }

  command(command: Partial<ConsumeCommand>): void {
    this.send({ credit: 0, acks: [], nacks: [], extends: [], releases: [], ...command })
  }
}

const numbersOf = ({ deliveries }: ConsumeReport): number[] =>
  deliveries.map(({ number }) => number)

describe('an instance of a consumer', () => {
  let clock: ManualClock
  let server: GrpcTestServer
  let client: Client

  beforeEach(async () => {
    clock = manualClock()
    server = await startGrpcTestServer({ clock }, { clock })
    client = new Client(server.address, credentials.createInsecure())
    return async () => {
      client.close()
      await server[Symbol.asyncDispose]()
    }
  })

  const append = async (...texts: string[]): Promise<void> => {
    await server.log.append(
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

  test('shares new events with another instance that waits too', async () => {
    const programs = [new Program(client), new Program(client)]
    for (const program of programs) await program.open({}, 100)
    await append(...Array.from({ length: 100 }, (_, index) => String(index)))
    const counts = [0, 0]
    const take = async (program: Program, index: number): Promise<void> => {
      while (counts[0]! + counts[1]! < 100) counts[index]! += numbersOf(await program.next()).length
    }
    // One of the two may still wait when there are no more events.
    await Promise.race(programs.map(take))
    expect(Math.min(...counts)).toBeGreaterThan(25)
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
    expect(numbersOf(opened)).toEqual([2])
    second.command({ acks: [1, 2] })
    expect((await second.next()).settlements).toEqual([{ numbers: [1, 2], error: undefined }])
  })

  test('continues after its connection was cut', async () => {
    await append('Faust')
    await using way = await openWay(server.address)
    const far = new Client(way.address, credentials.createInsecure())
    const first = new Program(far)
    const { instance } = await first.open({}, 1)
    expect(numbersOf(await first.next())).toEqual([1])
    way.cut()
    await expect(first.next()).rejects.toMatchObject({ code: status.UNAVAILABLE })
    far.close()
    const second = new Program(client)
    expect(await second.open({ instance }, 0)).toMatchObject({
      instance,
      deliveries: [{ number: 1, attempt: 1 }],
    })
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
    await second.open({ tellsBegun: true }, 3)
    const again: ConsumeReport['deliveries'] = []
    while (again.length < 3) again.push(...(await second.next()).deliveries)
    expect(again.map(({ sequence, attempt }) => [sequence, attempt])).toEqual([
      [1, 2],
      [2, 1],
      [3, 1],
    ])
  })

  test('loses a delivery that its program does not receive in 20 seconds, without an attempt', async () => {
    await append('Faust', 'Egmont')
    const program = new Program(client)
    await program.open({ tellsBegun: true }, 3)
    expect(numbersOf(await program.next())).toEqual([1, 2])
    // The answer to the first ack shows that the server knows that the program received event 1.
    program.command({ begun: 1, acks: [1] })
    expect((await program.next()).settlements).toMatchObject([{ numbers: [1] }])
    clock.advance(20_000)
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
    const reports = [await program.next()]
    while (reports.flatMap(numbersOf).length === 0) reports.push(await program.next())
    expect(reports.flatMap(({ deliveries }) => deliveries)).toMatchObject([{ attempt: 2 }])
  })

  test('continues on a new connection when the old one ends later', async () => {
    const first = new Program(client)
    const { instance } = await first.open({}, 1)
    const second = new Program(client)
    await second.open({ instance }, 5)
    await expect(first.next()).rejects.toMatchObject({ code: status.UNAVAILABLE })
    await append('Faust')
    expect(numbersOf(await second.next())).toEqual([1])
  })

  test('that returns without granting credit does not keep the server busy', async () => {
    const first = new Program(client)
    const { instance } = await first.open({}, 1)
    first.break()
    const second = new Program(client)
    await second.open({ instance }, 0)
    // The credit of the first connection has already requested one delivery.
    await append('Faust', 'Egmont')
    expect(numbersOf(await second.next())).toEqual([1])
    second.command({ credit: 2 })
    expect(numbersOf(await second.next())).toEqual([2])
  })
})
