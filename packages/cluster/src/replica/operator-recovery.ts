/**
 * An operator's order that this member leads, even if committed entries are missing here. See rule 1 in
 * docs/internals/replication.md.
 *
 * The order is for the cluster as this member knew it. It lapses when another leader has begun an
 * epoch since, or at its deadline. Then the operator has to give it again.
 */
import type { Context } from './context.js'

export class OperatorRecovery {
  /** The highest epoch that this member knew when the order was given. */
  #epoch: number | undefined
  #complete = false
  /** The deadline, by `context.clockMs`. */
  #untilMs = -Infinity

  constructor(private readonly context: Pick<Context, 'clockMs' | 'facts'>) {}

  /** `complete`: this member led until now, so it has everything that was acknowledged. */
  want(deadlineMs: number, complete: boolean): void {
    this.#complete = complete
    this.#epoch = this.context.facts.seenEpoch
    this.#untilMs = deadlineMs
  }

  get complete(): boolean {
    return this.#complete
  }

  get wanted(): boolean {
    const { clockMs = -Infinity } = this.context
    return this.#epoch !== undefined && clockMs < this.#untilMs
  }

  /** Drops the order, because it is not needed any more or was for another cluster. */
  end(): void {
    this.#epoch = undefined
  }

  /** Drops the order if the record has a higher epoch than was known when the order was given. */
  seen(epoch: number): void {
    if (epoch > (this.#epoch ?? Infinity)) this.end()
  }
}
