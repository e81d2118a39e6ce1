/** Tells a running trim that a cursor has begun to keep more events of its topic. Holds of other topics do not disturb it. */
import { topicsOfCursor } from '../../contract/arguments/cursor-topics.js'
import { selects } from '../../contract/arguments/position.js'

export class HoldWatches {
  readonly #watches = new Map<string, Set<{ hasGrown: boolean }>>()

  /** Runs the work. Its argument tells whether a hold of the topic has been set or moved back since the work began. */
  async during<Result>(
    topic: string,
    work: (hasGrown: () => boolean) => Promise<Result>,
  ): Promise<Result> {
    const watch = { hasGrown: false }
    const watches = this.#watches.getOrInsert(topic, new Set()).add(watch)
    try {
      return await work(() => watch.hasGrown)
    } finally {
      watches.delete(watch)
      if (watches.size === 0) this.#watches.delete(topic)
    }
  }

  /** Call this once the cursor is stored, with the name of its topics. */
  note(cursorTopics: string): void {
    if (this.#watches.size === 0) return
    const topics = topicsOfCursor(cursorTopics)
    for (const [topic, watches] of this.#watches) {
      if (selects(topics, topic)) for (const watch of watches) watch.hasGrown = true
    }
  }
}
