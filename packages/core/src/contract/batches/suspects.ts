/**
 * Tells which retried events are *suspects*: they may make a call fail, so they stay out of the batches of new events.
 */
import type { Delivery } from '../api/consumer-api.js'
import { BoundedMap } from '../support/bounded-map.js'

/** An event stays in the list if its retry goes to another worker or never comes, so the list needs a bound. */
const failedIdsMax = 10_000

export class Suspects {
  /** The events that have failed alone in this worker, oldest first. */
  readonly #failedIds = new BoundedMap<bigint, true>(failedIdsMax)
  #handlerNacks = false

  noteLoneFailure({ event }: Delivery): void {
    this.#failedIds.set(event.id, true)
  }

  noteNack(): void {
    this.#handlerNacks = true
  }

  /**
   * A retry may have failed alone in another worker, so each one is a suspect. But an event that a handler has nacked
   * spoils no call, and batches of their own could double the calls. Once the handler has used `nack`, only the
   * failures in this worker count.
   */
  check({ attempt, event }: Delivery): boolean {
    return attempt > 1 && (this.#failedIds.delete(event.id) || !this.#handlerNacks)
  }
}
