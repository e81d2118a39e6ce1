/**
 * Carries out the pending erasures. The batch that redacts or deletes events also stores a pending erasure.
 * The log deletes it only after the old bytes have left the files, so the work survives a crash. Each member
 * of a cluster erases its own files, and deletes the record from its own copy.
 */
import { onAbort } from '../../../../contract/api/abort-signal.js'
import type { ErasureOptions } from '../../../../contract/api/upkeep-api.js'
import type { Committer } from '../../../append/committer.js'
import { beyondAllIds } from '../../../../contract/arguments/position.js'
import {
  GoetheError,
  abortedError,
  isGoetheError,
  closedError,
} from '../../../../contract/errors.js'
import { closingErasureMs, labelBytesMax, nameBytesMax } from '../../../../contract/limits.js'
import { elapsedMsOf } from '../../../../contract/clock.js'
import { compactionDelayMs, erasureDelayMsMax } from '../tuning.js'
import {
  type EventSpan,
  type PendingErasure,
  nameStartOfSpan,
  pendingErasuresPrefix,
  readPendingErasure,
} from '../../../store/erasure-records.js'
import { appendId, within } from '../../../store/keyspace.js'
import { erasureOperations } from '../../../store/pending-erasure.js'
import type { EmptyRange } from '../../../store/removed-events.js'
import type { Store, StoreOperation } from '../../../store/store.js'
import { StoreCompaction } from '../../../store/store-compaction.js'
import { waitingKey } from '../../../store/waiting-entries.js'
import { BackgroundJob, type JobContext } from '../../background-job.js'
import { StepPauses } from '../../step-pauses.js'
import { eraseFiles } from './erase-files.js'
import { reportsRange, reportsSpan } from '../../../store/projection-keys.js'

/** Options of `waitForErasure` that only an embedded log has. */
export interface OwnErasureOptions extends ErasureOptions {
  /** Waits only for erasures that began while the log's last id was at most this id. Default: all erasures. */
  upTo?: bigint | undefined
}

interface ErasuresContext extends JobContext {
  store: Store
  committer: Committer
  readOnly: (() => GoetheError) | undefined
  lastId(): bigint
  /** Has all readers close their scans; they continue with new ones. */
  releaseReaders(): void
}

interface Waiter {
  readonly names: readonly string[]
  end(error?: GoetheError): void
}

export class Erasures {
  readonly #context: ErasuresContext
  /** Undefined if the log cannot reach the files of its store. */
  readonly #compaction: StoreCompaction | undefined
  readonly #isReplica: boolean
  readonly #job: BackgroundJob
  readonly #pauses: StepPauses
  readonly #pending = new Map<string, PendingErasure>()
  readonly #waiters = new Set<Waiter>()
  /** Returns why this log erases nothing, if so. */
  #refusal: (() => GoetheError) | undefined
  /** False while an erasure must not drop the writes that wait for an upload; see `insist`. */
  #insists: boolean
  readonly #elapsedMs: () => number
  /** The time by which the deferred run must begin; undefined if the planned run is a retry. */
  #latestMs: number | undefined

  constructor(context: ErasuresContext) {
    const { store, clock, readOnly } = context
    this.#context = context
    this.#compaction = StoreCompaction.of(store.root)
    this.#isReplica = store.root.localCopy !== undefined
    this.#refusal = this.#isReplica ? undefined : readOnly
    this.#insists = store.root.isOffline !== true
    this.#job = new BackgroundJob(context, () => this.#run())
    this.#elapsedMs = elapsedMsOf(clock)
    this.#pauses = new StepPauses(clock)
  }

  get pending(): number {
    return this.#pending.size
  }

  /**
   * A directory that is open without its bucket keeps its writes for a later upload. After this call, it drops that
   * backlog if it blocks an erasure. The directory can then no longer follow another writer, so a program that only
   * reads must not cause this call.
   */
  insist(): void {
    this.#insists = true
  }

