import { type Client, type ClientDuplexStream, credentials, status } from '@grpc/grpc-js'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { authorized } from '../auth/authorized-log.js'
import type { Right } from '../identity.js'
import { ClusteredStores } from '../../tests-support/clustered-stores.js'
import { Conversation } from '../../tests-support/conversation.js'
import { onEachStore } from '../../tests-support/each-store.js'
import { type GrpcTestServer, startGrpcTestServer } from '../../tests-support/grpc-test-server.js'
import { loadProto } from '../../tests-support/proto-loader.js'

/** The definition from which the original's clients were generated. */
const original = `
  syntax = "proto3";
  package io.typusomega.goethe;

  service Goethe {
    rpc Produce(Event) returns (Event) {}
    rpc Consume(stream Cursor) returns (stream Cursor) {}
  }
  message Cursor {
    Topic topic = 1;
    string consumer = 2;
    Event current_event = 3;
  }
  message Event {
    string id = 1;
    Topic topic = 2;
    bytes payload = 3;
  }
  message Topic {
    string id = 1;
  }`

interface LegacyEvent {
  id?: string
  topic?: { id: string } | null
  payload?: Buffer
}

interface LegacyCursor {
  topic?: { id: string } | null
  consumer?: string
  current_event?: LegacyEvent | null
}

interface LegacyClient extends Client {
  Produce(event: LegacyEvent, callback: (error: Failure | null, event: LegacyEvent) => void): void
  Consume(): ClientDuplexStream<LegacyCursor, LegacyCursor>
}

type Failure = Error & { code: number; details: string }

const { Goethe } = (loadProto(original) as never as { io: { typusomega: { goethe: Services } } }).io
  .typusomega.goethe

interface Services {
  Goethe: new (address: string, secret: typeof insecure) => LegacyClient
}

const insecure = credentials.createInsecure()

/** Opens a stream and uses it like the original's clients: one cursor, one answer, and so on. */
function converse(client: LegacyClient): Conversation<LegacyCursor, LegacyCursor> {
  return new Conversation(client.Consume())
}

