/**
 * Ends a live read with `to` whose topics get no event beyond that end.
 *
 * Ids ascend in the whole log, so a later event of any topic proves that the read is complete. In a quiet log, the clock
 * decides, because an id is the time of arrival.
 */
import { type Clock, elapsedMsOf } from '../clock.js'

/** The high-water mark of a log, as an id and as a time. */
export interface LogReach {
  /** The last id that readers see. */
  readonly lastId: bigint
  /** Readers see all events that the log has stamped before this time. Undefined if the log cannot tell. */
  readonly time: bigint | undefined
}

/** The time from the end to the first check, and between checks. It covers a write that another machine has begun. */
const checkMs = 1000
/** A longer wait would miss for too long that the wall clock was set. */
const waitMsMax = 60_000

export class LiveEnd {
  readonly #to: bigint
  readonly #clock: Clock
  readonly #elapsedMs: () => number
  readonly #findHighWater: () => Promise<LogReach>
  #checkAtMs: number
  #isReached = false

  constructor(to: bigint, clock: Clock, findHighWater: () => Promise<LogReach>) {
    this.#to = to
    this.#clock = clock
    this.#elapsedMs = elapsedMsOf(clock)
    this.#findHighWater = findHighWater
    this.#checkAtMs = this.#nextCheckMs()
  }

  /** True if no event before the end can follow those that readers see now, the last of which has this id. */
  isReached(lastId: bigint): boolean {
    return this.#isReached || lastId >= this.#to - 1n
  }

  /** Checks the log while the reader waits, and calls back at the end. Returns a function that stops. */
  watch(onReached: () => void): () => void {
    let isStopped = false
    let stopTimer: (() => void) | undefined
    const plan = (): void => {
      const delayMs = Math.ceil(this.#checkAtMs - this.#elapsedMs())
      if (delayMs > 0) stopTimer = this.#clock.setTimer(() => void check(), delayMs)
      else void check()
    }
    const check = async (): Promise<void> => {
      this.#checkAtMs = this.#nextCheckMs()
      const isEarly = this.#clock.now() < this.#to
      // A live read outlasts an outage, and its own wait reports a log that has failed.
      const highWater = isEarly ? undefined : await this.#findHighWater().catch(() => undefined)
      if (isStopped) return
      if (highWater !== undefined) this.#note(highWater)
      if (this.#isReached) onReached()
      else plan()
    }
    plan()
    return () => {
      isStopped = true
      stopTimer?.()
    }
  }

  #note({ lastId, time = 0n }: LogReach): void {
    this.#isReached = this.isReached(lastId) || time >= this.#to
  }

  #nextCheckMs(): number {
    const leftMs = Math.max(Number(this.#to - this.#clock.now()) / 1e6, 0)
    return this.#elapsedMs() + Math.min(leftMs, waitMsMax) + checkMs
  }
}
