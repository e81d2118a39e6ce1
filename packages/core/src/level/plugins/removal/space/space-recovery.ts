/**
 * Frees the disk space of removed events in the background, once they take enough space.
 * It compacts one part after the other, with pauses.
 *
 * LevelDB keeps deleted entries for as long as an iterator has a snapshot from before their deletion. So the log
 * *renews* the scans of waiting readers around a compaction: they replace their iterators. A scan that still needs
 * removed events keeps its *old* snapshot, and the compacted range is rewritten once that is gone.
 *
 * `start` sets up these jobs:
 *
 * - `large` compacts each removed range that is worth it alone, a while after a removal.
 * - `joint` compacts the small ranges together, once removals pause.
 * - `renewals` renews the scans: 'all', or only those that have 'kept' an old snapshot through their last renewal.
 * - `rest` frees what old snapshots have kept, once they are gone. A *rewrite* reaches entries that an earlier
 *   compaction had to keep, but needs a write.
 * - Two more compact what earlier processes have left, and the deleted commits that slow down reads.
 */
import { elapsedMsOf } from '../../../../contract/clock.js'
import { isGoetheError } from '../../../../contract/errors.js'
import { Serial } from '../../../../contract/support/serial.js'
import { BackgroundJob, type JobContext } from '../../background-job.js'
import { type SizedRange, bytesOfAll, jointRanges } from './joint-ranges.js'
import { rewrite } from './erase-files.js'
import { leftovers } from './leftovers.js'
import { PassedCommits } from './passed-commits.js'
import { StepPauses } from '../../step-pauses.js'
import { closingCompactionMs } from '../../../../contract/limits.js'
import {
  compactionBytesMin,
  compactionEntriesMin,
  compactionDelayMs,
  deletedCommitsMin,
  passedCommitsPauseMs,
  renewalMs,
} from '../tuning.js'
import { leftoversDelayMs } from '../../tuning.js'
import type { RenewedScans, Snapshots } from '../../../read/renewal.js'
import { type EmptyRange, RemovedEvents, type RemovedRange } from '../../../store/removed-events.js'
import type { Store } from '../../../store/store.js'
import { StoreCompaction } from '../../../store/store-compaction.js'
import { throwReadError } from '../../../store/store-errors.js'

interface SpaceContext extends JobContext {
  /** Makes readers give up the snapshots for which the store would keep removed events. */
  renewReaders(scans: RenewedScans): Promise<Snapshots>
  isReadOnly: boolean
  removeKeys(keys: readonly Uint8Array[]): Promise<void>
}

export class SpaceRecovery {
  readonly #store: Store
  readonly #removed: RemovedEvents
  readonly #context: SpaceContext
  readonly #elapsedMs: () => number
  readonly #pauses: StepPauses
  readonly #compaction: StoreCompaction | undefined
  /** The bytes of ranges that are too small for a compaction. If a range grows, a new object replaces it. */
  readonly #small = new WeakMap<RemovedRange, number>()
  readonly #jobs: BackgroundJob[] = []
  readonly #serial = new Serial()
  /** The ranges that were compacted while a reader had an old snapshot, and so still have their events. */
  readonly #kept: RemovedEvents
  #snapshots: Snapshots = 'none'
  /** True if iterators may have kept the files that a compaction has replaced. */
  #hasReplacedFiles = false
  #renewals: BackgroundJob | undefined
  #dueScans: RenewedScans = 'kept'
  #removals = 0
  /** The count of removals when the last finished renewal of all scans began. */
  #settledRemovals = 0
  /** The bytes of small ranges for which the scans need no further renewal. */
  #settledSmallBytes = 0
  #stopListening: (() => void) | undefined
  #isClosed = false

  constructor(store: Store, removed: RemovedEvents, context: SpaceContext) {
    this.#store = store
    this.#removed = removed
    this.#kept = new RemovedEvents(store.keyspaces.events)
    this.#context = context
    this.#elapsedMs = elapsedMsOf(context.clock)
    this.#pauses = new StepPauses(context.clock, 'background')
    this.#compaction = StoreCompaction.of(store.root)
  }

