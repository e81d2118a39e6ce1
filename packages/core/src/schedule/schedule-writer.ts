/** Adds the entries of what an append schedules and unschedules to the batch of that append. */
import type { AbortSignalLike } from '../api/abort-signal.js'
import type { AppendPart, CheckedSchedule } from '../append/append-part.js'
import type { WorkOptions } from '../append/work.js'
import { encodeWaiting } from '../format/waiting-record.js'
import { waitingReadsMax } from '../limits.js'
import type { Store, StoreOperation } from '../store/store.js'
import type { StoreFormat } from '../store/store-format.js'
import {
  deleteWaiting,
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
  #lastOrder = 0

  constructor(context: WriterContext) {
    this.#context = context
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
    }
  }

  async #load(parts: readonly AppendPart[], stored: Positions): Promise<void> {
    const { store } = this.#context
    const names = parts
      .flatMap(({ changes }) => (changes ? [...changes.removed, ...changes.added] : []))
      .map(({ topic, key }) => waitingName(topic, key))
    for (let from = 0; from < names.length; from += waitingReadsMax) {
      const some = names.slice(from, from + waitingReadsMax)
      const records = await store.getMany(some.map((name) => waitingKey(store, name)))
      for (const [index, name] of some.entries()) {
        if (records[index] !== undefined) stored.set(name, storedPosition(name, records[index]))
      }
    }
  }

  #plan(parts: readonly AppendPart[], stored: Positions): StoreOperation[] {
    const operations: StoreOperation[] = []
    const nowNs = this.#context.time.latest()
    for (const { changes } of parts) {
      for (const { topic, key } of changes?.removed ?? []) {
        operations.push(...this.#remove(waitingName(topic, key), stored))
      }
      for (const added of changes?.added ?? []) {
        const name = waitingName(added.topic, added.key)
        operations.push(...this.#remove(name, stored), ...this.#add(name, added, nowNs))
      }
    }
    return operations
  }

  #remove(name: string, stored: Positions): StoreOperation[] {
    const planned = this.#planned.get(name)
    if (planned === null || (planned === undefined && !stored.has(name))) return []
    this.#planned.set(name, null)
    this.#context.timer.noteRemoved()
    return deleteWaiting(this.#context.store, name, planned ?? stored.get(name))
  }

  #add(name: string, added: CheckedSchedule, nowNs: bigint): StoreOperation[] {
    const { store, format, timer } = this.#context
    // Rounded up, so that the delay is never shorter.
    const atMs = added.atMs ?? Number((nowNs + 999_999n) / 1_000_000n) + added.delayMs!
    // In microseconds, so that the order goes on after a restart.
    this.#lastOrder = Math.max(this.#lastOrder + 1, Number(nowNs / 1000n))
    const time = { atMs, order: this.#lastOrder }
    const position = positionOf(name, time)
    this.#planned.set(name, position)
    timer.noteAdded(atMs, position)
    return [
      // Nobody could refuse a feature when the event is due.
      ...(added.attributes === undefined ? [] : format.add('attributes')),
      ...format.add('schedules'),
      ...putWaiting(store, name, position, encodeWaiting(time, added)),
    ]
  }
}
