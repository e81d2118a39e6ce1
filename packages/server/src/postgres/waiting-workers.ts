import { polledWorkersMax, tooManyPolledWorkers } from '../consume/polled-workers-limit.js'

/**
 * Counts the HTTP workers whose takes (requests for events) are open at this server. Between its requests, a worker is
 * only in the database.
 */
export class WaitingWorkers {
  /** The number of open takes, by the instance of their worker. */
  readonly #takes = new Map<string, number>()

  /** Returns the function that ends the take. Throws GOETHE_LIMIT for one worker too many. */
  add(instance: string): () => void {
    const takes = this.#takes.get(instance) ?? 0
    if (takes === 0 && this.#takes.size >= polledWorkersMax) throw tooManyPolledWorkers()
    this.#takes.set(instance, takes + 1)
    return () => {
      const left = this.#takes.get(instance)! - 1
      if (left === 0) this.#takes.delete(instance)
      else this.#takes.set(instance, left)
    }
  }
}
