import { nextTurn } from '../support/next-turn.js'

/**
 * A lock under which the jobs of one worker store that their attempt begins, one after the other. If several shared
 * that write, the first one could crash the process, and the others would lose an attempt without having begun.
 */
export class StartTurns {
  #last: Promise<unknown> | undefined

  /** True while a job waits for its count. Later ones must not overtake it. */
  get isTaken(): boolean {
    return this.#last !== undefined
  }

  /**
   * Calls `count`, which stores the attempt, once the earlier jobs have begun. A job begins in the same turn of the
   * event loop in which its count ends.
   */
  async run(count: () => Promise<unknown>): Promise<void> {
    const counted = this.#last?.then(nextTurn).then(count) ?? count()
    const last = (this.#last = counted.catch(() => undefined))
    try {
      await counted
    } finally {
      if (this.#last === last) this.#last = undefined
    }
  }
}
