/**
 * Writes batches: first to the current segment, then to LevelDB, which gets pointers in place of large
 * values. Batches that wait for a write share the next one. A batch counts as written once the segment has
 * it. LevelDB follows in the background, and reads wait for it.
 *
 * The segments are the only write-ahead log. LevelDB has one too, which the store ignores: after a crash it
 * begins with the tables of LevelDB, and applies the groups behind `flushed` again. So LevelDB must never
 * write a table with a group that is not durable in the segments. It writes one when its buffer is full,
 * so the store syncs and flushes before that happens (`flush`).
 *
 * A *segment* is a file of that log, and a *group* is one numbered batch in it. The *watermark* is a small file that
 * tells how far the segments must reach, so that a lost end is noticed. `spares.retry` repeats a call that has found no
 * free file descriptor. `loop.needsTurn` is true when synchronous work has kept the event loop waiting for too long.
 */
import { GoetheError } from '@goethe/core'
import { assert } from '@goethe/core/internal/basics'
import { mapped, nextTurn } from '@goethe/core/internal/support'
import {
  BatchGroups,
  type BatchGroupsOptions,
  type GroupStart,
  type WriteOperation,
} from './batch-groups.js'
import type { Operation } from '../format/group.js'
import type { UploadBacklog } from '../segments/upload-backlog.js'
import { LevelView, type ViewedLevel } from '../leveldb/level-view.js'
import { LevelWriter } from './level-writer.js'
import type { LevelEntry, PendingEntries } from '../leveldb/pending-entries.js'
import type { PinnedDirectory } from '../directory/pinned-directory.js'
import type { ValueLocation } from '../format/pointer.js'
import { type Segment, smallBytes } from '../segments/segment.js'
import type { Segments } from '../segments/segments.js'
import type { SpareDescriptors } from '../system/spare-descriptors.js'
import type { Position, StoreState } from '../format/store-state.js'
import type { BusyLoop } from '../system/busy-loop.js'
import type { UnwrittenEntries } from '../leveldb/unwritten-entries.js'
import type { ValueReader } from '../segments/value-reader.js'
import type { WalkedGroup } from '../segments/walk.js'
import type { Watermark } from '../segments/watermark.js'

type Flushed = Pick<StoreState, 'flushed' | 'segments'>

export interface WriterOptions extends BatchGroupsOptions, ViewedLevel {
  readonly directory: PinnedDirectory
  readonly segments: Segments
  readonly backlog: UploadBacklog
  readonly watermark: Watermark
  readonly spares: SpareDescriptors
  readonly loop: BusyLoop
  readonly segmentBytes: number
  readonly flushBytes: number
  /** The position behind the last group. */
  readonly position: Position
  /** Called before the first write. */
  onFirstWrite(): Promise<void>
  /** Called when a flush is due. */
  onFull(): void
  /** Called when a large value is no longer in use. */
  onUnused(bytes: number): void
  /** Called once, when the store stops all reads and writes. */
  onDistrust(reason: GoetheError): void
}

export interface WriteOptions {
  readonly sync?: boolean | undefined
}

interface Write extends WriteOptions {
  readonly operations: readonly WriteOperation[]
  resolve(): void
  reject(error: unknown): void
}

/** A task that runs while no write is in progress. */
interface Task {
  run(): Promise<void>
}

/** Bytes of batches that share a write, unless a single one is larger. */
const writeBytesMax = 8 * 1024 * 1024

export class Writer {
  readonly #options: WriterOptions
  readonly #level: LevelWriter
  readonly #groups: BatchGroups
  #waiting: (Write | Task)[] = []
  #isWriting = false
  #isInTask = false
  #hasWritten = false
  /** The number of the last written group, and of the last one that is known to be durable. */
  #group: number
  #durable: number
  #failure: GoetheError | undefined
  #isDistrusted = false

