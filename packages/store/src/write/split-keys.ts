/**
 * Guards against a fault of LevelDB 1.20. While a snapshot or an iterator is open, a compaction keeps several
 * versions of a key, and may split them between two tables. A later compaction can take the first table alone.
 * Then the older version counts again, and a deleted key returns.
 *
 * The MANIFEST shows each split. The store writes the newest version of that key again, above all others.
 */
import { Serial } from '@goethe/core/internal/support'
import type { Level } from './level-writer.js'
import type { LiveManifest } from '../leveldb/live-manifest.js'
import type { SplitKey } from '../leveldb/manifest.js'
import { newestEntries } from '../leveldb/newest-entries.js'
import type { StoreState } from '../format/store-state.js'
import type { Writer } from './writer.js'

export class SplitKeys {
  /** Grows with each repair. A snapshot from before it may still see an old version. */
  repairs = 0
  readonly #level: Level
  readonly #writer: Writer
  readonly #manifest: LiveManifest
  readonly #rewrites = new Serial()
  readonly #pending: SplitKey[] = []

  constructor(level: Level, writer: Writer, manifest: LiveManifest) {
    this.#level = level
    this.#writer = writer
    this.#manifest = manifest
  }

  /** The last record of the MANIFEST that was read, unless one of its keys waits. */
  get mended(): StoreState['mended'] {
    return this.#pending.length > 0 ? undefined : this.#manifest.position
  }

  add(splits: readonly SplitKey[]): void {
    this.#pending.push(...splits)
  }

  /** True if a read that has ended may have seen an old version. */
  async arePending(): Promise<boolean> {
    await this.#manifest.read()
    return this.#pending.length > 0
  }

  /** Writes the split keys again. */
  mend(): Promise<void> {
    return this.#rewrites.run(async () => {
      if (!(await this.arePending())) return
      const count = this.#pending.length
      const splits = [
        ...new Map(this.#pending.map((one) => [one.key.toString('latin1'), one])).values(),
      ]
      const keys = splits.map(({ key }) => key)
      await this.#writer.rewrite(keys, async () => {
        const newest = await newestEntries(this.#level.location, keys)
        // Only a deletion disappears while an older version stays.
        return splits.map(({ key }, at) => {
          const isDeleted = this.#pending.some(
            (one) => one.key.equals(key) && one.sequence > (newest[at]?.sequence ?? 0),
          )
          return isDeleted ? undefined : newest[at]?.value
        })
      })
      this.#pending.splice(0, count)
      this.repairs++
    })
  }
}
