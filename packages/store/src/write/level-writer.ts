/**
 * Copies the writes from the segments to LevelDB: small values, and pointers to large ones.
 *
 * A write, or *group*, is in a segment file before it comes here, though not always synced. So LevelDB may lag behind,
 * and reads find the rest in `pending`. The *buffer* is LevelDB's memtable. It must not reach a table before the
 * segments have its entries durably.
 */
import { assert } from '@goethe/core/internal/basics'
import type { ClassicLevel } from 'classic-level'
import { LevelView, type ViewedLevel } from '../leveldb/level-view.js'
import { textOfKey } from '../keys.js'
import { OutsideHeap } from '../system/outside-heap.js'
import { type LevelEntry, PendingEntries } from '../leveldb/pending-entries.js'
import type { Pointers } from '../format/pointer.js'
import type { Segments } from '../segments/segments.js'
import type { SpareDescriptors } from '../system/spare-descriptors.js'
import type { Position } from '../format/store-state.js'
import { UnwrittenEntries } from '../leveldb/unwritten-entries.js'
import { clearImmediate, clearTimeout, setImmediate, setTimeout } from 'node:timers'
import type { JournalEntries } from './journal-entries.js'

export type Level = ClassicLevel<Uint8Array, Uint8Array>

/** The entries of one write to a segment. */
interface Entries {
  readonly entries: readonly LevelEntry[]
  /** The position behind the write. */
  readonly position: Position
}

interface LevelWriterOptions extends ViewedLevel {
  readonly pointers: Pointers
  readonly segments: Segments
  readonly journal: JournalEntries
  readonly spares: SpareDescriptors
  readonly position: Position
  /** The buffer of LevelDB must not become larger than twice this size. */
  readonly flushBytes: number
  /** Called when the buffer reaches `flushBytes`. */
  onFull(): void
  /** Called when a large value is no longer in use. */
  onUnused(bytes: number): void
  onFailure(cause: unknown): void
}

/** About how much memory an entry takes in the buffer of LevelDB besides its key and value. */
const bytesPerEntry = 64

/** The most entries in one batch for LevelDB, unless a single write has more. */
const entriesMax = 10_000

/** Writes that may wait for LevelDB. */
const waitingMax = 1000

/** While no read waits, small writes wait for others: a batch costs much more than an entry. */
const gatherMs = 20
const gatheredWritesMax = 64
const smallWriteEntries = 32

export class LevelWriter {
  readonly #options: LevelWriterOptions
  readonly #pending = new PendingEntries()
  readonly #keyCopy = new OutsideHeap()
  readonly #valueCopy = new OutsideHeap()
  #queue: (Entries | (() => void))[] = []
  /** The number of items at the front of the queue that must not wait. */
  #due = 0
  #working: Promise<void> | undefined
  #applied: Position
  #bufferBytes = 0
  #flushes = 0
  #soon: NodeJS.Immediate | undefined
  #timer: NodeJS.Timeout | undefined
  /** True if a read has waited since the last write, and so one will probably wait after the next one. */
  #isAwaited = false
  #hasFailed = false
  /** The number of entries that were ever added. */
  #added = 0
  #unwritten: { readonly added: number; readonly entries: UnwrittenEntries } | undefined
  /** Keys that `rewrite` looks up, and that nobody has written since. */
  #unchanged: Set<string> | undefined

  constructor(options: LevelWriterOptions) {
    this.#options = options
    this.#applied = options.position
  }

  /** LevelDB has everything before this position. */
  get applied(): Position {
    return this.#applied
  }

  /** True if LevelDB may lack something that the segments have. */
  get hasFailed(): boolean {
    return this.#hasFailed
  }

  /** Writes nothing more to LevelDB. */
  fail(): void {
    this.#hasFailed = true
  }

  /** Undefined if reads should wait for LevelDB instead. */
  get pending(): PendingEntries | undefined {
    return this.#pending.areFew && !this.#hasFailed ? this.#pending : undefined
  }

  get isFull(): boolean {
    return this.#queue.length >= waitingMax
  }

  add(entries: Entries): void {
    this.#queue.push(entries)
    this.#pending.add(entries.entries)
    this.#added += entries.entries.length
    const isEnough =
      entries.entries.length >= smallWriteEntries || this.#queue.length >= gatheredWritesMax
    if (this.#isAwaited || (isEnough && this.#working !== undefined)) this.#begin()
    // The caller's next write comes first, so that this work overlaps with that of the disk.
    else if (isEnough) this.#soon ??= setImmediate(() => this.#begin())
    else this.#timer ??= setTimeout(() => this.#begin(), gatherMs)
    this.#isAwaited = false
  }

  /**
   * Calls a function when LevelDB has everything that was added before, and nothing that was added after.
   * That is at once if nothing waits.
   */
  after<Result>(run: () => Result): Result | Promise<Result> {
    this.#isAwaited = true
    this.#begin()
    if (this.#working === undefined) return run()
    return new Promise((resolve, reject) => {
      this.#due = this.#queue.push(() => {
        try {
          resolve(run())
        } catch (error) {
          reject(error as Error)
        }
      })
    })
  }

