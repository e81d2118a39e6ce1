import type { BatchOptions } from '../api/batch-api.js'
import { checkNumber, checkOptions } from '../arguments/arguments.js'
import { isOverSeveral, topicsOfCursor } from '../arguments/cursor-topics.js'
import { describeValue } from '../arguments/names.js'
import { isTopicList } from '../arguments/position.js'
import type { Clock } from '../clock.js'
import type { LinkedWorker } from '../consumer/batch-link.js'
import { batchesPauseWarning } from '../consumer/consumer-warnings.js'
import { ArgumentError } from '../errors.js'
import { handlerTimeoutMsDefault } from '../limits.js'
import { warnOnce } from '../warnings/warn.js'

const sizeDefault = 100

/** No worker can hold more events. */
const sizeMax = 10_000

/** Ten calls a second spare a service that is down, and still notice its return at once. */
const outagePauseMsMax = 100

export interface BatchSettings {
  readonly clock: Clock
  readonly size: number
  readonly waitMs: number
  readonly concurrency: number
  readonly handlerTimeoutMs: number
  /** The most events that the worker holds at once. */
  readonly heldMax: number
  /** The pause before each call while all calls fail. */
  readonly outagePauseMs: number
  /** False with a single attempt. Such a worker has no retries, so a program may rely on the order of its events. */
  readonly mayReorder: boolean
  /** False if the worker has a rate limit, or might have one. A postponed event would count against it twice. */
  readonly mayPostpone: boolean
  /** Only the first call warns. */
  readonly warnOfPauses: () => void
}

/** Returns how many events the worker should take at once. Throws ArgumentError for invalid options. */
export function checkBatchOptions(options: BatchOptions<never>): number {
  const known = ['size', 'waitMs', 'concurrency', 'handlerTimeoutMs', 'onError', 'onBatchError']
  checkOptions(options, known)
  const { onBatchError } = options
  if (onBatchError !== undefined && typeof onBatchError !== 'function') {
    throw new ArgumentError(`'onBatchError' must be a function; got ${describeValue(onBatchError)}`)
  }
  checkNumber('waitMs', options.waitMs, { default: 0, min: 0 })
  checkNumber('handlerTimeoutMs', options.handlerTimeoutMs, { default: 1, min: 1 })
  const size = checkNumber('size', options.size, { default: sizeDefault, min: 1, max: sizeMax })
  const concurrency = checkNumber('concurrency', options.concurrency, { default: 1, min: 1 })
  // One more batch fills while the others run.
  return Math.min(size * (concurrency + 1), sizeMax)
}

/** Completes checked options. Throws ArgumentError for a size that the worker can never reach. */
export function settingsFor(
  options: BatchOptions<never>,
  eventsMax: number,
  worker: LinkedWorker,
  consumer: string | undefined,
): BatchSettings {
  const [reachable, reason] = boundsOf(worker).reduce((one, other) =>
    other[0] < one[0] ? other : one,
  )
  const {
    size = Math.min(sizeDefault, reachable),
    waitMs = 0,
    concurrency = 1,
    handlerTimeoutMs = Math.max(handlerTimeoutMsDefault, worker.ackTimeoutMs),
  } = options
  if (size > reachable) {
    throw new ArgumentError(
      `'size' must be at most ${reachable}, because the worker takes no more events at once; got ${size}. ` +
        `Lower it, or change the consumer's option '${reason}'`,
    )
  }
  const { clock, topic, settings } = worker
  const warn = settings?.onWarning ?? warnOnce()
  return {
    clock,
    size,
    waitMs,
    concurrency,
    handlerTimeoutMs,
    heldMax: Math.min(eventsMax, reachable),
    outagePauseMs: Math.min(settings?.retryDelayMs ?? Infinity, outagePauseMsMax),
    mayReorder: settings?.maxAttempts !== 1,
    mayPostpone:
      settings !== undefined && (settings.limit?.count ?? settings.limitEach?.count) === undefined,
    warnOfPauses: () => warn(batchesPauseWarning(consumer, topic)),
  }
}

/** The most events that each option lets the worker hold. */
function boundsOf({ topic = '*', orderBy, settings }: LinkedWorker): [number, string][] {
  const { maxInFlight = Infinity, limit, limitEach } = settings ?? {}
  const topics = topicsOfCursor(topic)
  const topicCount = isTopicList(topics) ? topics.length : isOverSeveral(topic) ? Infinity : 1
  const ofEachTopic = limitEach?.by === 'topic' ? limitEach.concurrency : undefined
  return [
    [maxInFlight, 'maxInFlight'],
    [limit?.concurrency ?? Infinity, 'limit'],
    [topicCount * (ofEachTopic ?? Infinity), 'limitEach'],
    [orderBy === 'topic' ? topicCount : Infinity, 'orderBy'],
  ]
}
