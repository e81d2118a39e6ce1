/**
 * Keeps the changes of a cursor in the order of their calls. A change may first have to look up an event, and a store
 * may answer such lookups in any order.
 */
import { isPromise } from '../../contract/support/kinds.js'

export class ChangeOrder {
  /** Resolves when the last waiting change of a cursor may be queued. */
  readonly #lookups = new Map<string, Promise<unknown>>()

  /** `queue` gets the result of the lookup, and must queue its change before it awaits anything. */
  async inTurn<Found, Result>(
    topic: string,
    consumer: string,
    lookup: Found | Promise<Found> | undefined,
    queue: (found: Found) => Promise<Result>,
  ): Promise<Result> {
    const name = `${topic}:${consumer}`
    const before = this.#lookups.get(name)
    if (before === undefined && !isPromise(lookup)) return await queue(lookup as Found)
    const lookedUp = Promise.allSettled([lookup, before?.then(() => undefined)])
    this.#lookups.set(name, lookedUp)
    const [found] = await lookedUp
    if (this.#lookups.get(name) === lookedUp) this.#lookups.delete(name)
    if (found.status === 'rejected') throw found.reason
    return queue(found.value as Found)
  }

  /** Resolves when the changes that wait for a lookup are queued. */
  async queued(): Promise<void> {
    await Promise.all(this.#lookups.values())
  }
}
