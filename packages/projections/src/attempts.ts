import type { LogEvent } from '@goethe/core'
import { pause } from '@goethe/core/internal/api'
import { backoffMs } from '@goethe/core/internal/support'
import type { CheckedProjection } from './projection-options.js'

/**
 * Limits how long a transaction takes: a read returns up to some thousands of small events at once.
 */
const transactionEventsMax = 1000

type RetryOptions = Pick<
  CheckedProjection<unknown>,
  'clock' | 'onError' | 'retryDelayMs' | 'retryDelayMsMax'
>

/**
 * Counts the failed attempts of one call of `run` or `catchUp`. After a failure, the same events are applied one by
 * one, so that those before a faulty one count, and the error can name it.
 */
export class Attempts {
  readonly #options: RetryOptions
  #failed = 0
  /** The events of the last attempt, if it failed. */
  #events: readonly LogEvent[] = []
  /** Up to this id, each event has its own transaction. */
  #singlyThrough = 0n

  constructor(options: RetryOptions) {
    this.#options = options
  }

  /** The number of the present attempt since the last success, and the events that it applies. */
  get present(): { attempts: number; events: readonly LogEvent[] } {
    return { attempts: this.#failed + 1, events: this.#events }
  }

  /** How many of these events the next transaction applies. */
  sizeFor([first]: readonly LogEvent[]): number {
    return first !== undefined && first.id <= this.#singlyThrough ? 1 : transactionEventsMax
  }

  /** Applies some events, and remembers whether that failed. */
  async with<Result>(events: readonly LogEvent[], apply: () => Promise<Result>): Promise<Result> {
    this.#events = events
    const result = await apply()
    this.#events = []
    this.#failed = 0
    return result
  }

  /** Reports an error, and resolves when it is time for the next attempt or the signal fires. */
  async waitAfter(error: unknown, signal: AbortSignal): Promise<void> {
    const { clock, onError, retryDelayMs, retryDelayMsMax } = this.#options
    const delayMs = backoffMs(this.#failed, Math.random, retryDelayMsMax, retryDelayMs)
    this.#failed++
    const [first, ...others] = this.#events
    const last = this.#events.at(-1)
    if (last !== undefined && last.id > this.#singlyThrough) this.#singlyThrough = last.id
    this.#events = []
    onError(error, {
      attempts: this.#failed,
      delayMs,
      event: others.length === 0 ? first : undefined,
    })
    await pause(clock, delayMs, signal)
  }
}