  constructor(options: WriterOptions) {
    this.#options = options
    this.#groups = new BatchGroups(options)
    this.#group = options.position.group
    this.#durable = options.position.group
    this.#level = new LevelWriter({
      ...options,
      onFailure: (cause) => {
        const failure = this.#fail(cause)
        if ((cause as { code?: unknown }).code === 'LEVEL_CORRUPTION') this.distrust(failure)
      },
    })
  }

  get failure(): GoetheError | undefined {
    return this.#failure
  }

  /** LevelDB has everything before this position. */
  get applied(): Position {
    return this.#level.applied
  }

  /** What LevelDB still lacks; undefined if reads must use `read`. */
  get pending(): PendingEntries | undefined {
    return this.#level.pending
  }

  /** Refuses all further reads and writes, because a file of LevelDB is damaged or the directory was replaced. */
  distrust(reason: GoetheError): GoetheError {
    this.#level.fail()
    if (!this.#isDistrusted) this.#options.onDistrust(reason)
    this.#isDistrusted = true
    return (this.#failure = reason)
  }

  /**
   * Calls a function when LevelDB has all earlier writes, and none of the later ones. That is at once if
   * none waits. Rejects if LevelDB lacks some, because it could not be written.
   */
  afterWrites<Result>(run: () => Result): Result | Promise<Result> {
    if (this.#level.hasFailed) return Promise.reject(this.#failure!)
    return this.#level.after(() => {
      if (this.#level.hasFailed) throw this.#failure!
      return run()
    })
  }

  /** Like `afterWrites`, for a reader that adds the entries which LevelDB could not take. */
  read<Result>(run: (unwritten: UnwrittenEntries | undefined) => Result): Result | Promise<Result> {
    // abstract-level cannot close a database any more if the creation of an iterator has thrown.
    if (this.#isDistrusted) return Promise.reject(this.#failure!)
    return this.#level.read((unwritten) => {
      this.checkTrusted()
      return run(unwritten)
    })
  }

  /** False after `distrust`. */
  get isTrusted(): boolean {
    return !this.#isDistrusted
  }

  /** Throws after `distrust`. */
  checkTrusted(): void {
    if (this.#isDistrusted) throw this.#failure!
  }

  /**
   * Writes all operations or none, after those of earlier calls. With `sync`, resolves when they would
   * survive a loss of power. After a failure all further writes reject.
   */
  write(operations: readonly WriteOperation[], { sync }: WriteOptions): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ operations, sync, resolve, reject })
      if (!this.#isWriting) void this.#work()
    })
  }

  /**
   * Like `write`, but synchronous, for a small batch while no other write runs. Returns false if the caller must use
   * `write`.
   */
  writeInline(operations: readonly WriteOperation[], sync: boolean): boolean {
    const { segments, segmentBytes } = this.#options
    const segment = segments.current
    if (this.#isWriting || !this.#hasWritten || this.#failure !== undefined) return false
    if (segment === undefined || segment.end >= segmentBytes || this.#level.isFull) return false
    // A sync of this segment alone is enough only if the segments before it are synced.
    if (bytesOf(operations) >= smallBytes || (sync && !segments.isSyncedBefore)) return false
    if (this.#options.loop.needsTurn()) return false
    const start = this.#startIn(segment)
    const group = this.#groups.encode(operations, start)
    try {
      if (!segment.appendNow(group.parts, group.bytes, sync)) return false
      this.#options.directory.checkWritten()
    } catch (cause) {
      this.#fail(cause)
      this.exclusively(() => segment.cut(start.offset)).catch(nothing)
      return false
    }
    const entries: LevelEntry[] = []
    this.#groups.noteWritten(operations, group, start, entries)
    this.#noteWritten(segment, 1, entries, sync)
    return true
  }

  /** Makes all completed writes durable. It does not block later writes. */
  async sync(): Promise<void> {
    const group = this.#group
    try {
      await this.#options.segments.sync()
      this.#options.directory.check()
    } catch (cause) {
      // A file that could not be opened has lost nothing.
      throw (cause as NodeJS.ErrnoException).syscall === 'open' ? cause : this.#fail(cause)
    }
    this.#noteDurable(group)
  }

  /** Resolves with the first segment that the journal or an upload position needs, or else with the current one. */
  firstNeeded(): Promise<number> {
    const { pointers, segments, backlog, journal } = this.#options
    return this.exclusively(async () => {
      const first = await journal.firstSegment(new LevelView(this.#options), pointers)
      return Math.min(first ?? segments.current?.number ?? 0, backlog.firstSegment)
    })
  }

  /** Runs a task after all earlier writes, and before all later ones. */
  exclusively<Result>(work: () => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ run: () => work().then(resolve, reject) })
      if (!this.#isWriting) void this.#work()
    })
  }

  /** Writes a batch within a task of `exclusively`. */
  async writeExclusive(operations: readonly WriteOperation[]): Promise<void> {
    assert(this.#isInTask, 'only a task of the writer writes past its queue')
    await new Promise<void>((resolve, reject) => {
      void this.#write([{ operations, sync: false, resolve, reject }])
    })
    await this.#level.settled()
  }

  /**
   * Runs a function that makes LevelDB write its buffer to a table. Resolves with the position up to which the
   * tables have everything then, and what is known of the segments there. `onPosition` is called at that position.
   */
  async flush<Result>(
    onPosition: () => void,
    writeTable: () => Promise<Result>,
  ): Promise<Flushed & { result: Result }> {
    const { segments } = this.#options
    // Sync most of the data first, without blocking writes.
    await this.sync()
    const flushed = await this.exclusively(async () => {
      if (this.#failure !== undefined) throw this.#failure
      assert(this.applied.group === this.#group, 'LevelDB has all groups at a checkpoint')
      this.#level.beginFlush()
      onPosition()
      return { flushed: this.#level.applied, segments: segments.facts }
    })
    let isWritten = false
    try {
      await this.sync()
      assert(
        flushed.flushed.group <= this.#durable,
        'LevelDB writes only durable groups to a table',
      )
      const result = await writeTable()
      isWritten = true
      return { ...flushed, result }
    } finally {
      this.#level.endFlush(isWritten)
    }
  }

  /** Writes the values from `find` to LevelDB again, except those that writes replace meanwhile. */
  async rewrite(
    keys: readonly Uint8Array[],
    find: () => Promise<(Uint8Array | undefined)[]>,
  ): Promise<void> {
    await this.afterWrites(() => this.#level.watch(keys))
    try {
      const entries = (await find()).map((value, at) => ({
        key: keys[at]!,
        value,
        replaces: false,
      }))
      await this.exclusively(() => this.#level.rewrite(entries))
    } finally {
      this.#level.watch(undefined)
    }
  }

  /** Begins a new segment, so that the others do not change any more. */
  rotate(): Promise<void> {
    return this.exclusively(async () => {
      const { segments } = this.#options
      if (this.#failure !== undefined) throw this.#failure
      await this.sync()
      await segments.current?.trim()
      const { number } = await segments.begin()
      const position = { segment: number, offset: 0, group: this.#group }
      this.#level.add({ entries: [], position })
      await this.#level.settled()
    })
  }

  /** Applies groups again that are in a segment. */
  async repeat(
    segment: Segment,
    groups: readonly WalkedGroup[],
    values: ValueReader,
  ): Promise<void> {
    const read = (locations: readonly ValueLocation[]): Promise<Uint8Array[]> =>
      values.read(locations)
    await this.#level.repeat(await this.#groups.noteFound(segment, groups, read))
  }

  /** Resolves when all writes have ended. */
  async close(): Promise<void> {
    await this.exclusively(() => Promise.resolve())
  }

  async #work(): Promise<void> {
    this.#isWriting = true
    // Batches of the same turn share a write.
    await (this.#options.loop.needsTurn() ? nextTurn() : Promise.resolve())
    while (this.#waiting.length > 0) {
      const [first] = this.#waiting
      if ('run' in first!) {
        this.#waiting.shift()
        await this.#level.settled()
        this.#isInTask = true
        await first.run()
        this.#isInTask = false
      } else await this.#write(this.#take())
    }
    this.#isWriting = false
  }

  #take(): Write[] {
    const writes: Write[] = []
    let bytes = 0
    for (const next of this.#waiting) {
      if ('run' in next) break
      bytes += bytesOf(next.operations)
      if (writes.length > 0 && bytes > writeBytesMax) break
      writes.push(next)
    }
    this.#waiting.splice(0, writes.length)
    return writes
  }

  async #write(writes: readonly Write[]): Promise<void> {
    const { segments, segmentBytes, spares } = this.#options
    try {
      if (this.#failure !== undefined) throw this.#failure
      if (!this.#hasWritten) {
        await spares.retry(() => this.#options.onFirstWrite())
        this.#hasWritten = true
      }
      if (this.#level.isFull) await this.#level.settled()
      const segment = await spares.retry(() => this.#segment())
      const parts: Uint8Array[] = []
      let bytes = 0
      const encoded = mapped(writes, ({ operations }, at) => {
        const start = this.#startIn(segment, at, bytes)
        const group = this.#groups.encode(operations, start)
        for (const part of group.parts) parts.push(part)
        bytes += group.bytes
        return { operations, group, start }
      })
      // With the first group, the watermark learns that the store has a segment.
      const sync = this.#group === 0 || writes.some((write) => write.sync === true)
      if (sync && !segments.isSyncedBefore) await spares.retry(() => segments.sync())
      const begin = segment.end
      try {
        await spares.retry(() => segment.append(parts, { bytes, sync, segmentBytes }))
        // A write to an open file succeeds even if the file was removed.
        this.#options.directory.checkWritten()
      } catch (error) {
        // Remove the partial write, because LevelDB may need that space on a full disk.
        await segment.cut(begin).catch(nothing)
        throw error
      }
      const { offset, number } = encoded[0]!.start
      assert(
        segment === segments.current && offset === begin && segment.end === begin + bytes,
        'a write lies at the end of the current segment, where its pointers lead',
      )
      assert(number === this.#group + 1, 'the numbers of groups have no gaps')
      const entries: LevelEntry[] = []
      for (const { operations, group, start } of encoded)
        this.#groups.noteWritten(operations, group, start, entries)
      this.#noteWritten(segment, writes.length, entries, sync)
      spares.refill()
      for (const { resolve } of writes) resolve()
    } catch (cause) {
      this.#fail(cause)
      for (const { reject } of writes) reject(this.#failure)
    }
  }

  #noteWritten(segment: Segment, groups: number, entries: LevelEntry[], sync: boolean): void {
    const { segments, segmentBytes } = this.#options
    this.#group += groups
    if (sync) {
      this.#noteDurable(this.#group)
      if (segment.end > segmentBytes / 2) segments.prepare()
    }
    const position = { segment: segment.number, offset: segment.end, group: this.#group }
    this.#level.add({ entries, position })
  }

  #noteDurable(group: number): void {
    if (group <= this.#durable) return
    this.#durable = group
    this.#options.watermark.noteDurable(group)
  }

  async #segment(): Promise<Segment> {
    const { segments, segmentBytes, onFull } = this.#options
    const { current } = segments
    if (current !== undefined && current.end < segmentBytes) return current
    await current?.trim()
    const next = await segments.begin()
    if (current !== undefined) onFull()
    return next
  }

  /** The start of a new group. `groups` others, of `bytes` in all, come before it in the same write. */
  #startIn(segment: Segment, groups = 0, bytes = 0): GroupStart {
    const number = this.#group + groups + 1
    return { segment, offset: segment.end + bytes, number, durable: this.#durable }
  }

  #fail(cause: unknown): GoetheError {
    // A replaced directory explains the failure better than a missing file.
    this.#options.directory.look()
    this.#options.directory.explain(cause)
    this.#failure ??=
      cause instanceof GoetheError
        ? cause
        : new GoetheError(
            'GOETHE_WRITE_FAILED',
            `The store could not be written: ${(cause as Error).message}; open it again to find out ` +
              'what is stored',
            { cause },
          )
    return this.#failure
  }
}

function nothing(): void {}

function bytesOf(operations: readonly Operation[]): number {
  let bytes = 0
  for (const operation of operations) {
    bytes += operation.key.length + (operation.type === 'put' ? operation.value.length : 0)
  }
  return bytes
}
