/**
 * A compaction copies damaged entries to new tables with valid checksums, and deletes the old tables. No check
 * before it can rule that out. So the store keeps tables open, and checks each once more after LevelDB has
 * replaced it: an open file can still be read after its deletion.
 */
import { closeSync, openSync } from 'node:fs'
import { Serial, nextTurn } from '@goethe/core/internal/support'
import type { PinnedDirectory } from '../directory/pinned-directory.js'
import { type Compaction, compactedTables } from './compacted-tables.js'
import { levelFileName } from './file-names.js'
import type { ListedTable } from './manifest.js'
import { Table } from './table.js'
import { TableBuffer } from './table-buffer.js'

interface OpenTable extends ListedTable {
  readonly file: number
}

/** Each takes a descriptor. Most tables have 2 MiB, and compactions take those of the upper levels most often. */
export const watchedTablesMax = 128

/** About a millisecond of work. */
const bytesPerTurn = 1024 * 1024

export class ReplacedTables {
  readonly #directory: PinnedDirectory
  readonly #checks = new Serial()
  readonly #watched = new Map<number, OpenTable>()
  readonly #replaced: OpenTable[] = []
  #listed: readonly ListedTable[] = []
  #expected: Compaction = 'level 0'
  #damaged: string | undefined
  #isClosed = false

  constructor(directory: PinnedDirectory) {
    this.#directory = directory
  }

  /** Takes the tables that LevelDB has now. */
  follow(tables: Iterable<ListedTable>): void {
    this.#listed = [...tables].sort((one, other) => one.level - other.level)
    const numbers = new Set(this.#listed.map(({ number }) => number))
    for (const table of this.#watched.values()) {
      if (numbers.has(table.number)) continue
      this.#watched.delete(table.number)
      this.#replaced.push(table)
    }
    this.#watch()
  }

  /** Prefers the tables of a compaction that is about to begin. */
  expect(compaction: Compaction): void {
    this.#expected = compaction
    this.#watch()
  }

  /** Checks the tables that were replaced. Resolves with the name of the first one that was ever found damaged. */
  check(): Promise<string | undefined> {
    return this.#checks.run(async () => {
      const buffer = new TableBuffer()
      for (let table; (table = this.#replaced.pop());) {
        try {
          if (!(await hasIntactEntries(table, buffer)))
            this.#damaged ??= levelFileName(table.number, 'ldb')
        } finally {
          closeSync(table.file)
        }
      }
      return this.#damaged
    })
  }

  close(): void {
    this.#isClosed = true
    for (const { file } of [...this.#watched.values(), ...this.#replaced.splice(0)]) closeSync(file)
    this.#watched.clear()
  }

  #watch(): void {
    if (this.#isClosed) return
    const ordered = new Set([...compactedTables(this.#listed, this.#expected), ...this.#listed])
    const wanted = [...ordered].slice(0, watchedTablesMax)
    const numbers = new Set(wanted.map(({ number }) => number))
    for (const { number, file } of this.#watched.values()) {
      if (numbers.has(number)) continue
      this.#watched.delete(number)
      closeSync(file)
    }
    for (const table of wanted) if (!this.#watched.has(table.number)) this.#open(table)
  }

  #open(table: ListedTable): void {
    try {
      const path = this.#directory.pathToInspect(levelFileName(table.number, 'ldb'))
      this.#watched.set(table.number, { file: openSync(path, 'r'), ...table })
    } catch {
      // A compaction may have replaced the table. And a lack of descriptors must not fail reads or writes.
    }
  }
}

/** A compaction does not read the filters, which follow the entries. It does copy a single flipped bit. */
async function hasIntactEntries({ file, bytes }: OpenTable, buffer: TableBuffer): Promise<boolean> {
  const table = new Table(await buffer.read(file, bytes))
  let pauseAt = bytesPerTurn
  for (const { offset, hasEntries, isIntact } of table.blocks()) {
    if (!hasEntries) break
    if (!isIntact || table.corrected.length > 0) return false
    if (offset < pauseAt) continue
    pauseAt = offset + bytesPerTurn
    await nextTurn()
  }
  return true
}