describe('a client of the original Goethe', () => {
  let server: GrpcTestServer
  let client: LegacyClient

  beforeEach(async () => {
    server = await startGrpcTestServer()
    client = new Goethe(server.address, insecure)
    return async () => {
      client.close()
      await server[Symbol.asyncDispose]()
    }
  })

  const produce = (event: LegacyEvent): Promise<LegacyEvent> =>
    new Promise((resolve, reject) => {
      client.Produce(event, (error, answer) => (error === null ? resolve(answer) : reject(error)))
    })
  const produceAll = async (...texts: string[]): Promise<string[]> => {
    const ids: string[] = []
    for (const text of texts) {
      const { id } = await produce({ topic: { id: 'plays' }, payload: Buffer.from(text) })
      ids.push(id ?? '')
    }
    return ids
  }
  const reader: LegacyCursor = { topic: { id: 'plays' }, consumer: 'reader' }
  const readerAt = (id: string): LegacyCursor => ({
    ...reader,
    current_event: { id, topic: { id: 'plays' } },
  })
  const textOf = (cursor: LegacyCursor): string => String(cursor.current_event?.payload)
  /** Reads to the end of the topic, as the original's `ConsumeBlocking` does. */
  const consumeAll = async (start: LegacyCursor): Promise<string[]> => {
    const conversation = converse(client)
    const texts: string[] = []
    let cursor = start
    try {
      for (;;) {
        cursor = await conversation.ask(cursor)
        texts.push(textOf(cursor))
      }
    } catch (error) {
      expect(error).toMatchObject({ code: status.RESOURCE_EXHAUSTED })
    }
    return texts
  }

  test('gets the event back with the id that the log gave it', async () => {
    const payload = Buffer.from('Faust')
    const event = await produce({ id: '7', topic: { id: 'plays' }, payload })
    const [stored] = await server.log.read('plays').toArray()
    expect(event).toEqual({ id: String(stored?.id), topic: { id: 'plays' }, payload })
    expect(stored?.text()).toBe('Faust')
  })

  test('consumes what was produced, in order', async () => {
    await produceAll('Faust', 'Egmont', 'Tasso')
    expect(await consumeAll(reader)).toEqual(['Faust', 'Egmont', 'Tasso'])
  })

  test('gets cursors with all that it needs to send them back', async () => {
    const [id] = await produceAll('Faust')
    const answer = await converse(client).ask(reader)
    expect(answer).toEqual({
      topic: { id: 'plays' },
      consumer: 'reader',
      current_event: { id, topic: { id: 'plays' }, payload: Buffer.from('Faust') },
    })
  })

  test('reads from its position if its event has an empty id', async () => {
    await produceAll('Faust')
    expect(await consumeAll(readerAt(''))).toEqual(['Faust'])
  })

  test('polls at the end of the topic, and gets events that were appended since', async () => {
    expect(await consumeAll(reader)).toEqual([])
    await produceAll('Faust')
    expect(await consumeAll(reader)).toEqual(['Faust'])
    expect(await consumeAll(reader)).toEqual([])
    await produceAll('Egmont', 'Tasso')
    expect(await consumeAll(reader)).toEqual(['Egmont', 'Tasso'])
  })

  test('writes nothing by polling', async () => {
    await consumeAll(reader)
    expect(await server.log.cursors()).toEqual([])
    await produceAll('Faust')
    await consumeAll(reader)
    const [before] = await server.log.cursors()
    await consumeAll(reader)
    expect(await server.log.cursors()).toEqual([before])
  })

  test('gets an event that is produced while it handles the previous one', async () => {
    await produceAll('Faust')
    const conversation = converse(client)
    const first = await conversation.ask(reader)
    await produceAll('Egmont')
    const second = await conversation.ask(first)
    expect(textOf(second)).toBe('Egmont')
    await conversation.end()
  })

  test('continues after its last committed event when it comes back', async () => {
    await produceAll('Faust', 'Egmont', 'Tasso')
    const broken = converse(client)
    await broken.ask(await broken.ask(reader))
    broken.break()
    // Egmont was sent but not committed.
    expect(await consumeAll(reader)).toEqual(['Egmont', 'Tasso'])
  })

  test('that ends its stream leaves the last event uncommitted', async () => {
    await produceAll('Faust')
    const conversation = converse(client)
    await conversation.ask(reader)
    await conversation.end()
    expect(await server.log.cursor('plays', 'reader').position()).toBeUndefined()
  })

  test('starts at an event that it names, even one before its position', async () => {
    const [, id = ''] = await produceAll('Faust', 'Egmont', 'Tasso')
    expect(await consumeAll(reader)).toHaveLength(3)
    expect(await consumeAll(readerAt(id))).toEqual(['Egmont', 'Tasso'])
  })

  test('starts at the next event after an id that no event has', async () => {
    const [, id = ''] = await produceAll('Faust', 'Egmont', 'Tasso')
    expect(await consumeAll(readerAt(String(BigInt(id) - 1n)))).toEqual(['Egmont', 'Tasso'])
    expect(await consumeAll(readerAt('0'))).toEqual(['Faust', 'Egmont', 'Tasso'])
  })

  test('is at the end if it names an id after all events, or a topic without events', async () => {
    const [id = ''] = await produceAll('Faust')
    expect(await consumeAll(readerAt(String(BigInt(id) + 1n)))).toEqual([])
    expect(await consumeAll({ ...readerAt(id), topic: { id: 'none' } })).toEqual([])
  })

  test('may skip events by committing a later one', async () => {
    const [, , id = ''] = await produceAll('Faust', 'Egmont', 'Tasso', 'Stella')
    const conversation = converse(client)
    await conversation.ask(reader)
    expect(textOf(await conversation.ask(readerAt(id)))).toBe('Stella')
    await conversation.end()
  })

  test('cannot commit an id that no event has', async () => {
    const [id = ''] = await produceAll('Faust', 'Egmont')
    const conversation = converse(client)
    await conversation.ask(reader)
    await expect(conversation.ask(readerAt(String(BigInt(id) - 5n)))).rejects.toMatchObject({
      code: status.NOT_FOUND,
    })
  })

  test('loses the cursor to a client that opens it later', async () => {
    await produceAll('Faust', 'Egmont')
    const first = converse(client)
    const cursor = await first.ask(reader)
    expect(textOf(await converse(client).ask(reader))).toBe('Faust')
    await expect(first.ask(cursor)).rejects.toMatchObject({ code: status.FAILED_PRECONDITION })
  })

  test.each<[string, LegacyEvent]>([
    ['no topic', { payload: Buffer.from('Faust') }],
    ['an empty topic', { topic: { id: '' }, payload: Buffer.from('Faust') }],
    ['an impossible topic', { topic: { id: 'a:b' }, payload: Buffer.from('Faust') }],
    ['no payload', { topic: { id: 'plays' } }],
  ])('cannot produce with %s', async (_, event) => {
    await expect(produce(event)).rejects.toMatchObject({ code: status.INVALID_ARGUMENT })
  })

  test.each<[string, LegacyCursor]>([
    ['no topic', { consumer: 'reader' }],
    ['an empty topic', { ...reader, topic: { id: '' } }],
    ['no consumer', { topic: { id: 'plays' } }],
    ['an id that is no number', readerAt('faust')],
    ['a negative id', readerAt('-1')],
    ['an id that is too large', readerAt('18446744073709551615')],
    ['an id of very many digits', readerAt('1'.repeat(1000))],
  ])('cannot consume with %s', async (_, cursor) => {
    await expect(converse(client).ask(cursor)).rejects.toMatchObject({
      code: status.INVALID_ARGUMENT,
    })
  })

  test.each<[string, LegacyCursor]>([
    ['without the event to commit', reader],
    ['of another consumer', { ...reader, consumer: 'other' }],
    ['of another topic', { ...reader, topic: { id: 'other' } }],
    ['with a malformed id', readerAt('x')],
  ])('cannot continue with a cursor %s', async (_, cursor) => {
    await produceAll('Faust')
    const conversation = converse(client)
    await conversation.ask(reader)
    await expect(conversation.ask(cursor)).rejects.toMatchObject({ code: status.INVALID_ARGUMENT })
  })

  test('produces only with the right to append, and consumes only with the right to consume', async () => {
    let rights: readonly Right[] = ['append']
    await using limited: GrpcTestServer = await startGrpcTestServer({
      context: {
        logFor: () => authorized(limited.log, { name: 'some', grants: [{ topics: '*', rights }] }),
      },
    })
    client.close()
    client = new Goethe(limited.address, insecure)
    await produceAll('Faust', 'Egmont')
    const denied = { code: status.PERMISSION_DENIED }
    await expect(converse(client).ask(reader)).rejects.toMatchObject(denied)
    rights = ['consume']
    const conversation = converse(client)
    expect(textOf(await conversation.ask(await conversation.ask(reader)))).toBe('Egmont')
    await conversation.end()
    await expect(produceAll('Tasso')).rejects.toMatchObject(denied)
  })

  test('gets UNAVAILABLE when the server stops', async () => {
    await produceAll('Faust')
    const conversation = converse(client)
    const cursor = await conversation.ask(reader)
    const stopped = server.stop()
    await expect(conversation.ask(cursor)).rejects.toMatchObject({ code: status.UNAVAILABLE })
    await stopped
  })
})

