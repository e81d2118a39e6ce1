/**
 * Decides when an open store makes checkpoints, frees space, and erases. It also checks LevelDB's tables, and builds
 * and merges the event index. Each of these is a background job.
 *
 * A *group* is one numbered write in a segment, and a *checkpoint* is the position before which the tables have all of
 * them. The *journal* is that of a cluster, which keeps the segments that it needs. *Split keys* have versions in two
 * tables, so that an old one could return, and `mend` writes them again. `builtTo` is undefined once the event index is
 * complete. Space is freed for an *occasion*: the store is 'busy' with writes, 'quiet', or 'short' of disk space.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { GoetheError } from '@goethe/core'
import type { BackgroundJob } from '@goethe/core/internal/level'
import { Serial } from '@goethe/core/internal/support'
import type { FileProblem } from '../damage.js'
import type { KeyRange } from '../leveldb/flush.js'
import type { StoreParts } from '../store-parts.js'
import { type StoreState, provenLog } from '../format/store-state.js'
import { Checkpoints } from './checkpoints.js'
import { type ErasureOptions, erase } from './erasure.js'
import { EventIndexUpkeep } from './event-index-upkeep.js'
import { Jobs } from './jobs.js'
import { type Occasion, Reclaim } from './reclaim.js'
import { recount } from './recount.js'
import { TableChecks } from './table-checks.js'

/** Space is freed once deletions pause this long. Earlier, the store would copy what is deleted next. */
const unusedDelayMs = 1000

/** Each read of a log that is still opening would wait for a step of the check. */
const tableCheckDelayMs = 100

/** The pause between two slow checks of all tables. */
const tablePassMs = 60 * 60 * 1000

/** A process that only looks something up has ended by then, and a reason to discard the index may have passed. */
const rebuildDelayMs = 1000

const reserveCheckMs = 500

/** A store is quiet if it gets fewer writes than these in that time. */
const quietMs = 1000
const quietWritesMax = 10

/** Each step may read and copy a segment, and the caller waits. */
const closingStepsMax = 2

/** Busy reads leave the build of the event index few steps. Without this time, it would need hundreds of short processes. */
const closingBuildMs = 250

export class Upkeep {
  readonly checkpoints: Checkpoints
  readonly #parts: StoreParts
  readonly #reclaim: Reclaim
  readonly #tables: TableChecks
  readonly #index: EventIndexUpkeep
  readonly #reclaiming = new Serial()
  readonly #closing = new AbortController()
  readonly #jobs: Jobs
  /** What callers wait for, and the work that holds a snapshot. */
  readonly #calls = new Set<Promise<unknown>>()
  readonly #checkpointJob: BackgroundJob
  readonly #spaceJob: BackgroundJob
  readonly #quietJob: BackgroundJob
  readonly #reserveJob: BackgroundJob
  readonly #erasureJob: BackgroundJob
  readonly #journalJob: BackgroundJob
  readonly #splitsJob: BackgroundJob
  readonly #replacedJob: BackgroundJob
  readonly #tablesJob: BackgroundJob
  readonly #buildJob: BackgroundJob
  readonly #mergeJob: BackgroundJob
  #isStarted = false
  #unusedBytes = 0
  /** The first segment that the journal needed at the last look. */
  #needed = 0
  #erasureRequests = 0
  /** The last group at the last look for a pause; undefined while this process has only read. */
  #seenGroup: number | undefined
  #tidiedGroup = 0
  #isBuildNeeded = false

