import type { LogEvent } from '../api/log-event.js'

/**
 * The shortest start of a read that has an event of each of its topics. Events go only from the start of a topic, so a
 * log that still has this part has all events of the read.
 */
export class ReadHead {
  readonly topics = new Set<string>()
  firstId: bigint | undefined
  lastId: bigint | undefined
  length = 0
  #added = 0

  /** Takes the next event of the read. */
  add({ id, topic }: LogEvent): void {
    this.#added++
    if (this.topics.has(topic)) return
    this.topics.add(topic)
    this.firstId ??= id
    this.lastId = id
    this.length = this.#added
  }
}
