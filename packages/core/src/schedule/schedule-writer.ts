/** Adds the entries of what an append schedules and unschedules to the batch of that append. */
import type { AbortSignalLike } from '../api/abort-signal.js'
import type { AppendPart, CheckedSchedule } from '../append/append-part.js'
import type { WorkOptions } from '../append/work.js'
import type { BytePool } from '../format/byte-pool.js'
import { encodeWaiting } from '../format/waiting-record.js'
import { waitingReadsMax } from '../limits.js'
import { mapped } from '../mapped.js'
import type { Store, StoreOperation } from '../store/store.js'
import type { StoreFormat } from '../store/store-format.js'
import {
  deleteWaiting,
  poolFor,
  positionOf,
  putWaiting,
  storedPosition,
  waitingKey,
  waitingName,
} from '../store/waiting-entries.js'
import type { DueTimer } from './due-timer.js'
import type { ScheduleClock } from './schedule-clock.js'

interface WriterContext {
  store: Store
  format: StoreFormat
  time: ScheduleClock
  timer: DueTimer
}

/** The positions of waiting events by their names; undefined for a damaged record. */
type Positions = Map<string, string | undefined>

export class ScheduleWriter {
  readonly #context: WriterContext
  /** What earlier appends of the same commit have changed; null for a removed event. */
  readonly #planned = new Map<string, string | null>()
  readonly #pool: BytePool
  #lastOrder = 0

  constructor(context: WriterContext) {
    this.#context = context
    this.#pool = poolFor(context.store)
  }

  /** The work for parts of which some change waiting events. */
  work(
    parts: readonly AppendPart[],
    bytes: number,
    signal: AbortSignalLike | undefined,
  ): WorkOptions {
    const stored: Positions = new Map()
    return {
      parts,
      bytes,
      signal,
      prepare: () => {
        // A commit prepares all of its works before it plans the first one.
        if (this.#planned.size > 0) this.#planned.clear()
        return this.#load(parts, stored)
      },
      // The event of a repeated append may have been appended or unscheduled since.
      operations: ([receipt]) => (receipt!.repeated ? [] : this.#plan(parts, stored)),
      effect: () => 'change',
    }
  }

  async #load(parts: readonly AppendPart[], stored: Positions): Promise<void> {
    const { store } = this.#context
    const names: string[] = []
    for (const { changes } of parts) {
      if (changes === undefined) continue
      for (const { topic, key } of changes.removed) names.push(waitingName(topic, key))
      for (const { topic, key } of changes.added) names.push(waitingName(topic, key))
    }
    for (let from = 0; from < names.length; from += waitingReadsMax) {
      const some = names.slice(from, from + waitingReadsMax)
      const records = await store.getMany(
        mapped(some, (name) => waitingKey(store, name, this.#pool)),
      )
      for (let index = 0; index < some.length; index++) {
        const name = some[index]!
        if (records[index] !== undefined) stored.set(name, storedPosition(name, records[index]))
      }
    }
  }

  #plan(parts: readonly AppendPart[], stored: Positions): StoreOperation[] {
    const { format, time } = this.#context
    const operations: StoreOperation[] = []
    const nowNs = time.latest()
    // Rounded up, so that a delay is never shorter.
    const nowMs = Number((nowNs + 999_999n) / 1_000_000n)
    // In microseconds, so that the order goes on after a restart.
    this.#lastOrder = Math.max(this.#lastOrder, Number(nowNs / 1000n))
    for (const { changes } of parts) {
      if (changes === undefined) continue
      for (const { topic, key } of changes.removed) {
        this.#remove(waitingName(topic, key), stored, operations)
      }
      for (const added of changes.added) {
        const name = waitingName(added.topic, added.key)
        this.#remove(name, stored, operations)
        this.#add(name, added, added.atMs ?? nowMs + added.delayMs!, operations)
      }
      if (changes.added.length > 0) operations.push(...format.add('schedules'))
      // Nobody could refuse a feature when the event is due.
      if (changes.added.some(({ attributes }) => attributes !== undefined))
        operations.push(...format.add('attributes'))
    }
    return operations
  }

  #remove(name: string, stored: Positions, into: StoreOperation[]): void {
    const { store, timer } = this.#context
    const planned = this.#planned.get(name)
    if (planned === null || (planned === undefined && !stored.has(name))) return
    this.#planned.set(name, null)
    timer.noteRemoved()
    into.push(...deleteWaiting(store, name, planned ?? stored.get(name), this.#pool))
  }

  #add(name: string, added: CheckedSchedule, atMs: number, into: StoreOperation[]): void {
    const { store, timer } = this.#context
    const time = { atMs, order: ++this.#lastOrder }
    const position = positionOf(name, time)
    this.#planned.set(name, position)
    timer.noteAdded(atMs, position)
    const record = encodeWaiting(this.#pool, time, added)
    into.push(...putWaiting(store, name, position, record, this.#pool))
  }
}
