/**
 * Distributes long-lived streams, such as those of readers and consumers, among connections. A
 * server limits the number of concurrent calls on a connection, and grpc-js silently queues all
 * others. So streams leave room for other calls, and when a connection is full, the next stream
 * gets a new one.
 */
import type { Client as GrpcClient, Metadata } from '@grpc/grpc-js'
import { type AbortSignalLike, GoetheError } from '@goethe/core'
import { endingReadsHeader, streamsHeader } from '@goethe/protocol'
import type { CallContext } from './call-context.js'
import { isReady } from './channel.js'
import { throwIfClosedOrAborted, before } from './waiting.js'

/** The part of a grpc-js call that this class uses. The call emits each event at most once. */
interface StreamEvents {
  cancel(): void
  once(event: 'metadata', listener: (metadata: Metadata) => void): unknown
  once(event: 'status', listener: () => void): unknown
}

/** Calls per connection if the server names no limit: the minimum that HTTP/2 recommends. */
const callsDefault = 100

/** Streams on a connection before its server has told its limit; further streams wait for that. */
const streamsBeforeLimitMax = 1

/**
 * Longest time to wait for the server's limit, because its answer may have to wait for the leader
 * of a cluster.
 */
const limitWaitMs = 2000

/** Maximum number of additional connections for streams. */
const connectionsMax = 100

/** An additional connection without streams closes after this time. */
const idleMs = 10_000

export class StreamPlaces {
  readonly #connection: CallContext
  readonly #open: () => Promise<GrpcClient | Error>
  readonly #usages = new WeakMap<GrpcClient, StreamUsage>()
  #others: GrpcClient[] = []
  #opening: Promise<GrpcClient | Error> | undefined

  /** `open` opens another connection to the client's current server. */
  constructor(connection: CallContext, open: () => Promise<GrpcClient | Error>) {
    this.#connection = connection
    this.#open = open
  }

  /**
   * Opens a stream on a connection with room for it. Rejects as `Connection.acquire` does, with
   * GOETHE_LIMIT if the client has too many streams, and with the errors of `begin`.
   */
  async open<Stream extends StreamEvents>(
    deadline: number,
    signal: AbortSignalLike | undefined,
    begin: (client: GrpcClient, server: { endsReads: boolean }) => Stream,
  ): Promise<Stream> {
    const connection = this.#connection
    for (;;) {
      const main = await connection.acquire(deadline, signal)
      this.#dropLost()
      const clients = [main, ...this.#others]
      const free = clients.find((client) => this.#usageOf(client).hasRoom)
      if (free !== undefined) return this.#begin(free, begin)
      const { nowMs } = connection.options
      const withoutLimit = clients
        .map((client) => this.#usageOf(client))
        .find((usage) => !usage.isLimitKnown)
      if (withoutLimit !== undefined) {
        await before(
          connection,
          withoutLimit.limitKnown,
          Math.min(deadline, nowMs() + limitWaitMs),
          signal,
        )
        withoutLimit.learnLimit(undefined)
      } else {
        if (this.#others.length >= connectionsMax) throw tooManyStreams()
        this.#opening ??= this.#openOther()
        const opened = await before(connection, this.#opening, deadline, signal)
        if (opened instanceof Error) throw opened
      }
      throwIfClosedOrAborted(connection, signal)
    }
  }

  /** The main connection and the additional ones for streams. */
  clients(main: GrpcClient): GrpcClient[] {
    return [main, ...this.#others]
  }

  /** Closes a connection if it is an additional one for streams; returns whether it was. */
  leave(client: GrpcClient): boolean {
    const at = this.#others.indexOf(client)
    if (at === -1) return false
    this.#others.splice(at, 1)
    client.close()
    return true
  }

  /** Closes the additional connections; their current streams may finish. */
  close(): void {
    for (const client of this.#others.splice(0)) client.close()
  }

  #begin<Stream extends StreamEvents>(
    client: GrpcClient,
    begin: (client: GrpcClient, server: { endsReads: boolean }) => Stream,
  ): Stream {
    const usage = this.#usageOf(client)
    const stream = begin(client, usage)
    usage.streams++
    const forget = this.#connection.note(client, stream)
    stream.once('metadata', (metadata) => {
      usage.learnLimit(metadata)
    })
    stream.once('status', () => {
      usage.streams--
      forget()
      usage.learnLimit(undefined)
      if (usage.streams === 0) this.#closeWhenIdle(client, usage)
    })
    return stream
  }

  async #openOther(): Promise<GrpcClient | Error> {
    try {
      const client = await this.#open()
      if (client instanceof Error) return client
      if (this.#connection.closed) client.close()
      else this.#others.push(client)
      return client
    } finally {
      this.#opening = undefined
    }
  }

  #closeWhenIdle(client: GrpcClient, usage: StreamUsage): void {
    if (!this.#others.includes(client)) return
    const { clock } = this.#connection.options
    clock.setTimer(
      () => {
        if (usage.streams === 0) this.leave(client)
      },
      idleMs,
      'background',
    )
  }

  #dropLost(): void {
    for (const client of this.#others.filter((other) => !isReady(other))) this.leave(client)
  }

  #usageOf(client: GrpcClient): StreamUsage {
    let usage = this.#usages.get(client)
    if (usage === undefined) this.#usages.set(client, (usage = new StreamUsage()))
    return usage
  }
}

/** The streams of one connection, and the limits that its server has told. */
class StreamUsage {
  streams = 0
  /** True if the server ends a read when its request ends. */
  endsReads = false
  #streamsMax: number | undefined
  readonly #limitLearned = Promise.withResolvers<void>()
  /** Resolves once the server has told its limits, or did not do so in time. */
  readonly limitKnown = this.#limitLearned.promise

  get isLimitKnown(): boolean {
    return this.#streamsMax !== undefined
  }

  get hasRoom(): boolean {
    return this.streams < (this.#streamsMax ?? streamsBeforeLimitMax)
  }

  learnLimit(metadata: Metadata | undefined): void {
    if (metadata !== undefined && metadata.get(endingReadsHeader).length > 0) this.endsReads = true
    const [calls] = metadata?.get(streamsHeader) ?? []
    // Without an answer this is only an assumption, which a later answer replaces.
    if (calls === undefined && this.isLimitKnown) return
    // Leaves a quarter of the calls for short ones and for the stream of appends.
    this.#streamsMax = Math.max(Math.floor((Number(calls ?? callsDefault) * 3) / 4), 1)
    this.#limitLearned.resolve()
  }
}

function tooManyStreams(): GoetheError {
  return new GoetheError(
    'GOETHE_LIMIT',
    `This client has reached its maximum of ${connectionsMax} connections, and all are full of readers ` +
      'and consumers; close some of them, or read several topics with one reader',
  )
}