  /** Starts the background work. Does nothing if the store has no compaction. */
  start(): void {
    const compaction = this.#compaction
    if (compaction === undefined) return
    const renewals: BackgroundJob = new BackgroundJob(this.#context, async () => {
      const scans = this.#dueScans
      this.#dueScans = 'kept'
      await this.#renewReaders(scans)
      if (this.#snapshots === 'old') renewals.beginIn(renewalMs)
      else if (this.#hasReplacedFiles) rest.begin()
    })
    const rest = this.#newJob(async () => {
      await this.#freeRest(compaction)
      if (this.#hasReplacedFiles) renewals.beginIn(renewalMs)
    })
    this.#jobs.push(renewals)
    this.#renewals = renewals
    this.#stopListening = compaction.onKeptSpace(() => this.#planRenewal())
    const large = this.#newJob(async () => {
      await this.#compactRemoved(compaction, () => !this.#isClosed)
      this.#addUpSmallRemovals()
      joint.cancel()
      joint.beginIn(compactionDelayMs)
    })
    const isQuiet = (): boolean => !this.#isClosed && !large.isPlanned && !large.isRunning
    const joint = this.#newJob(async () => {
      await this.#compactJoint(compaction, isQuiet)
      const commits = this.#removed.commits()
      if (isQuiet() && (commits?.entries ?? 0) >= deletedCommitsMin)
        await this.#dropDeleted(compaction, this.#removed.take(commits!).range)
    })
    this.#removed.changes.add(() => {
      this.#removals++
      large.beginIn(compactionDelayMs)
    })
    this.#newJob(() => this.#compactLeftovers(compaction)).beginIn(leftoversDelayMs)
    this.#watchReads(compaction)
  }

  /**
   * Stops the background work. Before the store closes its files, it compacts the latest removed
   * events as far as time allows. If the files stay open, this continues in the background.
   */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#stopListening?.()
    this.#pauses.end()
    await Promise.all(this.#jobs.map((job) => job.close()))
    if (this.#compaction === undefined) return
    const { closesFiles } = this.#store
    const endMs = this.#elapsedMs() + closingCompactionMs
    const hasTime = (): boolean => !closesFiles || this.#elapsedMs() < endMs
    // The next opening finds what a failure leaves.
    const rest = this.#compactRemoved(this.#compaction, hasTime).catch(() => undefined)
    if (closesFiles) await rest
  }

  /** Compacts the deleted commits that short reads step over. */
  #watchReads(compaction: StoreCompaction): void {
    const passed = new PassedCommits(this.#store, this.#removed)
    const job: BackgroundJob = this.#newJob(async () => {
      const range = await passed.take(compaction)
      if (range === undefined) return
      await this.#dropDeleted(compaction, range)
      job.cancel()
      job.beginIn(passedCommitsPauseMs)
    })
    this.#store.onCrossed = (crossed) => {
      passed.note(crossed)
      job.beginIn(compactionDelayMs)
    }
  }

  /** If entries and their deletions are in one table, a plain compaction may not reach them. Only a write helps then. */
  async #dropDeleted(compaction: StoreCompaction, range: EmptyRange): Promise<void> {
    const { isReadOnly, removeKeys: remove } = this.#context
    // A replica has a local database, in which it frees its space by itself.
    const mayWrite = !isReadOnly || this.#store.root.localCopy !== undefined
    await this.#renewReaders('all')
    // That write must get a table of its own, above the one with the deletions.
    await compaction.flush()
    for await (const part of compaction.parts(range)) {
      if (this.#isClosed || this.#snapshots === 'old') return
      await (mayWrite ? rewrite({ compaction, remove }, part) : compaction.compact(part))
      this.#planRenewal()
    }
  }

  /** Only one of these jobs compacts at a time. */
  #newJob(work: () => Promise<void>): BackgroundJob {
    const job = new BackgroundJob(this.#context, () =>
      this.#serial.run(work).catch(throwAsGoetheError),
    )
    this.#jobs.push(job)
    return job
  }

  #planRenewal(): void {
    this.#dueScans = 'all'
    this.#renewals?.beginIn(renewalMs)
  }

  /** While trims never pause, only LevelDB's own compactions free the small ranges, and old snapshots would prevent that. */
  #addUpSmallRemovals(): void {
    const bytes = bytesOfAll(this.#smallRanges())
    const isDue =
      bytes - this.#settledSmallBytes >= compactionBytesMin ||
      this.#removals - this.#settledRemovals >= compactionEntriesMin
    if (isDue || bytes < this.#settledSmallBytes) this.#settledSmallBytes = bytes
    if (isDue) this.#planRenewal()
  }

  #smallRanges(): (RemovedRange & SizedRange)[] {
    return this.#removed.ranges().map((one) => ({ ...one, bytes: this.#small.get(one) ?? 0 }))
  }

  async #renewReaders(scans: RenewedScans): Promise<void> {
    const removals = this.#removals
    const ofScans = await this.#context.renewReaders(scans)
    if (scans === 'all') this.#settledRemovals = removals
    // An export or a verification cannot renew its snapshot.
    this.#snapshots = this.#store.openReads.snapshots > 0 ? 'old' : ofScans
  }

  /** Frees the space that readers have kept through a compaction. In a quiet log, LevelDB would never get to it. */
  async #freeRest(compaction: StoreCompaction): Promise<void> {
    for (const kept of this.#kept.ranges()) {
      if (!(await this.#rewrite(compaction, kept.range))) return
      this.#kept.take(kept)
    }
    await this.#renewReaders('all')
    await compaction.flush()
    this.#hasReplacedFiles = this.#snapshots === 'old'
  }

  /** Rewrites the parts of a compacted range that are still large. Returns true if it reached the end of the range. */
  async #rewrite(compaction: StoreCompaction, range: EmptyRange): Promise<boolean> {
    const remove = (keys: readonly Uint8Array[]): Promise<void> => this.#context.removeKeys(keys)
    for await (const part of compaction.parts(range)) {
      if (this.#isClosed || this.#snapshots === 'old') return false
      if ((await compaction.sizeOf(part)) >= compactionBytesMin)
        await this.#pauses.run(() => rewrite({ compaction, remove }, part))
    }
    return true
  }

  async #compactRemoved(compaction: StoreCompaction, mayGoOn: () => boolean): Promise<void> {
    for (const removed of this.#removed.ranges()) {
      if (!mayGoOn()) return
      if (!(await this.#isWorthwhile(compaction, removed))) continue
      const taken = this.#removed.take(removed)
      await this.#compactTaken(compaction, taken.range, [taken], mayGoOn)
    }
  }

  /** Compacts small ranges together, once trims and merges pause. */
  async #compactJoint(compaction: StoreCompaction, isQuiet: () => boolean): Promise<void> {
    if (!isQuiet()) return
    const small = this.#smallRanges()
    for await (const { range, parts } of jointRanges(compaction, small)) {
      const taken = parts.map((part) => this.#removed.take(part))
      await this.#compactTaken(compaction, range, taken, () => !this.#isClosed)
      if (!isQuiet()) return
    }
  }

  /** Compacts a range around some removed ones. These wait again unless it reaches the end. */
  async #compactTaken(
    compaction: StoreCompaction,
    range: EmptyRange,
    removed: readonly RemovedRange[],
    mayGoOn: () => boolean,
  ): Promise<void> {
    let isDone = false
    if (!this.#isClosed)
      await this.#renewReaders(this.#removals > this.#settledRemovals ? 'all' : 'kept')
    if (this.#snapshots === 'old') this.#kept.add({ topic: removed[0]!.topic, range })
    this.#hasReplacedFiles ||= this.#snapshots !== 'none'
    try {
      isDone = await this.#inParts(compaction, range, mayGoOn)
    } finally {
      if (!isDone) for (const one of removed) this.#removed.add(one)
    }
  }

  /** Frees the space of events that were removed before the log was opened. */
  async #compactLeftovers(compaction: StoreCompaction): Promise<void> {
    const mayGoOn = (): boolean => !this.#isClosed
    const small: SizedRange[] = []
    for await (const range of leftovers(this.#store, compaction)) {
      if (!mayGoOn()) return
      const bytes = await compaction.sizeOf(range)
      if (bytes < compactionBytesMin) small.push({ range, bytes })
      // A reader of an earlier process may have kept these events through their compaction.
      else if ((await this.#inParts(compaction, range, mayGoOn)) && !this.#context.isReadOnly)
        await this.#rewrite(compaction, range)
    }
    for await (const { range } of jointRanges(compaction, small)) {
      await this.#inParts(compaction, range, mayGoOn)
    }
  }

  async #isWorthwhile(compaction: StoreCompaction, removed: RemovedRange): Promise<boolean> {
    if ((removed.entries ?? 0) >= compactionEntriesMin) return true
    if (this.#small.has(removed)) return false
    const bytes = await compaction.sizeOf(removed.range)
    if (bytes >= compactionBytesMin) return true
    this.#small.set(removed, bytes)
    return false
  }

  /** Compacts each part of a range. Returns true if it reached the end of the range. */
  async #inParts(
    compaction: StoreCompaction,
    range: EmptyRange,
    mayGoOn: () => boolean,
  ): Promise<boolean> {
    for await (const part of compaction.parts(range)) {
      if (!mayGoOn()) return false
      await this.#pauses.run(() => compaction.compact(part))
      // An iterator also keeps the files that a compaction replaces.
      this.#planRenewal()
    }
    return true
  }
}

/** A compaction calls the database itself, so its errors are not translated yet. */
function throwAsGoetheError(error: unknown): never {
  if (isGoetheError(error)) throw error
  return throwReadError(error)
}
