/**
 * Has the database assign ids to the pending events, which have committed and are not in the log yet; see pending.sql. One
 * call runs at a time, and later callers share the next.
 */
import { GoetheError, isGoetheError } from '@goethe/core/internal/basics'
import { isOutage } from './outage.js'

export class IdAssignment {
  readonly #call: () => Promise<void>
  /** The call that has not begun yet. */
  #next: Promise<void> | undefined
  #ended: Promise<unknown> = Promise.resolve()

  constructor(call: () => Promise<void>) {
    this.#call = call
  }

  /** Resolves when readers see the events of all transactions that have committed by now. */
  run(): Promise<void> {
    if (this.#next !== undefined) return this.#next
    const next = this.#ended.then(() => {
      this.#next = undefined
      return this.#call()
    })
    this.#ended = next.catch(() => undefined)
    return (this.#next = next)
  }

  /** As `run`, for a call that only reads. Resolves to the error if the log refuses changes, as on a full disk. */
  async tryToRun(): Promise<GoetheError | undefined> {
    try {
      await this.run()
      return undefined
    } catch (cause) {
      if (!isGoetheError(cause)) throw cause
      if (isOutage(cause)) throw new GoetheError('GOETHE_UNAVAILABLE', cause.message, { cause })
      return cause
    }
  }
}
