import type { Delivery } from '@goethe/core'
import { dateOf } from '@goethe/core/internal/basics'
import { warn } from '@goethe/core/internal/warnings'
import type { NewerVersionError } from './schema-error.js'

/**
 * An event waits for a quarter of the time since its receipt. So it soon reaches a new worker during an update, and costs
 * one delivery a minute if no such worker comes. Unlike a count of deliveries, that time is known to all workers.
 */
const delayShareOfAge = 1 / 4
const delayMsMin = 1000
const delayMsMax = 60_000

/** An event that no worker knows would otherwise wait in silence after the first warning. */
const warningPauseMs = 10 * 60_000

/** Gives back the events that a worker cannot handle because of a newer version, and warns of them. */
export class NewerEvents {
  readonly #consumer: string
  readonly #onWarning: ((message: string) => void) | undefined
  /** The time of the last warning for each declared type. */
  readonly #warnedAtMs = new Map<string, number>()

  constructor(consumer: string, onWarning?: (message: string) => void) {
    this.#consumer = consumer
    this.#onWarning = onWarning
  }

  /** Resolves and rejects as `postpone` does. */
  leave(delivery: Delivery, error: NewerVersionError): Promise<void> {
    this.#warn(delivery, error)
    const ageMs = Date.now() - dateOf(delivery.event.id).getTime()
    const delayMs = Math.min(Math.max(ageMs * delayShareOfAge, delayMsMin), delayMsMax)
    return delivery.postpone({ delayMs })
  }

  #warn({ event }: Delivery, { type, newerVersion }: NewerVersionError): void {
    const nowMs = Date.now()
    if (nowMs - (this.#warnedAtMs.get(type) ?? -Infinity) < warningPauseMs) return
    this.#warnedAtMs.set(type, nowMs)
    const message =
      `This worker of consumer '${this.#consumer}' cannot read version ${newerVersion} of '${type}', so it leaves ` +
      `event ${event.sequence} of topic '${event.topic}' and similar ones to a newer worker. They wait without using ` +
      "attempts, and with 'orderBy' so do the events behind them. If no update is under way, deploy code that " +
      'declares this version'
    // `warn` gives a warning only once in each scope, so each repetition needs a new one.
    warn('GOETHE_NEWER_EVENT', message, { scope: {}, onWarning: this.#onWarning })
  }
}
