/**
 * Lists the topics from which events after an id were trimmed. Projections ask before their transactions, and clients
 * between the requests of a read. A prefix may have a million topics, of which few are trimmed. So one scan of the
 * prefix finds those, and later answers read only their records and those of the topics that were trimmed since.
 */
import { decodeTopicRecord } from '../../contract/format/topic-record.js'
import { compareBytes } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { reading } from '../store/stored-entry.js'
import { topicRange } from './topic-catalog.js'
import { knownTrimsMax, scannedPrefixesMax } from './tuning.js'

export class TrimmedTopics {
  readonly #store: Store
  /** The prefixes of which a scan has passed all topics. */
  readonly #scanned = new Set<string>()
  /** Each topic of these prefixes that has lost events beyond `#floorId`, with its last lost id. A scan may add one that was just deleted. */
  readonly #known = new Map<string, bigint>()
  #floorId = 0n
  #highestId = 0n

  constructor(store: Store) {
    this.#store = store
  }

  /** Says that a topic has no events up to this id any more. */
  note(topic: string, id: bigint): void {
    if (id <= this.#floorId || id <= (this.#known.get(topic) ?? 0n)) return
    if (id > this.#highestId) this.#highestId = id
    if (this.#known.set(topic, id).size <= knownTrimsMax) return
    this.#floorId = BigUint64Array.from(this.#known.values()).sort()[knownTrimsMax / 2]!
    for (const [one, lostId] of this.#known) if (lostId <= this.#floorId) this.#known.delete(one)
  }

  /** Says that a topic is deleted. */
  forget(topic: string): void {
    this.#known.delete(topic)
  }

  async names(
    id: bigint,
    prefix: string,
    after: string | undefined,
    limit: number,
  ): Promise<string[]> {
    // A reader may have met a trim that the store has not reported yet.
    await this.#store.written()
    const isKnown = id >= this.#floorId && (this.#scanned.has(prefix) || this.#scanned.has(''))
    if (!isKnown) return this.#scan(id, prefix, after, limit)
    return id >= this.#highestId ? [] : this.#lookUp(id, prefix, after, limit)
  }

  async #lookUp(
    id: bigint,
    prefix: string,
    after: string | undefined,
    limit: number,
  ): Promise<string[]> {
    const { topics } = this.#store.keyspaces
    const afterKey = after === undefined ? undefined : topics.key(after)
    const keys = [...this.#known]
      .filter(([topic, lostId]) => lostId > id && topic.startsWith(prefix))
      .map(([topic]) => topics.key(topic))
      .filter((key) => afterKey === undefined || compareBytes(key, afterKey) > 0)
      .sort(compareBytes)
    const names: string[] = []
    while (keys.length > 0 && names.length < limit) {
      const some = keys.splice(0, limit)
      for (const [at, value] of (await this.#store.getMany(some)).entries()) {
        const record = value && this.#decode(some[at]!, value)
        if (record !== undefined && record.trimmedId > id) names.push(record.topic)
      }
    }
    return names.slice(0, limit)
  }

  async #scan(
    id: bigint,
    prefix: string,
    after: string | undefined,
    limit: number,
  ): Promise<string[]> {
    const names: string[] = []
    for await (const [key, value] of this.#store.scan(topicRange(this.#store, prefix, after))) {
      const { topic, trimmedId } = this.#decode(key, value)
      this.note(topic, trimmedId)
      if (trimmedId > id) names.push(topic)
      if (names.length === limit) return names
    }
    if (this.#scanned.size === scannedPrefixesMax) this.#scanned.clear()
    if (after === undefined) this.#scanned.add(prefix)
    return names
  }

  /** `trimmedId` is 0n if the topic has all its events. */
  #decode(key: Uint8Array, value: Uint8Array): { topic: string; trimmedId: bigint } {
    const topic = this.#store.keyspaces.topics.text(key)
    const { trimmed } = reading('topics', key, topic, () => decodeTopicRecord(value))
    return { topic, trimmedId: trimmed.sequence === 0 ? 0n : trimmed.id }
  }
}
