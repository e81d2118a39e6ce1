/** Sends events to web pages, which receive them with `EventSource`. */
import { ArgumentError, type LogEvent, isGoetheError, systemClock } from '@goethe/core'
import { describeValue } from '@goethe/core/internal/arguments'
import { withHeartbeats } from '@goethe/core/internal/read'

export interface EventStreamOptions {
  /**
   * After this many milliseconds without events, the stream sends a comment, so that proxies keep the connection
   * open. Default: 15 seconds.
   */
  heartbeatMs?: number | undefined
  /**
   * The id after which the read begins. The stream sends it at once, so that a browser can continue there even if its
   * connection breaks before the first event. Firefox ignores this id, so prefer `liveResponse`. Default: none.
   */
  beginsAfter?: bigint | undefined
}

/** What `read` of any event log returns. */
export interface EventBatches {
  batches(): AsyncIterableIterator<LogEvent[]>
}

export const defaultHeartbeatMs = 15_000

const heartbeat = ': heartbeat\n\n'

/**
 * Returns events as a stream of `text/event-stream`, which is the body of a response. Each has its id, so a
 * browser that connects again sends the last one as `Last-Event-ID`. The read ends when the client goes away.
 * The stream ends without an error when the log closes or the `signal` of the read fires.
 */
export function toEventStream(
  events: EventBatches,
  { heartbeatMs, beginsAfter }: EventStreamOptions = {},
): ReadableStream<LogEvent['payload']> {
  if (beginsAfter !== undefined && typeof beginsAfter !== 'bigint')
    throw new ArgumentError(`'beginsAfter' must be a bigint; got ${describeValue(beginsAfter)}`)
  return streamOf(beginsAfter === undefined ? '' : `id: ${beginsAfter}\n\n`, events, heartbeatMs)
}

export interface StreamMessages {
  /** Ends the stream if its events reject because some were removed. */
  readonly afterLoss?: string
  /** Follows each batch. It gets the id of the batch's last event. */
  readonly afterBatch?: ((lastId: bigint | undefined) => string) | undefined
}

/** Sends `head` at once, and then the events. */
export function streamOf(
  head: string,
  events: EventBatches,
  heartbeatMs = defaultHeartbeatMs,
  { afterLoss, afterBatch }: StreamMessages = {},
): ReadableStream<LogEvent['payload']> {
  const batches = events.batches()
  const encoder = new TextEncoder()
  const paced = withHeartbeats(batches, systemClock(), heartbeatMs)
  return new ReadableStream({
    start(controller) {
      if (head !== '') controller.enqueue(encoder.encode(head))
    },
    async pull(controller) {
      // The browser connects again, perhaps to another server.
      const result = await paced.next().catch((error: unknown) => {
        if (afterLoss === undefined || !isGoetheError(error, 'GOETHE_EVENT_NOT_FOUND'))
          return endIfStopped(error)
        controller.enqueue(encoder.encode(afterLoss))
        return { done: true } as const
      })
      if (result.done === true) controller.close()
      else if (result.value === undefined) controller.enqueue(encoder.encode(heartbeat))
      else {
        const end = afterBatch?.(result.value.at(-1)?.id) ?? ''
        controller.enqueue(encoder.encode(result.value.map(textOf).join('') + end))
      }
    },
    async cancel() {
      // A generator would return only after its next batch or heartbeat.
      await batches.return?.()
    },
  })
}

function endIfStopped(error: unknown): IteratorResult<LogEvent[]> {
  const isEnd = isGoetheError(error, 'GOETHE_CLOSED') || isGoetheError(error, 'GOETHE_ABORTED')
  if (isEnd) return { done: true, value: undefined }
  throw error
}

function textOf(event: LogEvent): string {
  return `id: ${event.id}\ndata: ${JSON.stringify(event)}\n\n`
}
