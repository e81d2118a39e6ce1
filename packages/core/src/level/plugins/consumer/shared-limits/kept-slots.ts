/**
 * Slots that workers in other processes got from an earlier log, or through a server that has stopped. Their handlers
 * may still run, so the slots stay in use until each worker reports otherwise, or stays silent.
 */
import type { Clock } from '../../../../contract/clock.js'
import { setSilenceTimer } from '../../../../contract/consumer/silence-timer.js'
import { workerReturnMs } from '../../../../contract/limits.js'

/** A worker still runs so many handlers from before, and reports again within the timeout. */
export interface BusyReport {
  readonly busyCount: number
  readonly timeoutMs: number
}

export class KeptSlots {
  readonly #clock: Clock
  readonly #onFree: () => void
  readonly #kept = new Map<string, { count: number; stopTimer(): void }>()

  constructor(clock: Clock, onFree: () => void) {
    this.#clock = clock
    this.#onFree = onFree
  }

  get count(): number {
    let sum = 0
    for (const { count } of this.#kept.values()) sum += count
    return sum
  }

  byWorker(): Map<string, number> {
    return new Map(Array.from(this.#kept, ([id, { count }]) => [id, count]))
  }

  add(id: string, count: number): void {
    if (count > 0) this.#set(id, (this.#kept.get(id)?.count ?? 0) + count, workerReturnMs)
  }

  /** A report adds no slots, so a late or false one blocks none that is free. */
  renew(id: string, { busyCount, timeoutMs }: BusyReport): void {
    const before = this.#kept.get(id)?.count
    if (before === undefined) return
    this.#set(id, Math.min(before, busyCount), Math.max(timeoutMs, workerReturnMs))
    if (busyCount < before) this.#onFree()
  }

  stop(): void {
    for (const kept of this.#kept.values()) kept.stopTimer()
  }

  #set(id: string, count: number, timeoutMs: number): void {
    this.#kept.get(id)?.stopTimer()
    this.#kept.delete(id)
    if (count === 0) return
    const giveUp = (): void => this.renew(id, { busyCount: 0, timeoutMs })
    this.#kept.set(id, { count, stopTimer: setSilenceTimer(this.#clock, giveUp, timeoutMs) })
  }
}
