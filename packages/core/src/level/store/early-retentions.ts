/**
 * The retentions of topics that have no events yet. Such a topic has no record, so its retention waits in a meta entry.
 * The commit that creates the topic moves it into the record. A commit reads nothing, so the entries are in memory too.
 */
import type { Retention } from '../../contract/api/topic-api.js'
import {
  decodeRetention,
  encodeRetention,
  isSameRetention,
} from '../../contract/format/topic-record.js'
import { type Keyspaces, isWithin, within } from './keyspace.js'
import type { Store, StoreOperation } from './store.js'
import { decoded } from './stored-entry.js'

const keyStart = 'retention:'

export function earlyRetentionKey({ meta }: Keyspaces, topic: string): Uint8Array {
  return meta.key(keyStart + topic)
}

export class EarlyRetentions {
  readonly #store: Store
  readonly #range: ReturnType<typeof within>
  /** A damaged entry has null, so its topic keeps all events. `verify` reports it. */
  readonly #byTopic = new Map<string, Retention | null>()

  constructor(store: Store) {
    this.#store = store
    this.#range = within(earlyRetentionKey(store.keyspaces, ''))
  }

  get byTopic(): ReadonlyMap<string, Retention | null> {
    return this.#byTopic
  }

  async load(): Promise<void> {
    for await (const [key, value] of this.#store.scan(this.#range)) this.noteWrite(key, value)
  }

  /** Takes note of a meta entry that was written or deleted. */
  noteWrite(key: Uint8Array, value: Uint8Array | undefined): void {
    if (!isWithin(key, this.#range)) return
    const topic = this.#store.keyspaces.meta.text(key).slice(keyStart.length)
    const retention = value && decoded(() => decodeRetention(value))
    if (retention === undefined) this.#byTopic.delete(topic)
    else this.#byTopic.set(topic, retention instanceof Error ? null : retention)
  }

  /** The operations that store the entry of a topic, or remove it. There are none if the entry is already right. */
  operations(topic: string, retention: Retention | null): StoreOperation[] {
    const key = earlyRetentionKey(this.#store.keyspaces, topic)
    if (retention === null) return this.#byTopic.has(topic) ? [{ type: 'del', key }] : []
    if (isSameRetention(retention, this.#byTopic.get(topic) ?? null)) return []
    return [{ type: 'put', key, value: encodeRetention(retention) }]
  }

  /** The entries of a snapshot. An earlier release may have created a topic and left its entry, which does not count. */
  static async *in(
    store: Store,
    snapshot: ReturnType<Store['snapshot']>,
  ): AsyncGenerator<[string, Retention]> {
    const stored = new EarlyRetentions(store)
    for await (const [key, value] of store.scan(stored.#range, { snapshot }))
      stored.noteWrite(key, value)
    for (const [topic, retention] of stored.byTopic) {
      const record = await store.get(store.keyspaces.topics.key(topic), snapshot)
      if (retention !== null && record === undefined) yield [topic, retention]
    }
  }
}
