/** Gives `remote-log.ts` its appends, reads, cursors, consumers and operations over gRPC. */
import { randomBytes } from 'node:crypto'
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
import { type AppendPart, AppendReceipt } from '@goethe/core/internal/append'
import { nanoseconds } from '@goethe/core/internal/basics'
import type { CheckedCursor, CursorTransport } from '@goethe/core/internal/cursor'
import { Reader, checkRead, exactPeriod } from '@goethe/core/internal/read'
import { isDate } from '@goethe/core/internal/support'
import { appendToSend, create, eventLogMethods as methods, messages } from '@goethe/protocol'
import { AppendSender } from './append/append-sender.js'
import { isRepeatable } from './append/append-traits.js'
import { CallsInFlight } from './calls-in-flight.js'
import type { AppendGate } from './connection/append-gate.js'
import { callUnary } from './connection/calls.js'
import type { Connection } from './connection/connection.js'
import { closedError } from './connection/error-kinds.js'
import { RemoteConsumer } from './consume/remote-consumer.js'
import { grpcCursor } from './grpc-cursor.js'
import { grpcOperations } from './grpc-operations.js'
import { ReadSource } from './read-source.js'
import { ReleaseCheck } from './release-check.js'
import { RemoteReader } from './remote-reader.js'
import type { TimeStarts } from './time-starts.js'
import type { Operations, Transport } from './transport.js'
import { UnwatchedTrims } from './unwatched-trims.js'

export class GrpcTransport implements Transport<RemoteConsumer> {
  readonly calls: CallsInFlight = new CallsInFlight()
  readonly clock: Clock
  /** Delays appends while a live read or a consumer asks for the end of the log, so that they come after that end. */
  readonly gate: AppendGate
  /** Refuses a server before release 0.14, for the calls that such a server would misread. */
  readonly release: ReleaseCheck
  readonly operations: Operations
  readonly #connection: Connection
  readonly #sender: AppendSender
  readonly #onClose: () => void

  constructor(connection: Connection, onClose: () => void) {
    const { clock, idempotent } = connection.options
    this.clock = clock
    this.gate = connection.gate
    this.#connection = connection
    this.#onClose = onClose
    // Shorter than a UUID, because each append sends and stores it.
    const producer = idempotent ? randomBytes(16).toString('base64url') : undefined
    this.#sender = new AppendSender(connection, producer)
    this.release = new ReleaseCheck({
      gate: this.gate,
      status: () => this.calls.add(this.status()),
      refuseUnsent: (error) => this.#sender.refuseUnsent(error),
    })
    this.operations = grpcOperations(connection, this.calls, this.release)
  }

  /** True if no append waits or is in flight. */
  get isQuiet(): boolean {
    return this.#sender.isIdle && !this.gate.closed
  }

  status(signal?: AbortSignalLike): Promise<messages.StatusResponse> {
    return callUnary(this.#connection, methods.status, create(messages.StatusRequestSchema), signal)
  }

  append(part: AppendPart, signal: AbortSignalLike | undefined): Promise<Receipt> {
    return this.#sender.append(appendToSend(part), signal)
  }

  async appendAll(
    parts: readonly AppendPart[],
    signal: AbortSignalLike | undefined,
  ): Promise<Receipt[]> {
    const [first, ...others] = parts.map(appendToSend)
    const whole = { ...first!, also: others }
    // True if the caller has named a producer or keys. A retry with the client's own producer is no repetition to them.
    const ownProducer = isRepeatable(whole)
    const { also = [], ...receipt } = await this.#sender.append(whole, signal)
    return [receipt, ...also].map((one, index) => {
      const { firstId, firstSequence, count, durability } = one
      const repeated = one.repeated && ownProducer
      const { topic } = parts[index]!
      return new AppendReceipt(topic, firstId, firstSequence, count, durability, repeated)
    })
  }

  read<Event extends LogEvent>(
    topics: ReadTopics,
    options: ReadOptions,
    starts: TimeStarts,
  ): DisposableReader<Event> {
    const checked = checkRead(topics, options, this.clock)
    const {
      selector,
      start: from,
      sourceLimit: limit,
      bounds,
      reverse,
      follow,
      consistency,
      deadLetters,
    } = checked
    // The caller may change its list before the read begins.
    if (selector.type === 'list') topics = selector.topics
    const { signal } = options
    const { to, match } = bounds
    const period = exactPeriod(options, this.clock)
    const open = (start = from): ReadSource => {
      this.calls.assertOpen()
      const request = {
        topics,
        match,
        from: start,
        to,
        reverse,
        limit,
        follow,
        consistency,
        signal,
        period,
        trims: bounds.refusesGaps ? new UnwatchedTrims(this.operations, checked) : undefined,
        deadLetters: deadLetters ? { release: this.release } : undefined,
      }
      return new ReadSource(this.#connection, request)
    }
    // Only a live read keeps a time as its start. That becomes an id, so that a reconnect finds the same position.
    if (isDate(from)) {
      const search = { consistency, signal }
      const follower = async (): Promise<ReadSource> =>
        open(await starts.idOf(selector, nanoseconds(from), search))
      return new Reader<Event>(follower, bounds)
    }
    // The ids of a period need not be within its times.
    const own = period && { ...bounds, to: undefined, since: undefined, until: undefined }
    return new RemoteReader<Event>(open, own ?? bounds)
  }

  cursor(cursor: CheckedCursor): CursorTransport {
    return grpcCursor(this.#connection, cursor)
  }

  consumer(
    starts: TimeStarts,
    topics: ReadTopics,
    consumer: string,
    options: ConsumerOptions | undefined,
    onEnd: () => void,
  ): RemoteConsumer {
    return new RemoteConsumer(this.#connection, starts, topics, consumer, options, onEnd)
  }

  finishAppends(): Promise<void> {
    return this.#sender.close()
  }

  disconnect(): void {
    this.#connection.close()
    this.#sender.fail(closedError())
    this.#onClose()
  }
}
