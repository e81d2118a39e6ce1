/**
 * The topics on which this program has set a retention. `decide` and `fold` go by them only beside a server or a schema of
 * release 0.14, which does not tell of retentions itself.
 */
import type { Retention } from '../api/topic-api.js'

// A property reaches through the proxies of wrappers, and is the same for two copies of this package.
const retentionsOfLog = Symbol.for('@goethe/core/known-retentions')

/** If each entity has a topic with a retention, some of them are enough to show the mistake. */
const topicsMax = 1000

export class KnownRetentions {
  readonly #topics = new Set<string>()

  has(topic: string): boolean {
    return this.#topics.has(topic)
  }

  note(topic: string, retention: Retention | null): void {
    if (retention === null) this.#topics.delete(topic)
    else if (this.#topics.size < topicsMax) this.#topics.add(topic)
  }
}

/** Returns a new list, which `retentionsOf` finds. */
export function shareRetentions(log: object): KnownRetentions {
  const retentions = new KnownRetentions()
  Object.defineProperty(log, retentionsOfLog, { value: retentions })
  return retentions
}

export function retentionsOf(log: object): KnownRetentions | undefined {
  return (log as { [retentionsOfLog]?: KnownRetentions })[retentionsOfLog]
}
