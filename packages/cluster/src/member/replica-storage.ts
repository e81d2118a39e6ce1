/**
 * Does the disk I/O for the replica, the state machine of replication. It writes the journal (the replicated
 * write-ahead log), applies committed entries to the store, and installs snapshots. It reports the end of a write as an
 * input with that write's `ticket`. An `lsn` is the number of an entry.
 *
 * `work.onDisk` tracks an operation, and calls back after its success. If one fails, the member can no longer trust
 * what it knows of its disk.
 */
import type { Clock } from '@goethe/core'
import type { AppliedStore } from '../applied-store.js'
import type { Journal } from '../journal/journal.js'
import type { StoredEntry } from '../journal/stored-entry.js'
import type { DurableFacts } from '../replica/durable-facts.js'
import type { Input } from '../replica/input.js'
import type { JournalEntry } from '../replica/messages.js'
import type { JournalPosition } from '../replica/position.js'
import type { ReplicaDriverOptions } from './driver-options.js'
import { EntryApplier } from './entry-applier.js'
import { EntrySource } from './entry-source.js'
import type { PendingWrites } from './pending-writes.js'
import type { ReplicaListener } from './replica-listener.js'
import { SnapshotIntake } from './snapshot-intake.js'
import type { SnapshotSource } from '../snapshot-source.js'
import type { StoreDirectory } from './store-directory.js'
import type { WorkInFlight } from './work-in-flight.js'

interface ReplicaStorageOptions extends Pick<
  ReplicaDriverOptions,
  'checkSnapshot' | 'needsEntries'
> {
  readonly journal: Journal
  readonly stores: StoreDirectory
  readonly snapshots: SnapshotSource
  readonly listener: Pick<ReplicaListener, 'onReplace' | 'onReplaced'>
  /**
   * Writes that were proposed here. Their callers learn of them from the answers, not from
   * `onForeign`.
   */
  readonly writes: Pick<PendingWrites, 'owns' | 'place'>
  readonly work: WorkInFlight
  input(input: Input): void
  /** Called when readers see everything up to this entry. */
  onApplied(lsn: number): void
  readonly clock: Clock
  /** How often applied entries are flushed to disk, so that journals can be trimmed. */
  readonly flushMs: number
  /**
   * Bytes of entries that are kept in memory for followers and for the store, in addition to those
   * that are not on disk yet. Default 64 MiB.
   */
  readonly recentBytesMax?: number | undefined
}

const recentBytesMaxDefault = 64 * 1024 * 1024
const trimEntriesMin = 64

export class ReplicaStorage {
  readonly #options: ReplicaStorageOptions
  readonly #entries: EntrySource
  readonly #snapshots: SnapshotIntake
  readonly #appliedListeners = new Set<(operations: Uint8Array) => void>()
  #applier: EntryApplier
  /** The replica allows a trim up to `#trimLsn`. The journal has been asked for one up to `#trimmedLsn`. */
  #trimLsn = 0
  #trimmedLsn = 0
  #trimming: Promise<void> | undefined
  #isInstalling = false
  #stopFlush: () => void = () => undefined

