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
  /** Operations since the last slow one. */
  #fast = Infinity

  /** After two operations close together that took `slowMs`, the next ones use the thread pool. */
  constructor(slowMs: number) {
    this.#slowMs = slowMs
  }

  /** Runs an operation at once, or returns undefined if it should use the thread pool. */
  try<Result>(run: () => Result): Result | undefined {
    if (this.#left > 0) {
      this.#left--
      return undefined
    }
    const start = performance.now()
    const result = run()
    if (performance.now() - start <= this.#slowMs) this.#fast++
    else {
      // A single one may have met a garbage collection, or another process.
      if (this.#fast >= closeTogether) this.#pause = pauseMin
      else {
        this.#left = this.#pause
        this.#pause = Math.min(4 * this.#pause, pauseMax)
      }
      this.#fast = 0
    }
    return result
  }
}

const closeTogether = 16
const pauseMin = 16
const pauseMax = 256
