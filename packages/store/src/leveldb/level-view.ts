/** What a read sees of LevelDB: its present state or a snapshot, together with the entries that it could not take. */
import type { AbstractSnapshot } from 'abstract-level'
import type { ClassicLevel, IteratorOptions } from 'classic-level'
import { hasCode } from '../system/files.js'
import { type Reads, checkedReads } from './checked-reads.js'
import { GuardedReads } from './guarded-reads.js'
import type { OpenTables } from './open-tables.js'
import type { ReadGuard } from './read-guard.js'
import type { UnwrittenEntries } from './unwritten-entries.js'

type Bytes = Uint8Array
type Options = IteratorOptions<Bytes, Bytes>

export const views = { keyEncoding: 'view', valueEncoding: 'view' } as const

export interface ViewedLevel {
  readonly level: ClassicLevel<Bytes, Bytes>
  readonly tables: OpenTables
  readonly guard: ReadGuard
}

export class LevelView {
  readonly #options: typeof views & { snapshot?: AbstractSnapshot }

  constructor(
    private readonly store: ViewedLevel,
    private readonly unwritten?: UnwrittenEntries,
    private readonly snapshot?: AbstractSnapshot,
    /** That of the guard when the snapshot was made; 0 if it is not known. */
    private readonly newestTable = 0,
  ) {
    this.#options = snapshot === undefined ? views : { snapshot, ...views }
  }

  /** A view that later writes do not change. The caller closes it. */
  frozen(): LevelView {
    const { level, guard } = this.store
    return new LevelView(this.store, this.unwritten, level.snapshot(), guard.newestTable)
  }

  /** Small values, and pointers to large ones. If `provesItself` is true for a key, the caller verifies its value. */
  async getMany(
    keys: Bytes[],
    provesItself?: (key: Bytes) => boolean,
  ): Promise<(Bytes | undefined)[]> {
    const { level, guard } = this.store
    const newestTable = this.#newestTable
    const stored = await level.getMany(keys, this.#options).catch(async (error: unknown) => {
      if (hasCode(error, 'LEVEL_CORRUPTION')) for (const key of keys) await guard.checkKey(key)
      throw error
    })
    const intact = new Set<string>()
    for (let at = 0; at < keys.length; at++) {
      const [key, isFound] = [keys[at]!, stored[at] !== undefined]
      if (isFound && provesItself?.(key) === true) continue
      if (!guard.confirms(key, isFound, intact, newestTable)) await guard.checkKey(key, newestTable)
    }
    return this.unwritten?.correct(keys, stored) ?? stored
  }

  reads(options: Options): Reads {
    return this.unwritten?.merge(options, (wider) => this.#open(wider)) ?? this.#open(options)
  }

  /** The first entry of a range. */
  async first(range: Options): Promise<[key: Bytes, value: Bytes] | undefined> {
    const reads = this.reads({ limit: 1, ...range })
    try {
      return (await reads.nextv(1))[0]
    } finally {
      await reads.close()
    }
  }

  async close(): Promise<void> {
    await this.snapshot?.close()
  }

  get #newestTable(): number {
    return this.snapshot === undefined ? this.store.guard.newestTable : this.newestTable
  }

  #open(options: Options): Reads {
    const { level, tables, guard } = this.store
    const own = { ...options, ...this.#options, keys: true }
    const reads = tables.areAll() ? level.iterator(own) : checkedReads(level, own)
    return new GuardedReads(reads, guard, own, this.#newestTable)
  }
}
