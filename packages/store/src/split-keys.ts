/**
 * Guards against a fault of LevelDB 1.20. While a snapshot or an iterator is open, a compaction keeps several
 * versions of a key, and may split them between two tables. A later compaction can take the first table alone.
 * Then the older version counts again, and a deleted key returns.
 *
 * The MANIFEST shows each split. The store writes the newest version of that key again, above all others.
 */
import { type FSWatcher, watch } from 'node:fs'
import { open } from 'node:fs/promises'
import { basename } from 'node:path'
import { Serial } from '@goethe/core/contract'
import { readBytes } from './files.js'
import type { Index } from './index-writer.js'
import { type LevelFiles, listLevelFiles } from './leveldb/check-files.js'
import { type SplitKey, decodeManifest } from './leveldb/manifest.js'
import { newestEntries } from './leveldb/newest-entries.js'
import { pageBytes } from './leveldb/records.js'
import type { StoreState } from './store-state.js'
import type { Writer } from './writer.js'

export class SplitKeys {
  /** Grows with each repair. A snapshot from before it may still see an old version. */
  repairs = 0
  readonly #index: Index
  readonly #writer: Writer
  readonly #reading = new Serial()
  readonly #mending = new Serial()
  readonly #pending: SplitKey[]
  #manifest = ''
  /** Where the last record begins that was read. The first one repeats the MANIFEST before. */
  #readAt = 0
  #readBytes = 0
  #watcher: FSWatcher | undefined

  /** `earlier` are those that the last process may have left. */
  constructor(index: Index, writer: Writer, earlier: readonly SplitKey[]) {
    this.#index = index
    this.#writer = writer
    this.#pending = [...earlier]
  }

  /** The last record of the MANIFEST that was read, unless one of its keys waits. */
  get mended(): StoreState['mended'] {
    return this.#pending.length > 0
      ? undefined
      : { manifest: basename(this.#manifest), offset: this.#readAt }
  }

  /** LevelDB must be open. `onChange` is called after each compaction. */
  async start(onChange: () => void): Promise<void> {
    this.#manifest = ((await listLevelFiles(this.#index.location)) as LevelFiles).manifest
    try {
      this.#watcher = watch(this.#manifest, { persistent: false }, onChange).on('error', onChange)
    } catch {
      // Each checkpoint looks too.
    }
    await this.mend()
  }

  /** True if a read that has ended may have seen an old version. */
  async arePending(): Promise<boolean> {
    await this.#reading.run(() => this.#readManifest())
    return this.#pending.length > 0
  }

  /** Writes the split keys again. */
  mend(): Promise<void> {
    return this.#mending.run(async () => {
      if (!(await this.arePending())) return
      const count = this.#pending.length
      const splits = [
        ...new Map(this.#pending.map((one) => [one.key.toString('latin1'), one])).values(),
      ]
      const keys = splits.map(({ key }) => key)
      await this.#writer.rewrite(keys, async () => {
        const newest = await newestEntries(this.#index.location, keys)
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

  close(): void {
    this.#watcher?.close()
  }

  async #readManifest(): Promise<void> {
    const file = await open(this.#manifest)
    try {
      const { size } = await file.stat()
      if (size <= this.#readBytes) return
      const from = this.#readAt - (this.#readAt % pageBytes)
      const { splits, lastAt } = decodeManifest(await readBytes(file.fd, from, size - from))
      this.#pending.push(...splits.filter(({ offset }) => from + offset > this.#readAt))
      this.#readAt = from + lastAt
      this.#readBytes = size
    } finally {
      await file.close()
    }
  }
}
