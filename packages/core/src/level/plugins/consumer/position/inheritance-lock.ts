/**
 * A lock for each consumer name. An *inheritance*, in which a consumer takes over the cursors that its name had with
 * other topics, holds it. Each other consumer with that name reads those cursors only while it is free, and reads them
 * again if an inheritance has begun meanwhile.
 *
 * After a restart of the log in a rolling update, the earlier and the later workers return at the same time.
 */

interface ReadResult<Found> {
  readonly found: Found
  /** False if an inheritance may have changed the cursors since the read began. */
  isCurrent(): boolean
}

export class InheritanceLock {
  /** The running inheritances by the consumer's name. They never reject. */
  readonly #running = new Map<string, Promise<unknown>>()
  #begun = 0

  isRunning(consumer: string): boolean {
    return this.#running.has(consumer)
  }

  /** Reads cursors of this name once no inheritance changes them. */
  async readWhenFree<Found>(
    consumer: string,
    read: () => Promise<Found>,
  ): Promise<ReadResult<Found>> {
    while (this.isRunning(consumer)) await this.#running.get(consumer)
    const begun = this.#begun
    return { found: await read(), isCurrent: () => this.#begun === begun }
  }

  /** The caller's last read must be current, and it must not have awaited anything since it has checked that. */
  run(consumer: string, inherit: () => Promise<void>): Promise<void> {
    this.#begun++
    const inheritance = inherit().finally(() => this.#running.delete(consumer))
    this.#running.set(consumer, Promise.allSettled([inheritance]))
    return inheritance
  }
}
