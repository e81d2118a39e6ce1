import { readSync } from 'node:fs'

/**
 * Decides whether to read and write files at once or in the thread pool. What the memory of the system has
 * takes microseconds, and the way through the thread pool several times as long. But the event loop must
 * not wait for a disk.
 */
export class Pace {
  readonly #slowMs: number
  #left = 0
  /** Operations that use the thread pool next time. They become more while the disk stays slow. */
  #pause = pauseMin
  /** Of about the last `averaged` operations that ran at once. */
  #averageMs = 0

  /** Operations use the thread pool while they take longer than `slowMs` on average. */
  constructor(slowMs: number) {
    this.#slowMs = slowMs
  }

  /** Runs an operation at once, or returns undefined if it should use the thread pool. */
  try<Result>(run: () => Result): Result | undefined {
    if (!this.#allows()) return undefined
    const start = performance.now()
    const result = run()
    this.#noteSince(start)
    return result
  }

  /** Reads into the beginning of `bytes` at once. After false, a read in the thread pool reports any error. */
  tryRead(file: number, bytes: Uint8Array, length: number, offset: number): boolean {
    if (!this.#allows()) return false
    const start = performance.now()
    try {
      return readSync(file, bytes, 0, length, offset) === length
    } catch {
      return false
    } finally {
      this.#noteSince(start)
    }
  }

  #allows(): boolean {
    if (this.#left === 0) return true
    this.#left--
    return false
  }

  #noteSince(start: number): void {
    const tookMs = Math.min(performance.now() - start, countedTimesMax * this.#slowMs)
    this.#averageMs += (tookMs - this.#averageMs) / averaged
    if (this.#averageMs <= this.#slowMs) this.#pause = pauseMin
    else if (tookMs > this.#slowMs) {
      this.#left = this.#pause
      this.#pause = Math.min(4 * this.#pause, pauseMax)
    }
  }
}

const averaged = 16
/** One long operation may have met a garbage collection or another process, so it cannot decide alone. */
const countedTimesMax = 10
const pauseMin = 16
const pauseMax = 256
