/**
 * Lists the topics from which events after an id were trimmed. Projections ask before their
 * transactions, and the usual answer, that there is none, needs no read.
 */
import { decodeTopicRecord } from '../../contract/format/topic-record.js'
import type { Store } from '../store/store.js'
import { reading } from '../store/stored-entry.js'
import { topicRange } from './topic-catalog.js'

/** About one for each projection. */
const prefixesMax = 1000

export class TrimmedTopics {
  readonly #store: Store
  readonly #recentId: () => bigint
  /** For each prefix, the highest trimmed id that a scan of all its topics has found. */
  readonly #scanned = new Map<string, bigint>()

  /** `recentId` returns the highest id that was trimmed since the log was opened. */
  constructor(store: Store, recentId: () => bigint) {
    this.#store = store
    this.#recentId = recentId
  }

  async names(
    id: bigint,
    prefix: string,
    after: string | undefined,
    limit: number,
  ): Promise<string[]> {
    // A reader may have met a trim that the store has not reported yet.
    await this.#store.written()
    const scannedId = this.#scanned.get(prefix)
    if (scannedId !== undefined && scannedId <= id && this.#recentId() <= id) return []
    const names: string[] = []
    let highestId = 0n
    for await (const [key, value] of this.#store.scan(topicRange(this.#store, prefix, after))) {
      const topic = this.#store.keyspaces.topics.text(key)
      const { trimmed } = reading('topics', key, topic, () => decodeTopicRecord(value))
      if (trimmed.sequence === 0) continue
      if (trimmed.id > highestId) highestId = trimmed.id
      if (trimmed.id > id) names.push(topic)
      if (names.length === limit) return names
    }
    if (this.#scanned.size === prefixesMax) this.#scanned.clear()
    if (after === undefined) this.#scanned.set(prefix, highestId)
    return names
  }
}