test('the legacy service exists only with its setting', async () => {
  await using server = await startGrpcTestServer({ flags: { legacy: false } })
  const client = new Goethe(server.address, insecure)
  await expect(converse(client).ask({ consumer: 'reader' })).rejects.toMatchObject({
    code: status.UNIMPLEMENTED,
  })
  client.close()
})

onEachStore((store) => {
  const reader: LegacyCursor = { topic: { id: 'plays' }, consumer: 'reader' }
  const textOf = (cursor: LegacyCursor): string => String(cursor.current_event?.payload)
  const plays = ['Faust', 'Egmont', 'Tasso']
  const end = { code: status.RESOURCE_EXHAUSTED }

  async function start(legacySharing = true, clock?: ManualClock) {
    const served = await store.startTestServer({
      flags: { legacySharing },
      ...(clock && { clock }),
    })
    const { log, addresses } = served.server
    const client = new Goethe(`127.0.0.1:${addresses.grpc.port}`, insecure)
    onTestFinished(async () => {
      client.close()
      await served[Symbol.asyncDispose]()
    })
    const { firstId } = await log.append('plays', plays)
    const at = (index: number) => ({
      ...reader,
      current_event: { id: String(firstId + BigInt(index)) },
    })
    return { log, lines: served.lines, at, open: () => converse(client) }
  }

  describe('with legacySharing', () => {
    test('three instances work at once, and end when all events are finished', async () => {
      const { log, open } = await start()
      const streams = [open(), open(), open()]
      const cursors = await Promise.all(streams.map((stream) => stream.ask(reader)))
      expect(cursors.map(textOf).sort()).toEqual([...plays].sort())
      const ends = await Promise.allSettled(
        streams.map((stream, index) => stream.ask(cursors[index]!)),
      )
      expect(ends).toMatchObject(plays.map(() => ({ reason: end })))
      expect(await log.cursor('plays', 'reader').lag()).toBe(0)
      await expect(open().ask(reader)).rejects.toMatchObject(end)
    })

    test('a waiting instance gets the event of one that crashes', async () => {
      const { open, at } = await start()
      const [crashing, other] = [open(), open()]
      expect(textOf(await crashing.ask(at(1)))).toBe('Egmont')
      const waiting = other.ask(await other.ask(at(1)))
      crashing.break()
      expect(textOf(await waiting)).toBe('Egmont')
    })

    test('no instance can skip the events of the others', async () => {
      const { log, open, at } = await start()
      await open().ask(reader)
      const other = open()
      expect(textOf(await other.ask(at(2)))).toBe('Egmont')
      await expect(other.ask(at(2))).rejects.toMatchObject({ code: status.INVALID_ARGUMENT })
      expect(await log.cursor('plays', 'reader').lag()).toBe(3)
    })

    test('a move of the cursor replays the events that a trim has left', async () => {
      const { log, open, at } = await start()
      const stream = open()
      await expect(stream.ask(await stream.ask(at(2)))).rejects.toMatchObject(end)
      await log.cursor('plays', 'reader').seek('start')
      await log.trim('plays', { before: 2 })
      expect(textOf(await open().ask(reader))).toBe('Egmont')
    })

    test('a stream holds no events, and leaves a hold that an operator has set', async () => {
      const { log, open } = await start(true)
      await log.setHold('plays', 'holder', true)
      for (const consumer of ['holder', 'reader']) await open().ask({ ...reader, consumer })
      const holds = (await log.cursors()).map(({ hold, boundedHold }) => [hold, boundedHold])
      expect(holds).toEqual([
        [true, undefined],
        [false, undefined],
      ])
    })

    test('a job may take longer than the timeout of a delivery', async () => {
      const clock = manualClock()
      const { log, open } = await start(true, clock)
      const stream = open()
      const cursor = await stream.ask(reader)
      for (let seconds = 0; seconds < 100; seconds++) {
        clock.advance(1000)
        await log.topics()
      }
      expect(textOf(await open().ask(reader))).toBe('Egmont')
      expect(textOf(await stream.ask(cursor))).toBe('Tasso')
    })
  })

  test('without legacySharing, the server logs once that instances keep fencing each other', async () => {
    const { lines, open, at } = await start(false)
    const logged: number[] = []
    let owner = open()
    await owner.ask(reader)
    for (let fences = 1; fences <= 21; fences++) {
      const rival = open()
      await rival.ask(reader)
      await expect(owner.ask(at(0))).rejects.toMatchObject({ code: status.FAILED_PRECONDITION })
      if (JSON.stringify(lines.splice(0)).includes('legacySharing')) logged.push(fences)
      owner = rival
    }
    expect(logged).toEqual([10])
  })
})

test('with legacySharing, a follower refuses a consumer, and the leader serves it', async () => {
  await using cluster = await ClusteredStores.start()
  let member = cluster.stores.get(cluster.followers[0]!)!
  await member.forwardingLog!.append('plays', ['Faust', 'Egmont'])
  await using server = await startGrpcTestServer({
    flags: { legacySharing: true },
    context: { logFor: () => member.forwardingLog!, refusal: () => member.refusal },
  })
  const client = new Goethe(server.address, insecure)
  onTestFinished(() => client.close())
  const reader = { topic: { id: 'plays' }, consumer: 'reader', current_event: { id: '1' } }
  await expect(converse(client).ask(reader)).rejects.toThrow(/lead/)
  member = cluster.stores.get(cluster.leader)!
  const stream = converse(client)
  const second = await stream.ask(await stream.ask(reader))
  expect(String(second.current_event?.payload)).toBe('Egmont')
})