  /** Finds the stored pending erasures. */
  async load(): Promise<void> {
    if (this.#compaction === undefined) return
    const { store } = this.#context
    for await (const entry of store.scan(within(pendingErasuresPrefix(store)))) {
      this.note(readPendingErasure(store, entry)!)
    }
  }

  /** Returns the operations that store a pending erasure. */
  operationsToErase(spans: readonly EventSpan[], atId = this.#context.lastId()): StoreOperation[] {
    return erasureOperations(this.#context.store, spans, atId)
  }

  note(erasure: PendingErasure): void {
    if (this.#compaction === undefined) return
    this.#pending.set(erasure.key.toHex(), erasure)
    if (this.#refusal === undefined) this.#defer()
  }

  /** Each erasure rewrites files, so it waits for a pause of the removals, up to a longest delay. */
  #defer(): void {
    const nowMs = this.#elapsedMs()
    if (!this.#job.isPlanned) this.#latestMs = nowMs + erasureDelayMsMax
    // A retry keeps its time.
    else if (this.#latestMs === undefined) return
    this.#job.postpone(Math.max(Math.min(compactionDelayMs, this.#latestMs - nowMs), 0))
  }

  /** Begins the pending erasures at once, and resolves when their bytes have left the files. */
  async wait({ signal, upTo = beyondAllIds }: OwnErasureOptions = {}): Promise<void> {
    // A follower may hear of an entry some time after its store has it.
    if (this.#isReplica) await this.load()
    if (signal?.aborted) throw abortedError(signal)
    const names = [...this.#pending].flatMap(([name, { atId }]) => (atId <= upTo ? name : []))
    if (names.length === 0) return
    if (this.#refusal !== undefined) throw this.#refusal()
    this.insist()
    // The current pause may have seconds left.
    if (this.#waiters.size === 0) this.#pauses.skip()
    await new Promise<void>((resolve, reject) => {
      const stopListening = signal && onAbort(signal, () => waiter.end(abortedError(signal)))
      const waiter: Waiter = {
        names,
        end: (error) => {
          this.#waiters.delete(waiter)
          stopListening?.()
          if (error === undefined) resolve()
          else reject(error)
        },
      }
      this.#waiters.add(waiter)
      this.#job.begin()
    })
  }

  /**
   * Erases as much as time allows; the rest follows when the log opens again. A replica does not wait,
   * because its log closes with each change of the leader.
   */
  async close(): Promise<void> {
    const { store, clock } = this.#context
    this.#pauses.end()
    if (this.pending > 0 && !this.#isReplica && store.openReads.snapshots === 0) {
      const cancel = clock.setTimer(() => this.stop(), closingErasureMs)
      if (this.#insists) await this.wait().catch(() => undefined)
      else if (this.#refusal === undefined && !this.#job.isRunning) {
        this.#job.begin()
        await this.#job.ended()
      }
      cancel()
    }
    this.stop()
  }

  /** Ends all waits, and the work at its next step. */
  stop(): void {
    this.#refusal = closedError
    void this.#job.close()
    for (const waiter of this.#waiters) waiter.end(closedError())
  }

  async #run(): Promise<boolean> {
    let isErased: boolean
    try {
      do {
        isErased = await this.#eraseAll()
        for (const { names, end } of this.#waiters) {
          if (!names.some((name) => this.#pending.has(name))) end()
        }
      } while (isErased && this.#waiters.size > 0)
    } catch (cause) {
      isErased = false
      const error = erasureError('GOETHE_WRITE_FAILED', cause)
      for (const waiter of this.#waiters) waiter.end(error)
      // The committer reports its own failure.
      const isNews = this.#refusal === undefined && this.#context.committer.failure === undefined
      // GOETHE_WRITE_FAILED would tell listeners that the log takes no more appends.
      if (isNews) this.#context.onError(erasureError('GOETHE_INTERNAL', cause))
    }
    // The delay before the next run begins now.
    this.#job.cancel()
    this.#latestMs = undefined
    if (this.#waiters.size > 0) this.#job.beginIn(compactionDelayMs, { keepsProcess: true })
    else if (isErased && this.pending > 0) this.#defer()
    return isErased
  }

  /** Carries out the pending erasures that are known now. Returns false if the store is not ready for that. */
  async #eraseAll(): Promise<boolean> {
    const { store, releaseReaders } = this.#context
    const taken = [...this.#pending]
    const isErased = await eraseFiles(
      {
        compaction: this.#compaction!,
        insists: this.#insists,
        endReads: async () => {
          releaseReaders()
          await store.openReads.ended()
          this.#assertActive()
        },
        remove: (keys) => this.removeKeys(keys),
        step: (work) => this.#pauses.run(work),
      },
      taken.flatMap(([, erasure]) => rangesOf(store, erasure)),
    )
    if (!isErased) return false
    // LevelDB reports a failed compaction only by failing this write.
    await this.removeKeys(taken.map(([, { key }]) => key))
    for (const [name] of taken) this.#pending.delete(name)
    return true
  }

  /** Deletes keys of the local database. */
  async removeKeys(keys: readonly Uint8Array[]): Promise<void> {
    this.#assertActive()
    const { removeLocally } = this.#context.store.root
    if (this.#isReplica) await this.#compaction!.removeLocally(keys)
    else if (removeLocally !== undefined) await removeLocally(keys)
    else await this.#context.committer.change(async () => keys.map((key) => ({ type: 'del', key })))
  }

  #assertActive(): void {
    const refusal =
      this.#refusal?.() ?? (this.#isReplica ? undefined : this.#context.committer.failure)
    if (refusal !== undefined) throw refusal
  }
}

/** The keys of the blocks with these events, and of the blocks of which they were merged. */
function rangesOf(store: Store, { spans }: PendingErasure): EmptyRange[] {
  const { events } = store.keyspaces
  const { gte, lt } = reportsRange(store)
  const reports = { gte, lte: lt }
  // Without spans, the erasure covers all events, scheduled events and reports of projections.
  if (spans === undefined) {
    return [
      { gte: events.prefix, lte: within(events.prefix).lt },
      rangeOfWaiting(store, ''),
      reports,
    ]
  }
  return spans.map((span) => {
    // A span may also stand for the reports, or for the scheduled events whose names begin alike.
    if (span.topic === reportsSpan.topic) return reports
    const nameStart = nameStartOfSpan(span)
    if (nameStart !== undefined) return rangeOfWaiting(store, nameStart)
    const { topic, firstId, lastId } = span
    const prefix = events.topicPrefix(topic)
    return {
      gte: appendId(prefix, firstId > 0n ? firstId - 1n : 0n),
      lte: appendId(prefix, lastId),
    }
  })
}

/** The end is as long as any name, so that a compaction can split the range between any two of them. */
function rangeOfWaiting(store: Store, nameStart: string): EmptyRange {
  const gte = waitingKey(store, nameStart)
  const lte = new Uint8Array(gte.length + nameBytesMax + labelBytesMax).fill(0xff)
  lte.set(gte)
  return { gte, lte }
}

function erasureError(code: GoetheError['code'], cause: unknown): GoetheError {
  if (isGoetheError(cause)) return cause
  const message = `The store could not erase old bytes, and will try again: ${String(cause)}`
  return new GoetheError(code, message, { cause })
}