  constructor(options: ReplicaStorageOptions) {
    const { journal, stores, snapshots, listener, recentBytesMax } = options
    this.#options = options
    this.#entries = new EntrySource(journal, recentBytesMax ?? recentBytesMaxDefault)
    this.#applier = this.#applierFor(stores.current)
    this.#snapshots = new SnapshotIntake({
      snapshots,
      stores,
      journal,
      clock: options.clock,
      input: options.input,
      check: async (snapshot, signal) => options.checkSnapshot?.(snapshot, signal),
      onReplace: () => listener.onReplace(),
      onReplaced: (store) => {
        this.#entries.recent.clear()
        this.#applier = this.#applierFor(store)
        listener.onReplaced(store)
      },
    })
    this.#flushLater()
  }

  /** Why the last snapshot has failed, while the member still needs one. */
  get snapshotFailure(): string | undefined {
    return this.#snapshots.failure
  }

  /** Bytes of entries that are in memory. */
  get recentBytes(): number {
    return this.#entries.recent.bytes
  }

  /**
   * Calls back with applied operations that were not proposed here. The returned function ends
   * that.
   */
  onForeign(listener: (operations: Uint8Array) => void): () => void {
    this.#appliedListeners.add(listener)
    return () => this.#appliedListeners.delete(listener)
  }

  append(ticket: number, entries: readonly JournalEntry[]): void {
    const { writes, journal } = this.#options
    const stored = entries.map(({ lsn, epoch, payload }): StoredEntry => {
      // A write that was proposed here learns its lsn, by which `writes.owns` recognizes it later.
      writes.place(payload, lsn)
      return { lsn, epoch, operations: payload === undefined ? empty : (payload as Uint8Array) }
    })
    this.#entries.recent.append(stored)
    this.#snapshots.forgetFailures()
    this.#written(ticket, journal.append(stored))
  }

  truncate(ticket: number, lsn: number): void {
    this.#entries.recent.truncate(lsn)
    this.#written(ticket, this.#options.journal.truncate(lsn))
  }

  /** Removes the entries up to `lsn`, including that one: many at once, or with the next flush. */
  trim(lsn: number): void {
    this.#trimLsn = lsn
    if (lsn - this.#trimmedLsn >= trimEntriesMin) this.#trim()
  }

  #trim(): void {
    if (this.#trimLsn <= this.#trimmedLsn || this.#options.needsEntries?.() === true) return
    const { work, journal } = this.#options
    this.#trimmedLsn = this.#trimLsn
    this.#trimming = journal.trim(this.#trimLsn + 1)
    work.onDisk(this.#trimming)
  }

  /** Removes the applied entries that the replica can spare, without waiting for the next flush. */
  async release(upToLsn: number): Promise<void> {
    const { input, stores } = this.#options
    await this.#flush()
    input({ type: 'release-journal', lsn: Math.min(stores.current.flushedLsn, upToLsn) })
    this.#trim()
    await this.#trimming
  }

  persist(ticket: number, facts: DurableFacts): void {
    const { work, journal, input } = this.#options
    work.onDisk(journal.writeFacts(facts), () => {
      input({ type: 'facts-persisted', ticket })
    })
  }

  /** Passes entries from `lsn` on to `use`, as soon as they are read. */
  read(lsn: number, bytesMax: number, use: (entries: readonly StoredEntry[]) => void): void {
    const entries = this.#entries.read(lsn, bytesMax)
    if (Array.isArray(entries)) use(entries)
    else this.#options.work.onDisk(entries.then(use))
  }

  /** Resolves with entries from `lsn` on, or with undefined if they were trimmed. */
  async readKept(lsn: number, bytesMax: number): Promise<readonly StoredEntry[] | undefined> {
    return this.#entries.recent.read(lsn, bytesMax) ?? this.#options.journal.read(lsn, bytesMax)
  }

  apply(fromLsn: number, toLsn: number): void {
    this.#options.work.onDisk(this.#applier.apply(fromLsn, toLsn))
  }

  fetchSnapshot(from: string, epoch: number): void {
    this.#options.work.add(this.#snapshots.fetch(from, epoch))
  }

  install({ lsn, epoch }: JournalPosition): void {
    const { work, input, onApplied } = this.#options
    // A trim that still waits belongs to the journal that the snapshot replaces.
    this.#trimLsn = lsn
    this.#trimmedLsn = lsn
    this.#isInstalling = true
    work.onDisk(this.#snapshots.install({ lsn, epoch }), () => {
      this.#isInstalling = false
      input({ type: 'snapshot-installed', lsn, epoch })
      onApplied(lsn)
    })
  }

  /** Starts nothing more by itself. Work that is under way continues. */
  end(reason: Error): void {
    this.#stopFlush()
    this.#snapshots.end(reason)
  }

  #written(ticket: number, write: Promise<void>): void {
    const { work, input, journal } = this.#options
    work.onDisk(write, () => {
      input({ type: 'journal-written', ticket })
      // From now on followers and the own store can read these entries from the journal.
      this.#entries.recent.release(journal.last.lsn)
    })
  }

  #applierFor(store: AppliedStore): EntryApplier {
    const { writes, input, onApplied } = this.#options
    return new EntryApplier({
      store,
      read: (lsn, bytesMax) => this.#entries.read(lsn, bytesMax),
      onApplied: (entries) => {
        for (const { lsn, operations } of entries) {
          if (operations.length === 0 || writes.owns(lsn)) continue
          for (const listener of this.#appliedListeners) listener(operations)
        }
      },
      onProgress: ({ lsn }, flushedLsn) => {
        input({ type: 'applied', lsn, flushedLsn })
        onApplied(lsn)
      },
    })
  }

  /** The replica learns of a failure, so callers need not wait for the result. */
  #flush(): Promise<void> {
    // A snapshot closes the store of the applier.
    const flushing = this.#isInstalling ? Promise.resolve() : this.#applier.flush()
    this.#options.work.onDisk(flushing)
    return flushing
  }

  #flushLater(): void {
    const { clock, flushMs } = this.#options
    const flush = (): void => {
      this.#flushLater()
      this.#trim()
      void this.#flush()
    }
    this.#stopFlush = clock.setTimer(flush, flushMs, 'background')
  }
}

const empty = new Uint8Array(0)
