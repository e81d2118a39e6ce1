/**
 * Knows which topics cannot have events. Before the log creates a topic, it makes sure that this is no old one
 * with a lost record. That search takes as long as the append. So a log that meets many new topics puts the
 * names in its index into a Bloom filter, some with each search, and then needs no more searches.
 */
import { endOfHash, labelHash } from '../format/label-hash.js'
import { idBytes } from '../format/record.js'
import { within } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { bytesOfText } from '../text/utf8.js'

/** A program that meets fewer new topics would not gain. */
const searchesMin = 128

/** A step takes a few milliseconds. */
const keysPerStep = 500

/** 1 MiB. With a million topics, one new topic in 40 still needs a search. */
const filterBits = 2 ** 23
const bitsPerName = 3

export class TopicCensus {
  readonly #store: Store
  #searches = 0
  #filter: Uint8Array | undefined
  /** Where the next step begins; undefined once the filter is complete. */
  #nextKey: Uint8Array | undefined
  #isReading = false

  constructor(store: Store) {
    this.#store = store
    this.#nextKey = store.keyspaces.index.prefix
  }

  /** True if the topic is known to have no events. */
  excludes(topic: string): boolean {
    if (this.#nextKey !== undefined) return false
    let hash = labelHash('tag', bytesOfText(topic))
    for (let left = bitsPerName; left > 0; left--, hash = endOfHash(hash)) {
      if ((this.#filter![(hash % filterBits) >>> 3]! & (1 << (hash & 7))) === 0) return true
    }
    return false
  }

  /** The record of a topic was written. */
  noteTopic(topic: string): void {
    if (this.#filter !== undefined) this.#add(labelHash('tag', bytesOfText(topic)))
  }

  /** A new topic has needed a search. Reads some more names if that happens often. */
  async noteSearch(): Promise<void> {
    if (++this.#searches < searchesMin || this.#nextKey === undefined || this.#isReading) return
    this.#filter ??= new Uint8Array(filterBits / 8)
    this.#isReading = true
    try {
      this.#nextKey = await this.#step(this.#nextKey)
    } catch {
      // Unreadable keys of other topics must not fail this call. The searches go on.
      this.#searches = 0
    } finally {
      this.#isReading = false
    }
  }

  /** Returns the key behind the last topic that it has met. */
  async #step(gte: Uint8Array): Promise<Uint8Array | undefined> {
    const { index } = this.#store.keyspaces
    const scan = this.#store.scan({ ...index.range(), gte }, { keysOnly: true, limit: keysPerStep })
    let last: Uint8Array | undefined
    for await (const entries of scan.batches()) {
      for (const [key] of entries)
        this.#add(labelHash('tag', key, index.prefix.length, key.length - idBytes - 1))
      last = entries.at(-1)![0]
    }
    return last && within(index.topicPrefix(index.topic(last))).lt
  }

  #add(first: number): void {
    for (let left = bitsPerName, hash = first; left > 0; left--, hash = endOfHash(hash))
      this.#filter![(hash % filterBits) >>> 3]! |= 1 << (hash & 7)
  }
}
