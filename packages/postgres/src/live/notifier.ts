import type { Database } from '../database/database.js'

/**
 * Tells the processes that listen about this one's appends. It uses a statement of its own: PostgreSQL lets only one
 * commit with a notification run at a time, and an error of that commit must not look like a refused append.
 */
export class Notifier {
  readonly #database: Database
  readonly #channel: string
  #isSending = false
  #isDue = false

  constructor(database: Database, channel: string) {
    this.#database = database
    this.#channel = channel
  }

  notify(): void {
    this.#isDue = true
    if (!this.#isSending) void this.#send()
  }

  async #send(): Promise<void> {
    this.#isSending = true
    while (this.#isDue) {
      this.#isDue = false
      // A notification is only a hint, and the next poll makes up for a lost one.
      await this.#database
        .read('select pg_notify($1, $2)', [this.#channel, this.#database.caller])
        .catch(() => undefined)
    }
    this.#isSending = false
  }
}
