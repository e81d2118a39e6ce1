/**
 * Reads with `follow` over server-sent events: first the stored events, and then new ones as they come. When the
 * connection breaks or is silent for too long, a new one continues after the last event. A browser has few connections,
 * so a read needs a turn to keep its stream open, and gives way if others wait. A block is one message of the stream.
 */
import { GoetheError, type LogEvent } from '@goethe/core'
import { asThrown } from '../../connection/error-kinds.js'
import { afterSilence, errorOfProblem } from '../answers.js'
import type { LiveTurn } from '../live-turns.js'
import type { Exchange, Requests } from '../requests.js'
import { type EventJson, eventOfJson } from './event-json.js'
import type { EventSource } from './event-reader.js'
import { type ReadRequest, readQuery, restAfter } from './read-request.js'
import { BlockParser } from './server-sent-events.js'

/** How long appends wait at most until it is known where the end of the log is. */
const endMs = 1000

/** Until the server has told its own: the default of `keepalive.timeMs`. */
const heartbeatMsDefault = 30_000

/** How many heartbeats may be late before the connection counts as lost. */
const heartbeatsMissed = 2

interface Stream {
  readonly parser: BlockParser
  readonly reader: ReadableStreamDefaultReader<Uint8Array>
  readonly exchange: Exchange
  readonly turn: LiveTurn
}

export class LiveEvents implements EventSource {
  /** The point in the log's history that the server named last. The next server checks that it has that history. */
  point: string | undefined
  readonly #requests: Requests
  #request: ReadRequest
  #stream: Stream | undefined
  #heartbeatMs = heartbeatMsDefault
  /** True once the server has said that it stops: the end of the stream is not that of the read. */
  #stops = false
  /** True after another read has got the turn of this one. */
  #gaveWay = false
  #isClosed = false
  #hasBegun = false
  #failures = 0
  /** What ended the stream after its last events. */
  #problem: GoetheError | undefined
  readonly #letAppendsGo: (() => void) | undefined

  constructor(requests: Requests, request: ReadRequest) {
    this.#requests = requests
    this.#request = request
    if (request.from.type !== 'end') return
    // Appends wait until the server has fixed the end, so that the reader gets their events.
    const release = requests.gate.delayAppends()
    const stopTimer = requests.options.clock.setTimer(release, endMs, 'background')
    this.#letAppendsGo = () => {
      stopTimer()
      release()
    }
  }

  async next(): Promise<LogEvent[] | undefined> {
    const deadline = this.#requests.deadline()
    const { signal } = this.#request
    while (!this.#isClosed && this.#request.limit > 0) {
      try {
        this.#requests.throwIfClosedOrAborted(signal)
        const stream = (this.#stream ??= await this.#open(
          this.#hasBegun ? this.#requests.deadline() : deadline,
        ))
        // Closed while the stream opened.
        if (this.#isClosed) break
        const events = await this.#receive(stream)
        if (events === undefined) break
        if (events.length > 0) return events
      } catch (failure) {
        if (this.#gaveWay) {
          this.#gaveWay = false
          continue
        }
        this.#end()
        if (this.#isClosed) break
        this.#requests.throwIfClosedOrAborted(signal)
        if (!(failure instanceof GoetheError)) throw failure
        const error = this.#hasBegun ? afterSilence(failure) : failure
        const patience = { deadline: this.#hasBegun ? Infinity : deadline, signal }
        if (!(await this.#requests.mayRepeat(error, this.#failures++, patience))) {
          throw asThrown(error)
        }
      }
    }
    this.close()
    return undefined
  }

  close(): void {
    this.#isClosed = true
    this.#request.trims?.close()
    this.#end()
  }

  async #open(deadline: number): Promise<Stream> {
    const { signal, limit, trims } = this.#request
    trims?.noteRequest()
    const query = {
      ...readQuery(this.#request),
      follow: true,
      point: this.point,
      limit: limit === Infinity ? undefined : limit,
    }
    const turn = await this.#requests.turns.take(() => this.#giveWay(), signal)
    this.#gaveWay = false
    try {
      const exchange = await this.#requests.open(
        { path: '/events', query, accept: 'text/event-stream' },
        { deadline, signal },
      )
      exchange.keep()
      this.#stops = false
      const reader = exchange.response.body!.getReader()
      return { parser: new BlockParser(), reader, exchange, turn }
    } catch (error) {
      turn.end()
      throw error
    }
  }

  /** Returns the events of the next bytes, which may be none; undefined at the end of the read. */
  async #receive(stream: Stream): Promise<LogEvent[] | undefined> {
    if (this.#problem !== undefined) {
      const problem = this.#problem
      this.#problem = undefined
      throw problem
    }
    const { trims } = this.#request
    const bytes = await this.#read(stream)
    if (bytes === undefined) {
      if (this.#request.to !== undefined && !this.#stops) return undefined
      throw stream.exchange.failure('the stream ended')
    }
    this.#failures = 0
    stream.turn.moved()
    const events: LogEvent[] = []
    for (const block of stream.parser.push(bytes)) {
      const data = block.get('data')
      if (block.get('event') === 'problem') {
        this.#problem = errorOfProblem(JSON.parse(data!) as Parameters<typeof errorOfProblem>[0])
      } else if (data === undefined) this.#note(block)
      else events.push(eventOfJson(JSON.parse(data) as EventJson))
    }
    await trims?.check(events)
    const last = events.at(-1)
    if (last !== undefined) {
      trims?.notePosition(last.id)
      const limit = this.#request.limit - events.length
      this.#request = { ...restAfter(this.#request, last.id), limit }
    }
    return events
  }

  /** Notes what a block without an event says. */
  #note(block: ReadonlyMap<string, string>): void {
    const [id, endId] = [block.get('id'), block.get('end')]
    if (id !== undefined) {
      this.#request = restAfter(this.#request, BigInt(id))
      this.#request.trims?.notePosition(BigInt(id))
    }
    if (endId !== undefined) this.#request.trims?.noteEnd(BigInt(endId))
    this.point = block.get('point') ?? this.point
    this.#heartbeatMs = Number(block.get('heartbeat') ?? this.#heartbeatMs)
    // A comment line of server-sent events is a field without a name.
    if (block.get('') === 'the server stops') this.#stops = true
    this.#hasBegun = true
    this.#letAppendsGo?.()
  }

  /** Resolves with undefined at the end of the stream. Rejects if the server is silent for too long. */
  async #read({ reader, exchange }: Stream): Promise<Uint8Array | undefined> {
    const silenceMs = this.#heartbeatMs * (1 + heartbeatsMissed)
    const stopTimer = this.#requests.options.clock.setTimer(exchange.end, silenceMs)
    try {
      return (await reader.read()).value
    } catch (cause) {
      throw exchange.failure(cause)
    } finally {
      stopTimer()
    }
  }

  #giveWay(): void {
    if (this.#stream === undefined) return
    this.#gaveWay = true
    this.#end()
  }

  #end(): void {
    this.#stream?.exchange.end()
    this.#stream?.turn.end()
    this.#stream = undefined
    if (this.#isClosed) this.#letAppendsGo?.()
  }
}