  constructor(parts: StoreParts, state: StoreState, onDamage: (error: GoetheError) => void) {
    this.#parts = parts
    this.checkpoints = new Checkpoints(parts, state, {
      before: (compaction) => this.#tables.expectIntact(compaction),
      after: () => this.#tables.expectReplacedIntact(),
    })
    this.#reclaim = new Reclaim(parts, this.checkpoints)
    this.#tables = new TableChecks(parts, this.checkpoints, this.#closing.signal, onDamage)
    this.#index = new EventIndexUpkeep(parts, this.checkpoints, this.#tables, this.#closing.signal)
    const jobs = (this.#jobs = new Jobs(parts))
    this.#checkpointJob = jobs.add('make a checkpoint', () => this.#checkpoint())
    this.#spaceJob = jobs.add('free space', () => this.#free('busy'))
    this.#quietJob = jobs.add('free space', () => this.#freeIfQuiet())
    this.#reserveJob = jobs.add('keep its reserve of disk space', () => this.#watchReserve())
    this.#erasureJob = jobs.add('erase removed values', () => this.#eraseStored())
    this.#journalJob = jobs.add('follow the journal', () => this.#followJournal())
    this.#splitsJob = jobs.add('follow a compaction', () => parts.splitKeys.mend())
    this.#replacedJob = jobs.add('check a compaction', () => this.#tables.expectReplacedIntact())
    this.#tablesJob = jobs.add('check its tables', () => this.#passTables())
    this.#buildJob = jobs.add('build the event index', () => this.#index.build())
    this.#mergeJob = jobs.add('merge the event index', () => this.#index.merge())
  }

  /** Continues what the last process has left undone. */
  start(): void {
    this.#isStarted = true
    const { mustErase, mustCount } = this.checkpoints.state
    if (mustErase) this.#erasureJob.begin()
    if (mustCount) this.#jobs.add('count the bytes in use', () => this.#recount()).begin()
    // The segments do not have the keys that the opening has mended.
    if (this.#parts.splitKeys.repairs > 0) this.begin()
    this.noteCompaction()
    this.#spaceJob.beginIn(unusedDelayMs)
    this.#tablesJob.beginIn(tablePassMs)
    if (this.#keepsIndex && this.#index.isDue) {
      this.#buildJob.beginIn(rebuildDelayMs)
      this.#mergeJob.beginIn(rebuildDelayMs)
    }
    if (this.#parts.reserveBytes > 0) this.#reserveJob.beginIn(reserveCheckMs)
  }

  /** Checks all tables in the background, because the opening has left some out. */
  checkRest(onIntact: () => Promise<void>): void {
    const check = async (): Promise<void> => {
      if (!(await this.#tables.checkAll({ isSlow: false }))) return
      await onIntact()
      await this.#tables.trustNextOpening()
    }
    this.#jobs.add('check its tables', check).beginIn(tableCheckDelayMs)
  }

  /** The opening has checked all tables, so the next one need not. */
  noteAllChecked(): void {
    this.#jobs.add('write its state', () => this.#tables.trustNextOpening()).begin()
  }

  checkTables(): Promise<void> {
    return this.#call(() => this.#tables.expectIntact())
  }

  /** Stops the store because a read has met a damaged table. Resolves with the error for that read. */
  stopForTable(finding: string): Promise<GoetheError> {
    return this.#call(() => this.#tables.stop(finding))
  }

  noteTableDamage(damage: GoetheError): Promise<void> {
    return this.#call(() => this.#tables.noteDamage(damage))
  }

  async beforeFirstWrite(): Promise<void> {
    await this.checkpoints.beforeFirstWrite()
    this.#seenGroup = this.#parts.writer.applied.group
    this.#quietJob.beginIn(quietMs)
    if (this.#parts.events.builtTo !== undefined) this.#buildJob.begin()
    if (this.#parts.events.isFull) this.begin()
  }

  /** The replay of an opening can fill the event index too. The first write then makes the checkpoint. */
  noteEventIndexFull(): void {
    if (this.#seenGroup !== undefined) this.begin()
  }

  /** Begins the build of the event index now, because reads need it. */
  noteOutdatedEventIndex(): void {
    this.#isBuildNeeded = this.#keepsIndex
    if (this.#isBuildNeeded) this.#buildJob.begin()
  }

  /** Runs were added or discarded. */
  noteEventIndexChange(): void {
    if (!this.#keepsIndex) return
    this.#mergeJob.begin()
    // The reason, such as a full disk, may last.
    if (this.#parts.events.builtTo !== undefined) this.#buildJob.beginIn(rebuildDelayMs)
  }

  checkIndex(): Promise<FileProblem | undefined> {
    return this.#call(() => this.#index.check())
  }

  /** Begins a checkpoint, and frees space after it. */
  begin(): void {
    this.#checkpointJob.begin()
  }

  /** Frees the space of deleted values also if nothing more is written. */
  noteUnused(bytes: number): void {
    this.#unusedBytes += bytes
    if (this.#isStarted) this.#spaceJob.postpone(unusedDelayMs)
  }

  noteCompaction(): void {
    if (!this.#isStarted) return
    this.#splitsJob.begin()
    this.#replacedJob.begin()
  }

  /** Frees and erases the segments that the journal no longer needs. */
  noteTrimmed(): void {
    this.#journalJob.beginIn(unusedDelayMs)
  }

  /** With `erases`, the store also erases in the background, and remembers that across a crash. */
  compact(range: KeyRange, erases: boolean): Promise<void> {
    return this.#call(async () => {
      await this.checkpoints.make(range)
      this.#spaceJob.beginIn(unusedDelayMs)
      if (!erases || this.#parts.segments.current === undefined) return
      this.#erasureRequests++
      await this.checkpoints.store({ mustErase: true, eraseBefore: undefined })
      this.#erasureJob.begin()
    })
  }

  async erase(release: ErasureOptions['release']): Promise<boolean> {
    // Their snapshots would keep old values in the tables that the caller compacts next.
    const earlier = Promise.allSettled(this.#calls)
    try {
      const left = await this.#call(() => this.#erase({ release }))
      await earlier
      return left === undefined
    } catch (error) {
      if (this.#closing.signal.aborted) return false
      throw error
    }
  }

  async freeSpace(): Promise<void> {
    await this.#call(() => this.#free('short'))
  }

  /** Ends all writes, and makes a last checkpoint. */
  async close(): Promise<void> {
    const { directory, writer, segments, segmentBytes } = this.#parts
    await writer.close()
    directory.look()
    const warn = (name: string) => (error: unknown) => this.#jobs.warn(name, error)
    // A command that trims a directory closes it at once.
    if (this.#unusedBytes >= segmentBytes / 16) await this.#free('busy').catch(warn('free space'))
    if (this.#seenGroup !== undefined)
      await this.#free('quiet', closingStepsMax).catch(warn('free space'))
    if (this.#isBuildNeeded) {
      const { signal } = this.#closing
      await Promise.race([this.#buildJob.ended(), delay(closingBuildMs, undefined, { signal })])
    }
    this.#closing.abort(
      new GoetheError('GOETHE_CLOSED', `The store in ${directory.path} is closed`),
    )
    await this.#jobs.close()
    await Promise.allSettled(this.#calls)
    const { state } = this.checkpoints
    const { hasUnstoredBuild } = this.#parts.events
    if (state.isClean && provenLog(state) !== undefined && !hasUnstoredBuild) return
    if (writer.failure !== undefined || segments.current === undefined) return
    await writer.sync()
    if (this.#seenGroup !== undefined || hasUnstoredBuild)
      await this.#index.mergeAtClosing().catch(warn('merge the event index'))
    // The segments have everything, so without a checkpoint the next opening only takes longer.
    await this.checkpoints
      .make(undefined, { isClean: true, mended: this.#parts.splitKeys.mended })
      .catch(warn('make a checkpoint'))
  }

  /** Call it when LevelDB has closed, and so has ended its last compaction. It never rejects. */
  async checkLastCompactions(): Promise<void> {
    try {
      await this.#tables.expectReplacedIntact()
      if (this.#isStarted) await this.#tables.trustNextOpening()
    } catch (error) {
      // A failed opening has an error of its own.
      if (this.#isStarted) this.#jobs.warn('check a compaction', error)
    }
  }

  /**
   * A process that has only read maintains the event index too. But a read-only log promises to rebuild none, and a
   * directory without segments has no place for it.
   */
  get #keepsIndex(): boolean {
    if (this.#seenGroup !== undefined) return true
    return this.#isStarted && !this.#parts.isReadOnly && this.#parts.segments.current !== undefined
  }

  /** Work that began late in a closing could change files after it, when another store may have them. */
  #call<Result>(begin: () => Promise<Result>): Promise<Result> {
    const { signal } = this.#closing
    if (signal.aborted) return Promise.reject(signal.reason as GoetheError)
    const work = begin().catch((error: unknown) => {
      throw this.#parts.directory.explain(error)
    })
    this.#calls.add(work)
    return work.finally(() => this.#calls.delete(work))
  }

  async #checkpoint(): Promise<void> {
    await this.checkpoints.make()
    this.#spaceJob.begin()
  }

  async #passTables(): Promise<void> {
    if (await this.#tables.checkAll({ isSlow: true })) this.#tablesJob.beginIn(tablePassMs)
  }

  /** A long trim writes much, and would use up the reserve before it pauses. */
  async #watchReserve(): Promise<void> {
    if (await this.#reclaim.isNearReserve()) await this.#free('busy')
    this.#reserveJob.beginIn(reserveCheckMs)
  }

  /** Takes one step at a time, so that it stops when writes return. */
  async #freeIfQuiet(): Promise<void> {
    const { writer } = this.#parts
    const { group } = writer.applied
    const isDue = group > this.#tidiedGroup && group - this.#seenGroup! < quietWritesMax
    if (isDue && (await this.#free('quiet', 1))) this.#tidiedGroup = group
    this.#seenGroup = writer.applied.group
    this.#quietJob.beginIn(quietMs)
  }

  async #recount(): Promise<void> {
    await this.#call(() => recount(this.#parts, this.#closing.signal))
    await this.checkpoints.make(undefined, { mustCount: undefined })
    this.#spaceJob.begin()
  }

  async #followJournal(): Promise<void> {
    const needed = await this.#parts.writer.firstNeeded()
    if (needed <= this.#needed) return
    this.#needed = needed
    this.#spaceJob.begin()
    if (this.checkpoints.state.mustErase) this.#erasureJob.begin()
  }

  /** Resolves with true if nothing more is worth freeing. */
  #free(occasion: Occasion, stepsMax?: number): Promise<boolean> {
    return this.#reclaiming.run(async () => {
      const { segments } = this.#parts
      // Appends could keep this going for ever, and others wait for its end.
      for (let steps = stepsMax ?? segments.all.length + 1; steps > 0; steps--) {
        if (this.#closing.signal.aborted) return false
        const next = await this.#reclaim.step(occasion)
        if (next === 'later') break
        if (next === 'more') continue
        this.#unusedBytes = 0
        return true
      }
      this.#spaceJob.beginIn(unusedDelayMs)
      return false
    })
  }

  #erase(options: Pick<ErasureOptions, 'before' | 'release'>): Promise<number | undefined> {
    const { checkpoints } = this
    const reclaim = (): Promise<boolean> => this.#free('busy')
    return erase(this.#parts, {
      ...options,
      checkpoints,
      signal: this.#closing.signal,
      reclaim,
    }).finally(() => {
      // It may have found a damaged segment, which copying mends.
      this.#spaceJob.begin()
    })
  }

  async #eraseStored(): Promise<void> {
    const { repairs } = this.#parts.splitKeys
    const requests = this.#erasureRequests
    await this.checkpoints.settled()
    const eraseBefore = await this.#call(() =>
      this.#erase({ before: this.checkpoints.state.eraseBefore }),
    )
    if (this.#parts.splitKeys.repairs !== repairs) this.#erasureJob.begin()
    if (requests !== this.#erasureRequests) return
    await this.checkpoints.store({ mustErase: eraseBefore !== undefined, eraseBefore })
  }
}
