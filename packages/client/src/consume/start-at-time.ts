/** Finds what a consumer whose `from` is a time sends as its start, before its first request. */
import { type AbortSignalLike, GoetheError, type Position } from '@goethe/core'
import { unlessAborted } from '@goethe/core/internal/api'
import type { CheckedTopics } from '@goethe/core/internal/arguments'
import { isDate } from '@goethe/core/internal/support'
import { isPassing } from '../connection/error-kinds.js'
import type { TimeStarts } from '../time-starts.js'

export class StartAtTime {
  /** The start to send. It is final within a call that was passed to `before`. */
  from: Position
  readonly #starts: TimeStarts
  readonly #topics: CheckedTopics
  readonly #outlastsOutage: () => boolean
  readonly #ending = new AbortController()
  #isKnown: boolean
  #finding: Promise<void> | undefined

  constructor(
    starts: TimeStarts,
    topics: CheckedTopics,
    from: Position,
    outlastsOutage: () => boolean,
  ) {
    this.from = from
    this.#starts = starts
    this.#topics = topics
    this.#outlastsOutage = outlastsOutage
    this.#isKnown = !isDate(from)
  }

  /** Makes a call once the start is known, or the worker has ended. The signal ends the wait. */
  before<Result>(call: () => Promise<Result>, signal?: AbortSignalLike): Promise<Result> {
    if (this.#isKnown || this.#ending.signal.aborted) return call()
    const found = (this.#finding ??= this.#find().finally(() => (this.#finding = undefined)))
    return (signal === undefined ? found : unlessAborted(found, signal)).then(call)
  }

  end(): void {
    this.#ending.abort()
  }

  async #find(): Promise<void> {
    const { signal } = this.#ending
    while (!this.#isKnown && !signal.aborted) {
      try {
        this.from = await this.#starts.toSend(this.#topics, this.from, signal)
        this.#isKnown = true
      } catch (error) {
        // Each of these errors comes only after the retries of a whole deadline.
        const isOutage =
          error instanceof GoetheError && (isPassing(error) || error.code === 'GOETHE_DEADLINE')
        if (!signal.aborted && !(isOutage && this.#outlastsOutage())) throw error
      }
    }
  }
}
