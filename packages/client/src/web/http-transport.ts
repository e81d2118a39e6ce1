/** Gives `remote-log.ts` its appends, reads, cursors, consumers and operations over HTTP. */
import type {
  AbortSignalLike,
  Clock,
  ConsumerOptions,
  DisposableReader,
  LogEvent,
  ReadOptions,
  ReadTopics,
  Receipt,
} from '@goethe/core'
import type { AppendPart } from '@goethe/core/internal/append'
import type { CheckedPosition } from '@goethe/core/internal/arguments'
import type { CheckedCursor, CursorTransport } from '@goethe/core/internal/cursor'
import { checkRead, exactPeriod } from '@goethe/core/internal/read'
import { CallsInFlight } from '../calls-in-flight.js'
import type { AppendGate } from '../connection/append-gate.js'
import { ReleaseCheck } from '../release-check.js'
import type { TimeStarts } from '../time-starts.js'
import type { Operations, Transport } from '../transport.js'
import { UnwatchedTrims } from '../unwatched-trims.js'
import { AppendSender } from './append/append-sender.js'
import { WebConsumer } from './consume/web-consumer.js'
import { httpCursor } from './http-cursor.js'
import { httpOperations } from './http-operations.js'
import { EventPages } from './read/event-pages.js'
import { type EventSource, WebReader, withoutGaps } from './read/event-reader.js'
import { LiveEvents } from './read/live-events.js'
import type { Requests } from './requests.js'

interface StatusJson {
  /** Missing before release 0.14, which takes the id of an event for its time. */
  readonly keepsTimes?: boolean
  /** True if the server finds the position of a time at which a cursor or a consumer starts. */
  readonly placesTimes?: boolean
}

export class HttpTransport implements Transport<WebConsumer> {
  readonly calls: CallsInFlight = new CallsInFlight()
  readonly clock: Clock
  /** Delays appends while a live read or a consumer asks for the end of the log, so that they come after that end. */
  readonly gate: AppendGate
  /** Refuses a server before release 0.14, for the calls that such a server would misread. */
  readonly release: ReleaseCheck
  readonly operations: Operations
  readonly #requests: Requests
  readonly #sender: AppendSender

  constructor(requests: Requests) {
    this.clock = requests.options.clock
    this.gate = requests.gate
    this.#requests = requests
    this.#sender = new AppendSender(requests)
    this.release = new ReleaseCheck({
      gate: this.gate,
      status: () => this.status(),
      refuseUnsent: (error) => this.#sender.refuseUnsent(error),
    })
    this.operations = httpOperations(requests, this.calls)
  }

  status(signal?: AbortSignalLike): Promise<StatusJson> {
    return this.#requests.call({ path: '/status', mayLackRoute: true }, signal)
  }

  append(part: AppendPart, signal: AbortSignalLike | undefined): Promise<Receipt> {
    return this.#sender.append(part, signal)
  }

  appendAll(parts: readonly AppendPart[], signal: AbortSignalLike | undefined): Promise<Receipt[]> {
    return this.#sender.appendAll(parts, signal)
  }

  read<Event extends LogEvent>(
    topics: ReadTopics,
    options: ReadOptions,
    starts: TimeStarts,
  ): DisposableReader<Event> {
    const checked = checkRead(topics, options, this.clock)
    const { selector, from, consistency, bounds, follow } = checked
    const { match, to, limit, refusesGaps, signal } = bounds
    const period = exactPeriod(options, this.clock)
    const openFrom = (start: CheckedPosition): EventSource => {
      const trims = refusesGaps ? new UnwatchedTrims(this.operations, checked) : undefined
      const request = { ...checked, from: start, match, to, period, limit, trims, signal }
      const source = new (follow ? LiveEvents : EventPages)(this.#requests, request)
      return refusesGaps ? withoutGaps(source) : source
    }
    // Only a live read keeps a time as its start. That becomes an id, so that a reconnect finds the same position.
    const time = from.type === 'id' ? from.time : undefined
    const open = async (): Promise<EventSource> =>
      time === undefined
        ? openFrom(from)
        : openFrom({ type: 'id', id: await starts.idOf(selector, time, { consistency, signal }) })
    // The last argument lets `toArray` begin again if a trim overtakes it.
    return new WebReader<Event>(open, signal, !follow)
  }

  cursor(cursor: CheckedCursor): CursorTransport {
    return httpCursor(this.#requests, cursor)
  }

  consumer(
    starts: TimeStarts,
    topics: ReadTopics,
    consumer: string,
    options: ConsumerOptions | undefined,
    onEnd: () => void,
  ): WebConsumer {
    return new WebConsumer(this.#requests, starts, topics, consumer, options, onEnd)
  }

  finishAppends(): Promise<void> {
    return this.#sender.idle()
  }

  disconnect(): void {
    this.#requests.close()
  }
}
