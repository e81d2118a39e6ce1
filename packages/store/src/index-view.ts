/** What a read sees of LevelDB: its present state or a snapshot, together with the entries that it could not take. */
import type { AbstractIteratorOptions, AbstractSnapshot } from 'abstract-level'
import type { Index } from './index-writer.js'
import { type Reads, checkedReads } from './leveldb/checked-reads.js'
import type { OpenTables } from './leveldb/open-tables.js'
import type { UnwrittenEntries } from './unwritten-entries.js'

type Bytes = Uint8Array
type Options = AbstractIteratorOptions<Bytes, Bytes>

export const views = { keyEncoding: 'view', valueEncoding: 'view' } as const

export class IndexView {
  readonly #options: typeof views & { snapshot?: AbstractSnapshot }

  constructor(
    private readonly store: { readonly index: Index; readonly tables: OpenTables },
    private readonly unwritten?: UnwrittenEntries,
    private readonly snapshot?: AbstractSnapshot,
  ) {
    this.#options = snapshot === undefined ? views : { snapshot, ...views }
  }

  /** A view that later writes do not change. The caller closes it. */
  frozen(): IndexView {
    return new IndexView(this.store, this.unwritten, this.store.index.snapshot())
  }

  /** Small values, and pointers to large ones. */
  async getMany(keys: Bytes[]): Promise<(Bytes | undefined)[]> {
    const stored = await this.store.index.getMany(keys, this.#options)
    return this.unwritten?.correct(keys, stored) ?? stored
  }

  reads(options: Options): Reads {
    return this.unwritten?.merge(options, (wider) => this.#open(wider)) ?? this.#open(options)
  }

  async close(): Promise<void> {
    await this.snapshot?.close()
  }

  #open(options: Options): Reads {
    const { index, tables } = this.store
    const own = { ...options, ...this.#options }
    return tables.areAll() ? index.iterator(own) : checkedReads(index, own)
  }
}
