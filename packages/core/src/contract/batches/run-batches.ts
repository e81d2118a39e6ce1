import type { BatchHandler, BatchOptions, BatchWorker } from '../api/batch-api.js'
import type { ConsumerApi } from '../api/consumer-api.js'
import type { LogEvent } from '../api/log-event.js'
import { describeValue } from '../arguments/names.js'
import { systemClock } from '../clock.js'
import { type LinkedOptions, type LinkedWorker, batchLinkKey } from '../consumer/batch-link.js'
import { ackTimeoutMsDefault } from '../consumer/consumer-options.js'
import { ArgumentError } from '../errors.js'
import { giveBack } from './batch-item.js'
import { BatchQueue } from './batch-queue.js'
import { checkBatchOptions, settingsFor } from './batch-settings.js'
import { BatchSplitter } from './batch-splitter.js'
import { Suspects } from './suspects.js'

declare const console: { error(...values: unknown[]): void }

/**
 * Like `worker.run`, but calls the handler with arrays of events. If a call throws or times out, its events are
 * repeated in two halves. So only an event that fails alone uses an attempt, and the handler must tolerate repeats.
 * With `orderBy`, a batch has at most one event of each value.
 *
 * @example
 * const worker = log.consumer('orders', 'warehouse')
 * process.once('SIGTERM', () => void worker.close({ timeoutMs: 20_000 }))
 * // An event can arrive twice, so make the handler idempotent.
 * await runBatches(worker, (events) => console.log(events.length), { size: 100, waitMs: 50 })
 * await log.close()
 *
 * @see {@link BatchOptions}
 * @see `goethe/docs/2-build/consumers.md#handle-events-in-batches`
 */
export async function runBatches<Event = LogEvent>(
  worker: BatchWorker<Event>,
  handler: BatchHandler<Event>,
  options: BatchOptions<Event> = {},
): Promise<void> {
  if (typeof worker?.run !== 'function') {
    throw new ArgumentError(
      `The first argument must be a worker, as log.consumer() returns it; got ${describeValue(worker)}`,
    )
  }
  if (typeof handler !== 'function') {
    throw new ArgumentError(`runBatches() needs a function; got ${describeValue(handler)}`)
  }
  const eventsMax = checkBatchOptions(options)
  const { onError, onBatchError = printBatchError } = options
  let failure: { readonly error: unknown } | undefined
  const report = (error: unknown, events: Event[]): void => {
    try {
      onBatchError(error, events)
    } catch (thrown) {
      failure ??= { error: thrown }
      // `run` rejects if the worker cannot close.
      worker.close().catch(() => undefined)
    }
  }
  const queueFor = (linked: LinkedWorker): BatchQueue<Event> => {
    const settings = settingsFor(
      options,
      eventsMax,
      linked,
      (worker as Partial<ConsumerApi>).consumer,
    )
    // Suspects are retried events that may make a call fail, so they stay out of the batches of new events.
    const suspects = new Suspects()
    const splitter = new BatchSplitter(handler, report, suspects, settings)
    return new BatchQueue(splitter, suspects, settings)
  }
  let queue: BatchQueue<Event> | undefined
  const runOptions: LinkedOptions = {
    concurrency: eventsMax,
    // Each call has its own timer. That of `run` would fail a whole batch, and the one that waits behind it.
    handlerTimeoutMs: Number.MAX_SAFE_INTEGER,
    onError,
    // Through this link, the worker tells the queue its clock and timeout, and when it stops or gives up.
    [batchLinkKey]: {
      concurrency: options.concurrency ?? 1,
      start: (linked) => void (queue = queueFor(linked)),
      stop: () => queue?.stopWaiting(),
      // The events that wait for a call have not begun.
      giveUp: (isLast) => queue?.take(({ delivery }) => isLast(delivery)).forEach(giveBack),
    },
  }
  await worker.run((event, delivery) => {
    // A program's own worker, or a wrapper that drops the options, does not use the link.
    queue ??= queueFor({ clock: systemClock(), ackTimeoutMs: ackTimeoutMsDefault })
    return queue.add(event, delivery)
  }, runOptions)
  if (failure !== undefined) throw failure.error
}

function printBatchError(error: unknown, events: readonly unknown[]): void {
  const message =
    events.length === 1
      ? 'The batch of a retried event failed, and the worker repeated it:'
      : `A batch of ${events.length} events failed, but none of them failed alone:`
  console.error(message, error)
}
