/**
 * LevelDB compares no checksum when it reads, and takes a damaged block for missing keys. So after each read, the store
 * compares the blocks that LevelDB has used. The system has them in memory then.
 */
import { closeSync, openSync, readSync } from 'node:fs'
import { ByteCache } from '@goethe/core/internal/level'
import { nextTurn } from '@goethe/core/internal/support'
import type { BusyLoop } from '../system/busy-loop.js'
import { damagedAt } from '../damage.js'
import { closeFile, hasCode, openFile, readBytes } from '../system/files.js'
import { Pace } from '../system/pace.js'
import type { PinnedDirectory } from '../directory/pinned-directory.js'
import { bloomHash } from './bloom-filter.js'
import { levelFileName } from './file-names.js'
import type { ListedTable } from './manifest.js'
import { type TableSpan, TableLayout, type Versions, spanBytesMax } from './table-layout.js'
import { TableLevels } from './table-levels.js'

type Bytes = Uint8Array

interface ReadGuardOptions {
  readonly directory: PinnedDirectory
  readonly loop: BusyLoop
  /** Stops the store, and resolves with the error for the read. */
  onDamage(finding: string): Promise<Error>
}

/** A layout tells which spans of a table's file a read of some keys uses. It takes about 3 % of its table. */
const layoutBytesMax = 32 * 1024 * 1024

/** Opening a table takes longer than the check of a block. */
const openTablesMax = 8

export class ReadGuard {
  readonly #options: ReadGuardOptions
  /** Reads at once while the disk is fast, and otherwise leaves the read to the thread pool. */
  readonly #pace = new Pace(2)
  readonly #layouts = new ByteCache(layoutBytesMax)
  readonly #loading = new Map<number, Promise<TableLayout | undefined>>()
  /** Only reads that end at once use these descriptors, so they can close at any time. */
  readonly #files = new Map<number, number>()
  readonly #buffer = Buffer.allocUnsafeSlow(spanBytesMax)
  #numbers = new Set<number>()
  #levels = new TableLevels([])
  #newestTable = 0

  constructor(options: ReadGuardOptions) {
    this.#options = options
  }

  /**
   * The highest number of a table so far. A read or snapshot that begins now gets the newest version of a key from each
   * table up to this one. Later tables may have versions that it must pass. The checks take this as `newestTable`.
   */
  get newestTable(): number {
    return this.#newestTable
  }

