/**
 * The consumer of a log with schemas. During an update, a worker may get an event in a version that only newer code
 * knows. It then postpones the event for another worker, instead of using up its attempts.
 */
import type { ConsumerApi, Delivery, LogEvent, NackOptions } from '@goethe/core'
import { isError } from '@goethe/core/internal/support'
import { withMembers } from '../with-members.js'
import { CheckedEvent } from './checked-event.js'
import { mappedIterator } from './mapped-reader.js'
import { NewerEvents } from './newer-events.js'
import { NewerVersionError } from './schema-error.js'

/** A chain of causes may have a cycle. */
const causesMax = 10

/** Returns a consumer with checked events, which leaves the events of newer versions to other workers. */
export function checkedConsumer(
  consumer: ConsumerApi,
  checked: (event: LogEvent) => LogEvent,
  onWarning: ((message: string) => void) | undefined,
): ConsumerApi {
  const newer = new NewerEvents(consumer.consumer, onWarning)
  return withMembers(consumer, {
    // The error of `data` could end the program's own loop, so the loop never gets a newer event.
    [Symbol.asyncIterator]: () =>
      mappedIterator(consumer[Symbol.asyncIterator](), (delivery) => {
        const event = checked(delivery.event)
        const error = CheckedEvent.newerVersionErrorOf(event)
        if (error === undefined) return new Attempt(delivery, event, newer).delivery
        // If the log cannot store the postponement, it delivers the event again anyway.
        newer.leave(delivery, error).catch(() => undefined)
        return undefined
      }),
    // A handler gets every event, because it may ignore the type or need no `data`.
    run(handler, options) {
      if (typeof handler !== 'function') return consumer.run(handler, options)
      return consumer.run((event, delivery) => {
        const attempt = new Attempt(delivery, checked(event), newer)
        try {
          const work = handler(attempt.delivery.event, attempt.delivery)
          return work === undefined ? work : Promise.resolve(work).catch(attempt.fail)
        } catch (error) {
          return attempt.fail(error)
        }
      }, options)
    },
  })
}

/** One delivery to the program. If it fails because of a newer version, it is postponed instead. */
class Attempt {
  /** What the program gets. */
  readonly delivery: Delivery
  readonly #original: Delivery
  readonly #newer: NewerEvents
  #isAcknowledged = false

  constructor(original: Delivery, event: LogEvent, newer: NewerEvents) {
    this.#original = original
    this.#newer = newer
    this.delivery = withMembers(original, {
      event,
      ack: () => {
        this.#isAcknowledged = true
        return original.ack()
      },
      nack: (options?: NackOptions) =>
        this.#postponeIfNewer(options?.error) ?? original.nack(options),
    })
  }

  /** Takes the error of a handler, and throws it again unless a newer version has caused it. */
  readonly fail = (error: unknown): Promise<void> => {
    const leaving = this.#postponeIfNewer(error)
    if (leaving === undefined) throw error
    return leaving
  }

  #postponeIfNewer(error: unknown): Promise<void> | undefined {
    if (this.#isAcknowledged) return undefined
    const { event } = this.delivery
    // The program may have replaced the error of `data`. Or it has read another event, as `decide` does.
    // `wasAsked` is true if the program has asked for `data` of this event.
    const eventError = CheckedEvent.wasAsked(event)
      ? CheckedEvent.newerVersionErrorOf(event)
      : undefined
    const reason = eventError ?? newerVersionIn(error)
    return reason && this.#newer.leave(this.#original, reason)
  }
}

function newerVersionIn(error: unknown): NewerVersionError | undefined {
  let cause = error
  for (let depth = 0; depth < causesMax && isError(cause); depth++) {
    if (cause instanceof NewerVersionError) return cause
    cause = cause.cause
  }
  return undefined
}
