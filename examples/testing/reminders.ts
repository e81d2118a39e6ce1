import type { EventLogApi } from 'goethe/core'

/** A parcel is overdue after this time. */
export const patienceMs = 3 * 24 * 3_600_000

interface Parcel {
  parcel: string
}

/**
 * A small app that shows how to test code that uses a log. It records when parcels arrive and when
 * they are picked up, and finds those that have waited too long. The caller passes in the log and
 * the time, so that a test can control both.
 */
export class Reminders {
  readonly #log: EventLogApi
  readonly #now: () => Date

  constructor(log: EventLogApi, now: () => Date) {
    this.#log = log
    this.#now = now
  }

  async arrived(parcel: string): Promise<void> {
    await this.#log.append('arrived', JSON.stringify({ parcel }))
  }

  async pickedUp(parcel: string): Promise<void> {
    await this.#log.append('picked-up', JSON.stringify({ parcel }))
  }

  /** The parcels that arrived `patienceMs` ago or earlier and are still there. */
  async overdue(): Promise<string[]> {
    const waiting = new Set<string>()
    const to = new Date(this.#now().getTime() - patienceMs + 1)
    for await (const event of this.#log.read('arrived', { to })) {
      waiting.add(event.json<Parcel>().parcel)
    }
    for await (const event of this.#log.read('picked-up')) {
      waiting.delete(event.json<Parcel>().parcel)
    }
    return [...waiting]
  }
}