  /** Takes the tables that LevelDB has now. */
  follow(tables: ReadonlyMap<number, ListedTable>): void {
    for (const number of this.#numbers) if (!tables.has(number)) this.#layouts.delete(number)
    this.#numbers = new Set(tables.keys())
    for (const number of this.#numbers) this.#newestTable = Math.max(this.#newestTable, number)
    this.#levels = new TableLevels(tables.values())
    this.#closeFiles()
  }

  /** True if LevelDB's answer for a key was right. After false, `checkKey` must tell. The keys of one read share `intact`. */
  confirms(
    key: Bytes,
    isFound: boolean,
    intact?: Set<string>,
    newestTable = this.#newestTable,
  ): boolean {
    const tables = this.#levels.withKey(key)
    if (tables.length === 0) return true
    const hash = bloomHash(key)
    let holders = 0
    for (const { number } of tables) {
      const layout = this.#layouts.get(number) as TableLayout | undefined
      if (layout === undefined) return false
      const spans: TableSpan[] = []
      layout.addForKey(spans, key, hash, !isFound, versionsIn(number, newestTable))
      // A damaged filter can hide a key. If LevelDB has found one, that matters only if it has several versions.
      if (spans.length > 0 && isFound && ++holders > 1)
        return this.confirms(key, false, intact, newestTable)
      for (const span of spans) {
        if (intact?.has(`${number} ${span.offset}`) === true) continue
        if (!this.#isIntactNow(number, span)) return false
        intact?.add(`${number} ${span.offset}`)
      }
    }
    return true
  }

  /** Rejects with GOETHE_CORRUPT if a search for a key has met damage. */
  checkKey(key: Bytes, newestTable = 0): Promise<void> {
    return this.#check(this.#levels.withKey(key), (layout, spans, number) =>
      layout.addForKey(spans, key, bloomHash(key), true, versionsIn(number, newestTable)),
    )
  }

  /** The same for a scan between two keys, inclusive. Without `newestTable`, the scan has passed all versions of `high`. */
  checkRange(
    low: Bytes | undefined,
    high: Bytes | undefined,
    reverse: boolean,
    newestTable = 0,
  ): Promise<void> {
    return this.#check(this.#levels.forScan(low, high, reverse), (layout, spans, number) =>
      layout.addForRange(spans, low, high, reverse, versionsIn(number, newestTable)),
    )
  }

  close(): void {
    this.follow(new Map())
  }

  async #check(
    tables: readonly ListedTable[],
    add: (layout: TableLayout, spans: TableSpan[], number: number) => void,
  ): Promise<void> {
    for (const table of tables) {
      const { number } = table
      const spans: TableSpan[] = []
      const layout = (this.#layouts.get(number) as TableLayout) ?? (await this.#load(table))
      if (layout !== undefined) add(layout, spans, number)
      for (const span of spans) {
        if (this.#options.loop.needsTurn()) await nextTurn()
        if (this.#isIntactNow(number, span)) continue
        await this.#verified(number, span.offset, async (file) => {
          const bytes = await readBytes(file, span.offset, span.length)
          return (bytes.length === span.length && span.isIntact(bytes)) || undefined
        })
      }
    }
  }

  #load({ number, bytes }: ListedTable): Promise<TableLayout | undefined> {
    const loading =
      this.#loading.get(number) ??
      this.#verified(number, bytes, async (file) => {
        const layout = await TableLayout.read(file, bytes)
        if (layout !== undefined && this.#numbers.has(number))
          this.#layouts.set(number, layout, layout.memoryBytes)
        return layout
      }).finally(() => this.#loading.delete(number))
    this.#loading.set(number, loading)
    return loading
  }

  /** `read` resolves with undefined for damage. This resolves with undefined if the table cannot be checked. */
  async #verified<Result>(
    number: number,
    offset: number,
    read: (file: number) => Promise<Result | undefined>,
  ): Promise<Result | undefined> {
    const { directory, onDamage } = this.#options
    if (!this.#numbers.has(number)) return undefined
    const path = this.#pathOf(number)
    try {
      const file = await openFile(path, 'r')
      try {
        const result = await read(file)
        if (result !== undefined) return result
      } finally {
        await closeFile(file)
      }
    } catch (error) {
      // A compaction may have replaced the table. And a lack of descriptors must not fail reads or writes.
      if (hasCode(error, 'ENOENT', 'EMFILE', 'ENFILE', 'EACCES')) return undefined
      if (!hasCode(error, 'EIO')) throw error
    }
    const finding = damagedAt(path, offset, 'a block near it does not match its checksum')
    throw await onDamage(directory.withPath(finding))
  }

  #isIntactNow(number: number, { offset, length, isIntact }: TableSpan): boolean {
    if (length > spanBytesMax || !this.#numbers.has(number)) return false
    const buffer = this.#buffer
    try {
      const count = this.#pace.try(() => readSync(this.#fileOf(number), buffer, 0, length, offset))
      return count === length && isIntact(buffer)
    } catch {
      // `#verified` tries again.
      return false
    }
  }

  #fileOf(number: number): number {
    let file = this.#files.get(number)
    if (file !== undefined) return file
    if (this.#files.size === openTablesMax) this.#closeFiles()
    this.#files.set(number, (file = openSync(this.#pathOf(number), 'r')))
    return file
  }

  #pathOf(number: number): string {
    return this.#options.directory.pathToInspect(levelFileName(number, 'ldb'))
  }

  #closeFiles(): void {
    for (const file of this.#files.values()) closeSync(file)
    this.#files.clear()
  }
}

function versionsIn(table: number, newestTable: number): Versions {
  return table <= newestTable ? 'newest' : 'all'
}