  /** Like `after`. If LevelDB has failed, the function gets the earlier entries that it lacks. */
  read<Result>(run: (unwritten: UnwrittenEntries | undefined) => Result): Result | Promise<Result> {
    const added = this.#added
    return this.after(() => {
      if (!this.#hasFailed) return run(undefined)
      if (this.#unwritten?.added !== added) {
        const entries = new UnwrittenEntries(this.#pending.withoutLast(this.#added - added))
        this.#unwritten = { added, entries }
      }
      return run(this.#unwritten.entries)
    })
  }

  /** Resolves when LevelDB has everything that was added before. */
  async settled(): Promise<void> {
    this.#begin()
    await this.#working
  }

  /** LevelDB is about to write its buffer to a table. Until `endFlush`, it gets only what is durable. */
  beginFlush(): void {
    this.#bufferBytes = 0
    this.#flushes++
  }

  endFlush(isWritten: boolean): void {
    // LevelDB may still have all of its buffer.
    if (!isWritten) this.#bufferBytes += this.#options.flushBytes
    this.#flushes--
  }

  #begin(): void {
    clearTimeout(this.#timer)
    clearImmediate(this.#soon)
    this.#soon = undefined
    this.#timer = undefined
    this.#due = this.#queue.length
    if (this.#due > 0) this.#working ??= this.#work()
  }

  async #work(): Promise<void> {
    await Promise.resolve()
    while (this.#due > 0) {
      const [first] = this.#queue
      if (typeof first === 'function') {
        this.#queue.shift()
        this.#due--
        first()
      } else await this.#apply(this.#take())
    }
    this.#working = undefined
  }

  #take(): Entries[] {
    const some: Entries[] = []
    let count = 0
    for (const next of this.#queue) {
      if (typeof next === 'function') break
      count += next.entries.length
      if (some.length > 0 && count > entriesMax) break
      some.push(next)
    }
    this.#queue.splice(0, some.length)
    this.#due = Math.max(this.#due - some.length, 0)
    return some
  }

  async #apply(some: readonly Entries[]): Promise<void> {
    // After a failure, nobody knows what LevelDB has.
    if (this.#hasFailed) return
    try {
      const { position } = some.at(-1)!
      assert(position.group >= this.#applied.group, 'LevelDB gets the groups in their order')
      const entries: LevelEntry[] = []
      for (const one of some) for (const entry of one.entries) entries.push(entry)
      const { segments, spares, flushBytes, onFull } = this.#options
      await spares.retry(() => this.#forget(entries))
      const isFull = this.#bufferBytes >= flushBytes
      if (isFull) onFull()
      // LevelDB may write a table with these entries.
      if (isFull || this.#flushes > 0) await spares.retry(() => segments.sync())
      await spares.retry(() => this.#write(entries))
      this.#pending.drop(entries.length)
      this.#applied = position
    } catch (cause) {
      this.#hasFailed = true
      this.#options.onFailure(cause)
    }
  }

  /** Writes entries again after a crash. */
  async repeat(entries: readonly LevelEntry[]): Promise<void> {
    await this.#forget(entries)
    await this.#write(entries)
  }

  /** Notes from now on which of the keys are written. No write may be in progress. */
  watch(keys: readonly Uint8Array[] | undefined): void {
    this.#unchanged = keys && new Set(keys.map(textOfKey))
  }

  /** Writes those of the watched keys again that have not changed. No write may be in progress. */
  rewrite(entries: readonly LevelEntry[]): Promise<void> {
    return this.#write(entries.filter(({ key }) => this.#unchanged!.has(textOfKey(key))))
  }

  async #write(entries: readonly LevelEntry[]): Promise<void> {
    const batch = this.#options.level.batch()
    for (const { key, value } of entries) {
      this.#bufferBytes += key.length + (value?.length ?? 0) + bytesPerEntry
      this.#unchanged?.delete(textOfKey(key))
      // LevelDB's batch copies the bytes at once.
      if (value === undefined) batch.del(this.#keyCopy.of(key))
      else batch.put(this.#keyCopy.of(key), this.#valueCopy.of(value))
    }
    await batch.write()
  }

  /** Notes which values are no longer in use after these entries. */
  async #forget(entries: readonly LevelEntry[]): Promise<void> {
    // `replaces` is true if the key may have a large value already.
    const replacing = entries.filter(({ replaces }) => replaces)
    if (replacing.length === 0) return
    const { pointers, segments, journal } = this.#options
    const stored = await new LevelView(this.#options).getMany(replacing.map(({ key }) => key))
    const current = new Map<string, Uint8Array | undefined>()
    let at = 0
    // The same key may occur several times.
    for (const { key, value, replaces } of entries) {
      if (!replaces && (value === undefined || !pointers.isMarked(value))) continue
      if (journal.has(key)) continue
      const name = textOfKey(key)
      const found = replaces ? stored[at++] : undefined
      const before = current.has(name) ? current.get(name) : found
      current.set(name, value)
      const location = before && pointers.decode(before)
      const segment = location && segments.find(location.segment)
      if (segment === undefined) continue
      segment.noteUnused(location!.length)
      this.#options.onUnused(location!.length)
    }
  }
}
