/** The topics of which a log knows, without a call, that they have a retention. `decide` warns if it reads one. */
import type { Retention } from '../api/topic-api.js'

// A property reaches through the proxies of wrappers, and is the same for two copies of this package.
const retentionsOfLog = Symbol.for('@goethe/core/known-retentions')

/** If each entity has a topic with a retention, some of them are enough for a warning. */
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

type Topics = Pick<KnownRetentions, 'has'>

/** Lets `retentionsOf` find these topics, and returns them. */
export function shareRetentions<Known extends Topics>(log: object, topics: Known): Known {
  Object.defineProperty(log, retentionsOfLog, { value: topics })
  return topics
}

export function retentionsOf(log: object): Topics | undefined {
  return (log as { [retentionsOfLog]?: Topics })[retentionsOfLog]
}
