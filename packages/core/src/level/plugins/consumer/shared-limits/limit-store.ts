/**
 * Stores the use of a limit, that is its occupied slots and recent starts, for the log that opens after a restart. The
 * stored use is always at or above the real one. The record may say too much, which only makes the next log wait. That
 * saves most writes: the record keeps the most slots that each worker has held, so workers that take turns need none,
 * and each write books some starts in advance. The record becomes exact a little later, and when a worker leaves or the
 * log closes.
 */
import type { Clock } from '../../../../contract/clock.js'
import { queueBytesPerPayload } from '../../../../contract/limits.js'
import type { Committer } from '../../../append/committer.js'
import type { Store, StoreOperation } from '../../../store/store.js'
import { reading } from '../../../store/stored-entry.js'
import { bookedStartsShare, limitCorrectionMs } from '../tuning.js'
import { type LimitRecord, decodeLimit, encodeLimit, momentOf } from './limit-record.js'
import type { StartWindows } from './recent-starts.js'

export interface LimitContext {
  readonly clock: Clock
  readonly store: Store
  readonly committer: Committer
  elapsedMs(): number
  /** True for a directory that is open without its bucket. Any write would make it diverge, so none is made. */
  onlyReads(): boolean
}

export interface LimitUse extends LimitRecord {
  /** Number of starts that are about to happen. */
  readonly starting: number
  /** The lowest `count` of the rates; Infinity without a rate. */
  readonly countMin: number
}

export class LimitStore {
  readonly #context: LimitContext
  readonly #key: Uint8Array
  readonly #use: () => LimitUse
  /** The slots that the record has once `#written` resolves. */
  #slots: LimitRecord['slots'] = new Map()
  /** The record covers so many further starts until this time. */
  #booked = { count: 0, untilMs: 0 }
  #exists = false
  #written: Promise<void> = Promise.resolve()
  #stopTimer: (() => void) | undefined
  #isStopped = false

  constructor(context: LimitContext, name: string, use: () => LimitUse) {
    this.#context = context
    this.#key = context.store.keyspaces.meta.key(`limit:${name}`)
    this.#use = use
  }

  /** Calls `restore` if there is a record. Rejects with GOETHE_CORRUPT if that is damaged. */
  async load(restore: (record: LimitRecord) => void): Promise<void> {
    const bytes = await this.#context.store.get(this.#key)
    if (bytes === undefined || this.#isStopped) return
    const record = reading('meta', this.#key, undefined, () =>
      decodeLimit(bytes, momentOf(this.#context)),
    )
    this.#exists = true
    this.#slots = record.slots
    restore(record)
  }

  /** Resolves when the record has these slots, and so many new starts. */
  cover(slots: LimitRecord['slots'], starts: number): Promise<void> {
    const booked = this.#booked
    const hasSlots = [...slots].every(([id, count]) => count <= (this.#slots.get(id) ?? 0))
    const hasStarts = starts <= (this.#context.elapsedMs() < booked.untilMs ? booked.count : 0)
    if (hasSlots && hasStarts) booked.count -= starts
    else this.#write(bookedStartsShare, this.#slots)
    this.correctLater()
    return this.#written
  }

  /** Stores the exact use. It never rejects, because a record that says too much is safe. */
  async correct(): Promise<void> {
    if (this.#exists) this.#write(0, new Map())
    await this.#written.catch(() => undefined)
  }

  correctLater(): void {
    if (!this.#exists || this.#isStopped) return
    const correct = (): void => {
      this.#stopTimer = undefined
      void this.correct()
    }
    this.#stopTimer ??= this.#context.clock.setTimer(correct, limitCorrectionMs, 'background')
  }

  /** Leaves the record as it is from now on. */
  stop(): void {
    this.#isStopped = true
    this.#stopTimer?.()
  }

  /** Books this share of the rate in advance, and stores at least these slots. */
  #write(share: number, slotsMin: LimitRecord['slots']): void {
    if (this.#isStopped || this.#context.onlyReads()) return
    const { slots: used, windows, starting, countMin } = this.#use()
    const slots = new Map(slotsMin)
    for (const [id, held] of used) slots.set(id, Math.max(held, slots.get(id) ?? 0))
    const moment = momentOf(this.#context)
    const count = countMin === Infinity ? 0 : Math.floor(countMin * share)
    const untilMs = moment.nowMs + limitCorrectionMs
    const record = { slots, windows: withStarts(windows, starting + count, untilMs) }
    this.#slots = slots
    this.#booked = { count, untilMs }
    this.#exists = slots.size + record.windows.size > 0
    const operation: StoreOperation = this.#exists
      ? { type: 'put', key: this.#key, value: encodeLimit(record, moment) }
      : { type: 'del', key: this.#key }
    this.#written = this.#commit(operation)
  }

  async #commit(operation: StoreOperation): Promise<void> {
    const work = { parts: [], bytes: queueBytesPerPayload, operations: () => [operation] }
    await this.#context.committer.commit(work)
  }
}

/** Adds starts to a copy of each window, which has the recent starts of one rate. Leaves out the empty ones. */
export function withStarts(windows: StartWindows, count: number, atMs: number): StartWindows {
  const all: StartWindows = new Map()
  for (const [perMs, batches] of windows) {
    if (count > 0) all.set(perMs, [...batches, { atMs, count }])
    else if (batches.length > 0) all.set(perMs, batches)
  }
  return all
}
