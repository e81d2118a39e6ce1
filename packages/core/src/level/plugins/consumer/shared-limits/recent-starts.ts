/**
 * Sliding windows over the starts of a limit, one for each `perMs` that a worker has named. Starts that are close
 * together form a batch, which expires with its last start. So the state is small for any `count`, and errs only on
 * the strict side.
 */
import type { LimitNumbers } from '../../../../contract/consumer/limit-options.js'
import { startBatchesPerWindow, unusedWindowsMax } from '../tuning.js'

export interface StartBatch {
  /** The monotonic time of its last start. */
  readonly atMs: number
  readonly count: number
}

/** The batches of each `perMs`, the oldest first. */
export type StartWindows = Map<number, StartBatch[]>

export class RecentStarts {
  #windows: StartWindows = new Map()
  /** The lowest `count` that a present worker has for each `perMs`. */
  readonly #rates = new Map<number, number>()

  get slowestRate(): { count: number; perMs: number } | undefined {
    const rates = Array.from(this.#rates, ([perMs, count]) => ({ count, perMs }))
    return rates.sort((one, other) => one.count / one.perMs - other.count / other.perMs)[0]
  }

  /** When the next batch leaves its window. */
  get nextExpiryMs(): number {
    return Math.min(...this.#expiries(0))
  }

  /** When all windows are empty. */
  get lastExpiryMs(): number {
    return Math.max(...this.#expiries(-1))
  }

  /** Call `define` afterwards. */
  restore(windows: StartWindows): void {
    this.#windows = windows
  }

  /** A new window begins with the starts of the longest one, so a changed `perMs` does not forget them. */
  define(definitions: readonly LimitNumbers[]): void {
    const longest = this.#windows.get(Math.max(...this.#windows.keys())) ?? []
    this.#rates.clear()
    for (const { count, perMs } of definitions) {
      if (count === undefined || perMs === undefined) continue
      this.#rates.set(perMs, Math.min(count, this.#rates.get(perMs) ?? count))
      if (!this.#windows.has(perMs)) this.#windows.set(perMs, [...longest])
    }
    const unused = [...this.#windows.keys()].filter((perMs) => !this.#rates.has(perMs))
    // The longest windows stay, because a shorter one can begin again with their starts.
    unused.sort((one, other) => one - other)
    for (const perMs of unused.slice(0, -unusedWindowsMax)) this.#windows.delete(perMs)
  }

  add(nowMs: number): void {
    for (const [perMs, batches] of this.#windows) {
      const sliceOf = (ms: number): number => Math.floor((ms * startBatchesPerWindow) / perMs)
      const last = batches.at(-1)
      const joins = last !== undefined && sliceOf(last.atMs) === sliceOf(nowMs)
      batches.push({ atMs: nowMs, count: joins ? batches.pop()!.count + 1 : 1 })
    }
  }

  /** How many starts all rates allow now; Infinity without a rate. */
  left(nowMs: number): number {
    let left = Infinity
    for (const [perMs, batches] of this.windows(nowMs)) {
      const used = batches.reduce((sum, { count }) => sum + count, 0)
      left = Math.min(left, (this.#rates.get(perMs) ?? Infinity) - used)
    }
    return left
  }

  /** The batches that have not expired. */
  windows(nowMs: number): StartWindows {
    for (const [perMs, batches] of this.#windows)
      while (batches.length > 0 && batches[0]!.atMs + perMs <= nowMs) batches.shift()
    return this.#windows
  }

  #expiries(index: number): number[] {
    return [...this.#windows]
      .filter(([, batches]) => batches.length > 0)
      .map(([perMs, batches]) => batches.at(index)!.atMs + perMs)
  }
}
