import type { RuntimeAbortSignal } from './abort-signal.js'
import type { CloseConsumerOptions, Delivery, RunOptions } from './consumer-api.js'
import type { LogEvent } from './log-event.js'

/** What `runBatches` needs from a worker. */
export interface BatchWorker<Event = LogEvent> {
  run(handler: (event: Event, delivery: Delivery) => unknown, options?: RunOptions): Promise<void>
  close(options?: CloseConsumerOptions): Promise<void>
}

/** Handles several events. Returning acknowledges those that it has not settled itself. */
// Parameters of methods may be narrower than declared, those of function types may not.
export type BatchHandler<Event = LogEvent> = {
  handle(events: Event[], batch: Batch<Event>): unknown
}['handle']

/** One call of a `BatchHandler`. */
export interface Batch<Event = LogEvent> {
  /**
   * Aborts when the call throws or times out, or when the worker loses one of its events; see `Delivery.signal`. The
   * call then counts as failed, even if the handler returns. Pass it to all work that the handler starts.
   */
  readonly signal: RuntimeAbortSignal
  /**
   * One delivery for each event, in the same order. An event that the handler settles is not repeated with the
   * others. `extend` restarts the timeout of the whole call.
   */
  readonly deliveries: readonly (Omit<Delivery, 'event'> & { readonly event: Event })[]
}

/** Options of `runBatches`. */
export interface BatchOptions<Event = LogEvent> {
  /**
   * Maximum number of events in a batch. It must not exceed what the worker can take at once, such as its
   * `maxInFlight` or the `concurrency` of its limit. Default: 100, or as many as the worker can take.
   */
  size?: number | undefined
  /**
   * Milliseconds for which an event waits for a full batch. A retry does not wait, and `close()` ends the wait.
   * Default: 0, so that a batch has the events that have arrived.
   */
  waitMs?: number | undefined
  /**
   * How many batches to handle concurrently. Together they have at most the consumer's `maxInFlight` events, which
   * is 256 unless you raise it. Default: 1.
   */
  concurrency?: number | undefined
  /**
   * Milliseconds after which a call counts as hung. It then fails with GOETHE_DELIVERY_EXPIRED, and its signal
   * aborts. Default: 30 minutes, or `ackTimeoutMs` if that is longer.
   */
  handlerTimeoutMs?: number | undefined
  /** Called when an event fails alone, and when an ack cannot be stored; see `RunOptions.onError`. */
  onError?: RunOptions['onError']
  /**
   * Called when a batch has failed although none of its events failed alone, for example because it was too
   * large. If it throws, `runBatches` ends with that error. Default: prints the error with `console.error`.
   */
  onBatchError?: ((error: unknown, events: Event[]) => void) | undefined
}
