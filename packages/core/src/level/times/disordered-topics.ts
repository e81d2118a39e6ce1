/**
 * Tells which topics have events whose times are out of order, and remembers its last answers. The writes of the store
 * update them. Such a topic has a key in the `times` sublevel, with the id of its last such event.
 */
import type { CheckedTopics } from '../../contract/arguments/position.js'
import { mergedTopicsMax } from '../../contract/tuning.js'
import type { Store } from '../store/store.js'
import { knownOrdersMax, knownPrefixesMax } from './tuning.js'
import { lastIdKey, topicOfLastIdKey } from './time-records.js'

export class DisorderedTopics {
  readonly #store: Store
  readonly #ofTopics = new Map<string, boolean>()
  /** The first of the topics with a prefix, from a search with this limit. */
  readonly #ofPrefixes = new Map<string, { topics: readonly string[]; limit: number }>()
  /** A search during a write may be outdated, so it is not remembered. */
  #changes = 0

  constructor(store: Store) {
    this.#store = store
  }

  /** Whether any of the topics has such events; undefined if that needs a read. */
  peek(topics: CheckedTopics): boolean | undefined {
    if (topics.type === 'topic') return this.#ofTopics.get(topics.topic)
    if (topics.type === 'prefix') {
      const known = this.#ofPrefixes.get(topics.prefix)
      return known && known.topics.length > 0
    }
    const known = topics.topics.map((topic) => this.#ofTopics.get(topic))
    return known.includes(true) || (known.includes(undefined) ? undefined : false)
  }

  /** Like `peek`, but it also reads the store if that needs no wait. */
  hasNow(topic: string): boolean | undefined {
    const known = this.#ofTopics.get(topic)
    if (known !== undefined) return known
    const values = this.#store.getNow([lastIdKey(this.#store.keyspaces.times, topic)])
    if (values !== undefined) this.#remember(topic, values[0] !== undefined)
    return this.#ofTopics.get(topic)
  }

  async find(topics: CheckedTopics, limit: number): Promise<readonly string[]> {
    const found = await (topics.type === 'prefix'
      ? this.#withPrefix(topics.prefix, limit)
      : this.#among(topics.type === 'topic' ? [topics.topic] : topics.topics))
    return found.length > limit ? found.slice(0, limit) : found
  }

  /** Takes note of a write that has stored or deleted the last id of a topic. */
  noteWrite(key: Uint8Array, isStored: boolean): void {
    const topic = topicOfLastIdKey(this.#store.keyspaces.times, key)
    this.#changes++
    this.#remember(topic, isStored)
    for (const [prefix, { topics, limit }] of this.#ofPrefixes) {
      if (!topic.startsWith(prefix) || topics.includes(topic) === isStored) continue
      if (!isStored || topics.length < limit) this.#ofPrefixes.delete(prefix)
    }
  }

  async #among(topics: readonly string[]): Promise<readonly string[]> {
    const known = topics.map((topic) => this.#ofTopics.get(topic))
    if (!known.includes(undefined)) return topics.filter((_, at) => known[at])
    const { times } = this.#store.keyspaces
    const changes = this.#changes
    const values = await this.#store.getMany(topics.map((topic) => lastIdKey(times, topic)))
    if (changes === this.#changes)
      for (const [at, topic] of topics.entries()) this.#remember(topic, values[at] !== undefined)
    return topics.filter((_, at) => values[at] !== undefined)
  }

  async #withPrefix(prefix: string, limit: number): Promise<readonly string[]> {
    const known = this.#ofPrefixes.get(prefix)
    if (known !== undefined && (known.limit >= limit || known.topics.length < known.limit))
      return known.topics
    const { times } = this.#store.keyspaces
    const changes = this.#changes
    const topics: string[] = []
    // The key of a topic's last id is 't' and its name.
    const scan = this.#store.scan(times.rangeOf(`t${prefix}`), { keysOnly: true, limit })
    for await (const [key] of scan) topics.push(topicOfLastIdKey(times, key))
    // A long list would take much memory, and would slow each write down.
    if (limit > mergedTopicsMax + 1) return topics
    if (this.#ofPrefixes.size >= knownPrefixesMax) this.#ofPrefixes.clear()
    if (changes === this.#changes) this.#ofPrefixes.set(prefix, { topics, limit })
    return topics
  }

  #remember(topic: string, isDisordered: boolean): void {
    if (this.#ofTopics.size >= knownOrdersMax) this.#ofTopics.clear()
    this.#ofTopics.set(topic, isDisordered)
  }
}
