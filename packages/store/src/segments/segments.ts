/**
 * The files of a store, in the order in which they were written. Each write adds a *group* to the current segment.
 *
 * The *state* is the stored list of segments. Its position `flushed` is the checkpoint, before which LevelDB's tables
 * have everything. Of a segment's bytes, `end` are written, `durable` are synced, and `live` are values in use. It
 * `hasUnused` if it may have others, and `mayBeTorn` if its erasure was interrupted.
 */
import { readdir, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { GoetheError, type SegmentSpace } from '@goethe/core'
import { assert } from '@goethe/core/internal/basics'
import { damageError, missing } from '../damage.js'
import { warnOfFailure } from '../system/failure-warning.js'
import { closeFile, hasCode, openFile, syncDirectory, unlessMissing } from '../system/files.js'
import { breakHardLink } from '../system/hard-links.js'
import { Pace } from '../system/pace.js'
import type { PinnedDirectory } from '../directory/pinned-directory.js'
import { ReaderCounts } from './reader-counts.js'
import { Segment, type SegmentContext, damageAt, segmentName, segmentNumber } from './segment.js'
import { type SegmentFacts, type StoreState, stateName } from '../format/store-state.js'

/** Segments whose files stay open between reads. */
const openMax = 64

/** A segment stays open until it is synced, so writes wait for the disk behind so many. */
const unsyncedMax = 32

const folderName = 'segments'

export class Segments {
  /** For messages. Files need `address`. */
  readonly directory: string
  /** Those who read values, which must not disappear meanwhile. */
  readonly readers = new ReaderCounts()
  readonly #store: PinnedDirectory
  readonly #context: SegmentContext
  /** Those with open files, the one that was opened first at the front. */
  readonly #open = new Set<Segment>()
  readonly #segments = new Map<number, Segment>()
  #current: Segment | undefined
  /** The number of the next segment, once its file exists. */
  #prepared: Promise<number | undefined> | undefined
  /**
   * The last segment whose name is known to survive a loss of power. A killed process may have left
   * others.
   */
  #named = 0
  #isClosed = false
  #reclaimedBytes = 0
  /** Removed segments whose files wait for readers, or are being deleted. */
  readonly #deleting = new Set<Segment>()
  #hasDeletionFailed = false
  /** The current segment, and earlier ones whose end may not be durable. */
  readonly #unsynced = new Set<Segment>()
  /** Segments that only earlier readers still need. */
  readonly #removed = new Map<number, Segment>()

  private constructor(store: PinnedDirectory, mark: Uint8Array) {
    this.#store = store
    this.directory = join(store.path, folderName)
    // `mark` is the store's random id. Reads use the thread pool while they take more than 2 ms on average.
    this.#context = { mark, reads: new Pace(2), onOpen: (segment) => this.#noteOpen(segment) }
  }

  /**
   * Finds the segments of a store. Rejects with GOETHE_CORRUPT if one is missing, or if there are some
   * although the store `isNew`: then it has lost its state.
   */
  static async open(
    store: PinnedDirectory,
    { mark, flushed, erasing = [], segments: known }: StoreState,
    isNew: boolean,
  ): Promise<Segments> {
    const segments = new Segments(store, mark)
    const directory = segments.address()
    const names = (await unlessMissing(readdir(directory))) ?? []
    const numbers = names.flatMap((name) => segmentNumber(name) ?? []).sort(by)
    // The state is durable before the first segment begins.
    if (isNew && numbers.length > 0) throw damageError(missing(join(directory, stateName)))
    const sealed = new Map(
      known.map(({ number, end }) => [number, number < flushed.segment ? end : undefined]),
    )
    for (const number of numbers) {
      const segment = segments.#add(number)
      segment.end = sealed.get(number) ?? (await stat(segments.#addressOf(number))).size
      segment.durable = segment.end
      // A crash may have left a freed segment, which the state no longer names.
      segment.hasUnused = segment.end > 0
      segment.mayBeTorn = erasing.includes(number)
    }
    for (const { number, live, hasUnused } of known) {
      const segment = segments.#segments.get(number)
      if (segment === undefined) throw damageError(missing(segments.pathOf(number)))
      segment.live = live
      segment.hasUnused = hasUnused
    }
    const last = segments.#segments.get(flushed.segment)
    if (flushed.group > 0 && last === undefined) {
      throw damageError(missing(segments.pathOf(flushed.segment)))
    }
    if (last !== undefined && last.end < flushed.offset) {
      throw damageAt(
        last,
        { offset: last.end },
        `it ends there, but ${flushed.offset} bytes were durable`,
      )
    }
    return segments
  }

  /** Returns the path that reaches the folder, and throws, as `PinnedDirectory.pathOf` does. */
  address(): string {
    return this.#store.pathOf(folderName)
  }

  #addressOf(number: number): string {
    return join(this.address(), segmentName(number))
  }

  /** The segment to write to; undefined before the first one. */
  get current(): Segment | undefined {
    return this.#current
  }

  /** True if everything before the current segment is durable, and the name of its file too. */
  get isSyncedBefore(): boolean {
    return this.#unsynced.size <= 1 && this.#isNamed
  }

  get all(): Segment[] {
    return [...this.#segments.values()]
  }

  /** Freed segments whose files are still there. */
  get detached(): Segment[] {
    return [...this.#removed.values()]
  }

  get space(): SegmentSpace {
    const space = { bytes: 0, usedBytes: 0, reclaimedBytes: this.#reclaimedBytes, damaged: 0 }
    for (const { end, live, isDamaged } of this.#segments.values()) {
      space.bytes += end
      space.usedBytes += live
      if (isDamaged) space.damaged++
    }
    return space
  }

  get facts(): SegmentFacts[] {
    return this.all.map(({ number, end, live, hasUnused }) => ({ number, end, live, hasUnused }))
  }

  /** For the state: the numbers of the segments with an unfinished erasure. */
  get erasing(): number[] | undefined {
    const found = [...this.detached, ...this.all].filter((one) => one.isErasing || one.mayBeTorn)
    return found.length === 0 ? undefined : found.map(({ number }) => number)
  }

  /** Finds a segment, also a removed one that a reader may still need. */
  find(number: number): Segment | undefined {
    return this.#segments.get(number) ?? this.#removed.get(number)
  }

  /** Runs a walk over a segment in its turn, and keeps its file meanwhile. Undefined if the file is gone. */
  walkInTurn<Result>(segment: Segment, work: () => Promise<Result>): Promise<Result | undefined> {
    return segment.walks.run(async () =>
      this.find(segment.number) === segment ? work() : undefined,
    )
  }

  /** Call it before the first change of an existing segment. It must not be the pinned one, which takes the writes. */
  async ownFileOf(segment: Segment): Promise<void> {
    if (!(await breakHardLink(this.#addressOf(segment.number)))) return
    await segment.close()
    await syncDirectory(this.address())
  }

  /** Makes all completed writes durable. */
  async sync(): Promise<void> {
    if (!this.#isNamed) await this.#syncNames(this.#current!.number)
    for (const segment of this.#unsynced) {
      await segment.sync()
      // It may have grown during the sync.
      if (segment !== this.#current && segment.durable >= segment.end)
        this.#unsynced.delete(segment)
    }
  }

  /**
   * Creates the file of the next segment and makes its name durable, so that synced writes to it need not
   * wait for that.
   */
  prepare(): void {
    this.#prepared ??= this.#prepare()
  }

  /** Begins the next segment. The next `sync` makes its name durable. */
  async begin(): Promise<Segment> {
    if (this.#unsynced.size >= unsyncedMax) await this.sync()
    const number = (await this.#prepared) ?? (await this.#create())
    this.#prepared = undefined
    try {
      this.#store.pinWritten(folderName, segmentName(number))
    } catch (error) {
      if (!hasCode(error, 'ENOENT')) throw error
      // Somebody has removed the file while it was empty, so nothing is lost.
      this.#named = Math.min(this.#named, number - 1)
      this.#store.pinWritten(folderName, segmentName(await this.#create()))
    }
    return this.#add(number)
  }

  /** Call it after the recovery, which may drop segments. `begin` pins the later ones. */
  pinCurrent(): void {
    if (this.#current !== undefined)
      this.#store.pinWritten(folderName, segmentName(this.#current.number))
  }

  async #prepare(): Promise<number | undefined> {
    try {
      const number = await this.#create()
      await this.#syncNames(number)
      return number
    } catch {
      // `begin` tries again.
      return undefined
    }
  }

  async #create(): Promise<number> {
    const number = (this.current?.number ?? 0) + 1
    // The file may exist, without data, after a failure to make its name durable.
    await closeFile(await openFile(this.#addressOf(number), 'w'))
    return number
  }

  /** Makes the names of all files durable. `last` is the number of the last one that exists. */
  async #syncNames(last: number): Promise<void> {
    await syncDirectory(this.address())
    this.#named = Math.max(this.#named, last)
  }

  get #isNamed(): boolean {
    return this.#current === undefined || this.#current.number <= this.#named
  }

  pathOf(number: number): string {
    return join(this.directory, segmentName(number))
  }

  /** Drops segments that a crash has left behind a cut-off write. */
  async drop(segments: readonly Segment[]): Promise<void> {
    for (const segment of segments) {
      this.#segments.delete(segment.number)
      this.#unsynced.delete(segment)
      await segment.close()
      await this.#removeFile(segment.number)
    }
    if (segments.length > 0) await syncDirectory(this.address())
    this.#current = this.all.at(-1)
  }

  has(number: number): boolean {
    return this.#segments.has(number)
  }

  /**
   * Removes segments that nothing refers to. `forget` makes a state without them durable. Their files stay
   * until the readers have ended that may point to them.
   */
  async remove(segments: readonly Segment[], forget: () => Promise<void>): Promise<void> {
    assert(
      segments.every((segment) => segment !== this.#current && this.has(segment.number)),
      'a segment is freed once, and only after its last write',
    )
    for (const segment of segments) {
      this.#segments.delete(segment.number)
      this.#reclaimedBytes += segment.end
      this.#removed.set(segment.number, segment)
    }
    // With those of an earlier call that failed.
    const { detached } = this
    await forget()
    for (const segment of detached) {
      if (this.#deleting.has(segment)) continue
      this.#deleting.add(segment)
      this.readers.afterAll(() => this.#deleteOrWarn(segment), segment.number)
    }
    await this.readers.settled()
  }

  /** True if the removal of a file has failed. The next call of `remove` tries again. */
  get hasLeftovers(): boolean {
    return this.detached.some((segment) => !this.#deleting.has(segment))
  }

  async #deleteOrWarn(segment: Segment): Promise<void> {
    const [result] = await Promise.allSettled([
      this.walkInTurn(segment, () => this.#delete(segment)),
    ])
    this.#deleting.delete(segment)
    if (result.status === 'rejected' && !this.#hasDeletionFailed)
      warnOfFailure('delete a segment', this.#store.path, this.#store.explain(result.reason))
    // A lasting failure causes one warning, also if other files go meanwhile.
    if (result.status === 'rejected') this.#hasDeletionFailed = true
    else if (this.#removed.size === 0) this.#hasDeletionFailed = false
  }

  async #delete(segment: Segment): Promise<void> {
    this.#open.delete(segment)
    await segment.close()
    await this.#removeFile(segment.number)
    this.#removed.delete(segment.number)
  }

  async #removeFile(number: number): Promise<void> {
    await rm(this.#addressOf(number), { force: true })
  }

  async close(): Promise<void> {
    await this.readers.settled()
    const unused = await this.#prepared
    // If this fails, the next process finds an empty segment.
    if (unused !== undefined) await this.#removeFile(unused).catch(() => undefined)
    await this.#current?.trim().catch(() => undefined)
    this.#isClosed = true
    await Promise.all([...this.all, ...this.#removed.values()].map((segment) => segment.close()))
  }

  #add(number: number): Segment {
    const segment = new Segment(this.pathOf(number), number, this.#context)
    this.#segments.set(number, segment)
    this.#current = segment
    this.#unsynced.add(segment)
    return segment
  }

  #noteOpen(opened: Segment): string {
    if (this.#isClosed) throw new GoetheError('GOETHE_CLOSED', 'The store was closed')
    const address = this.#addressOf(opened.number)
    this.#open.add(opened)
    for (const segment of this.#open) {
      if (this.#open.size <= openMax) break
      // The system may report a failed write only to a file that has stayed open.
      if (
        segment === opened ||
        segment === this.#current ||
        !segment.isIdle ||
        segment.durable < segment.end
      )
        continue
      this.#open.delete(segment)
      segment.close().catch(() => undefined)
    }
    return address
  }
}

function by(one: number, other: number): number {
  return one - other
}
