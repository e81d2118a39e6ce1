/**
 * Keeps an inheritance apart from the start of each other consumer with the same name. After a restart of the log in a
 * rolling update, the earlier and the later workers return at the same time.
 */

interface Look<Found> {
  readonly found: Found
  /** False if an inheritance may have changed the cursors since the look began. */
  isCurrent(): boolean
}

export class InheritanceTurns {
  /** The running inheritances by the consumer's name. They never reject. */
  readonly #running = new Map<string, Promise<unknown>>()
  #begun = 0

  isRunning(consumer: string): boolean {
    return this.#running.has(consumer)
  }

  /** Reads cursors of this name once no inheritance changes them. */
  async lookBetween<Found>(consumer: string, look: () => Promise<Found>): Promise<Look<Found>> {
    while (this.isRunning(consumer)) await this.#running.get(consumer)
    const begun = this.#begun
    return { found: await look(), isCurrent: () => this.#begun === begun }
  }

  /** The caller must have a current look, and must not have awaited anything since it has checked that. */
  run(consumer: string, inherit: () => Promise<void>): Promise<void> {
    this.#begun++
    const turn = inherit().finally(() => this.#running.delete(consumer))
    this.#running.set(consumer, Promise.allSettled([turn]))
    return turn
  }
}
