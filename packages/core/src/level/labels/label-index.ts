/**
 * Knows which blocks may have an event with some label, which is a type or a tag. The labels of the last commits are in
 * memory. A background job merges older ones into sections in the store: each covers a range of commits, and is divided
 * into parts by the hashes of the labels. The index learns of both from the writes of the store, whoever made them.
 */
import type { ByteCache } from '../byte-cache.js'
import { type Keyspace, within } from '../store/keyspace.js'
import {
  type BlockLabels,
  type Section,
  decodeCommitLabels,
  decodeSection,
  readKey,
} from './label-records.js'
import { RecentLabels } from './recent-labels.js'
import type { Store } from '../store/store.js'
import { decoded } from '../store/stored-entry.js'

export interface KnownSection extends Section {
  /** The key of its first part in the cache. Those of the others count down from it. */
  readonly cacheKey: number
}

export class LabelIndex {
  readonly #store: Store
  readonly #labels: Keyspace
  readonly recent = new RecentLabels()
  /** Has parts of sections that searches have read. */
  readonly cache: ByteCache
  /** In the order of the log. */
  #sections: KnownSection[] = []
  #nextCacheKey = -1
  #unknown: { first: bigint; last: bigint }[] = []
  /** Writes before the end of `load`, in their order; undefined after that. */
  #pending: [key: Uint8Array, value: Uint8Array | undefined][] | undefined = []
  /** Called when the labels of a commit were added. */
  onGrowth: () => void = () => undefined

  constructor(store: Store, cache: ByteCache) {
    this.#store = store
    this.cache = cache
    this.#labels = store.keyspaces.labels
  }

  get sections(): readonly KnownSection[] {
    return this.#sections
  }

  /** The ids of recent commits whose labels are damaged. Their blocks may have any label. */
  get unknown(): readonly { first: bigint; last: bigint }[] {
    return this.#unknown
  }

  /** Reads what is stored, if there can be labels. Writes may arrive meanwhile. */
  async load(hasLabels: boolean): Promise<void> {
    // The sections ('s') come first, so that the labels of commits ('c') that they cover are left out.
    for (const kind of hasLabels ? ['s', 'c'] : []) {
      const range = within(this.#labels.key(kind))
      for await (const [key, value] of this.#store.scan(range)) this.#take(key, value)
    }
    const pending = this.#pending ?? []
    this.#pending = undefined
    for (const [key, value] of pending) this.#take(key, value)
  }

  /** Takes note of a written entry; undefined for a deleted one. */
  noteWrite(key: Uint8Array, value: Uint8Array | undefined): void {
    if (this.#pending !== undefined) this.#pending.push([key, value])
    else this.#take(key, value)
  }

  #take(key: Uint8Array, value: Uint8Array | undefined): void {
    const { kind, level, id } = readKey(this.#labels, key)
    // The key of a section begins with 's', and that of the labels of one commit with 'c'.
    if (kind === 's') {
      this.#sections = this.#sections.filter(
        (other) => other.lastId !== id || other.level !== level,
      )
      if (value !== undefined) this.#addSection({ level, lastId: id }, value)
    } else if (kind === 'c' && value !== undefined) {
      const blocks = decoded(() => decodeCommitLabels(value))
      if (!(blocks instanceof Error)) this.#addCommit(blocks)
      else if (id > this.#lastId()) this.#unknown.push({ first: this.#lastId() + 1n, last: id })
    }
  }

  #addSection(name: Pick<Section, 'level' | 'lastId'>, value: Uint8Array): void {
    const read = decoded(() => decodeSection(name, value))
    const section =
      read instanceof Error ? { ...name, blocks: 0, partBits: 0, isDamaged: true } : read
    const known = { ...section, cacheKey: this.#nextCacheKey }
    this.#nextCacheKey -= 2 ** section.partBits
    const at = this.#sections.findIndex(({ lastId }) => lastId > section.lastId)
    this.#sections.splice(at === -1 ? this.#sections.length : at, 0, known)
    this.recent.dropTo(section.lastId)
    this.#unknown = this.#unknown.filter(({ last }) => last > section.lastId)
  }

  #lastId(): bigint {
    return this.recent.lastId ?? this.#sections.at(-1)?.lastId ?? 0n
  }

  #addCommit(blocks: readonly BlockLabels[]): void {
    const known = this.#lastId()
    for (const block of blocks) if (block.id > known) this.recent.add(block)
    this.onGrowth()
  }
}
