/** A leader of an earlier version stores no pending erasures. Its followers derive them from its writes, in memory. */
import { Block } from '../../contract/format/block.js'
import { mayHaveRedactions } from '../../contract/format/redaction-mark.js'
import { isBytes } from '../../contract/support/kinds.js'
import type { WrittenOperation } from '../store/database.js'
import { type EventSpan, pendingErasureEntry } from '../store/erasure-records.js'
import { trailingId } from '../store/keyspace.js'
import type { StoreEntry } from '../store/store-scan.js'
import type { Store } from '../store/store.js'

export class LeaderErasures {
  readonly #store: Store
  /** Events that the current write may have redacted or deleted, unless it has a pending erasure for them. */
  #spans: EventSpan[] = []

  constructor(store: Store) {
    this.#store = store
  }

  noteRewrite(topic: string, key: Uint8Array, bytes: Uint8Array): void {
    if (this.#store.root.localCopy === undefined) return
    const block = new Block(topic, bytes)
    if (mayHaveRedactions(block))
      this.#spans.push({ topic, firstId: block.firstId, lastId: trailingId(key) })
  }

  noteDeletion(topic: string, lastId: bigint): void {
    this.#spans.push({ topic, firstId: 0n, lastId })
  }

  notePendingErasure(): void {
    this.#spans = []
  }

  /** Ends a write, and returns the pending erasure that it lacks. */
  takeMissing(operations: readonly WrittenOperation[], lastId: bigint): StoreEntry | undefined {
    if (this.#spans.length === 0) return undefined
    const spans = this.#spans.splice(0)
    // A merge also writes blocks with redacted events, but no record of a topic.
    const hasTopic = operations.some(
      ({ encodedKey: key }) => isBytes(key) && this.#store.keyspaces.topics.owns(key),
    )
    return hasTopic ? pendingErasureEntry(this.#store, lastId, spans) : undefined
  }
}
