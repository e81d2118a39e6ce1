/** Follows the MANIFEST of an open LevelDB, and so knows its tables a moment after each compaction. */
import { type FSWatcher, watch } from 'node:fs'
import { open } from 'node:fs/promises'
import { basename } from 'node:path'
import { clearInterval, setInterval } from 'node:timers'
import { Serial } from '@goethe/core/internal/support'
import { readBytes } from '../system/files.js'
import { type LevelFiles, listLevelFiles } from './check-files.js'
import { type ListedTable, type SplitKey, decodeManifest } from './manifest.js'
import { pageBytes } from './records.js'

export interface ManifestListener {
  /** Called when the file may have changed. The listener should call `read`. */
  onWritten(): void
  /** Gets all tables, and the splits of the new records. */
  onRead(tables: ReadonlyMap<number, ListedTable>, splits: readonly SplitKey[]): void
}

const pollMs = 250

export class LiveManifest {
  readonly #listener: ManifestListener
  readonly #reading = new Serial()
  readonly #tables = new Map<number, ListedTable>()
  #path = ''
  /** Where the last record begins that was read. The first one repeats the MANIFEST before. */
  #readAt = 0
  #readBytes = 0
  #watcher: FSWatcher | undefined
  #poll: NodeJS.Timeout | undefined

  constructor(listener: ManifestListener) {
    this.#listener = listener
  }

  /** The last record that was read. */
  get position(): { manifest: string; offset: number } {
    return { manifest: basename(this.#path), offset: this.#readAt }
  }

  /** LevelDB must be open. */
  async start(directory: string): Promise<void> {
    this.#path = ((await listLevelFiles(directory)) as LevelFiles).manifest
    const { onWritten } = this.#listener
    const poll = (): void => void (this.#poll ??= setInterval(onWritten, pollMs).unref())
    try {
      this.#watcher = watch(this.#path, { persistent: false }, onWritten).on('error', poll)
    } catch {
      // The system limits the number of watches.
      poll()
    }
  }

  /** Reads the new records. */
  read(): Promise<void> {
    return this.#reading.run(async () => {
      const file = await open(this.#path)
      try {
        const { size } = await file.stat()
        if (size <= this.#readBytes) return
        const from = this.#readAt - (this.#readAt % pageBytes)
        const bytes = await readBytes(file.fd, from, size - from)
        const { splits, lastAt } = decodeManifest(bytes, this.#tables)
        const fresh = splits.filter(({ offset }) => from + offset > this.#readAt)
        this.#readAt = from + lastAt
        this.#readBytes = size
        this.#listener.onRead(this.#tables, fresh)
      } finally {
        await file.close()
      }
    })
  }

  close(): void {
    this.#watcher?.close()
    clearInterval(this.#poll)
  }
}
