import type { LimitContext } from './limit-store.js'
import { SharedLimit } from './shared-limit.js'
import { ValueStarts } from './value-starts.js'

/** The limits of a log that have workers, or that still remember their use. */
export class SharedLimits {
  /** The rates of `limitEach`. */
  readonly values: ValueStarts
  readonly #context: LimitContext
  readonly #limits = new Map<string, SharedLimit>()

  constructor(context: LimitContext) {
    this.#context = context
    this.values = new ValueStarts(context)
  }

  /** The caller must join the limit at once, because one without workers expires. */
  named(name: string): SharedLimit {
    return this.#limits.getOrInsertComputed(
      name,
      () => new SharedLimit(this.#context, name, () => this.#limits.delete(name)),
    )
  }

  /** See `SharedLimit.close`. */
  async close(): Promise<void> {
    this.values.stop()
    await Promise.all([...this.#limits.values()].map((limit) => limit.close()))
  }
}
