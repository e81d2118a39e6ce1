import { aheadKeptMs, aheadMs, aheadStreakMin } from '../limits.js'
import type { Reply } from './worker-calls.js'

/**
 * Tells how many events an instance should lease ahead: about as many as its program will ask for in the next moment.
 * A slow program gets none, so it keeps no event from other instances.
 */
export class Pace {
  #streak = 0
  /** The moving average of the time between an event and the request for the next one. */
  #gapMs = 0
  #givenAt: number | undefined
  /** When the instance had asked for the newest job that the program has finished, by the log's clock. */
  #finishedAskedAtMs = -Infinity
  /** True if the last call got all of the several events that it asked for, and left more. */
  #hasBacklog = false

  get ahead(): number {
    if (this.#streak < aheadStreakMin) return 0
    return Math.min(this.#streak, Math.floor(aheadMs / this.#gapMs))
  }

  /**
   * Whether the instance should leave the others their share of a few events. A program with free handlers asks at once,
   * however slow its jobs are, and a quick job of the past says little about the next ones. So only a job that has come
   * and gone within the last moment lets the instance take all.
   */
  mustShare(nowMs: number): boolean {
    return !this.#hasBacklog && nowMs - this.#finishedAskedAtMs > aheadKeptMs
  }

  noteFinished(askedAtMs: number): void {
    this.#finishedAskedAtMs = Math.max(this.#finishedAskedAtMs, askedAtMs)
  }

  /** A call has asked for so many events. */
  noteReply(count: number, { leased, isDrained }: Reply): void {
    if (count > 0) this.#hasBacklog = count > 1 && leased.length >= count && !isDrained
  }

  noteGiven(): void {
    this.#givenAt = performance.now()
  }

  noteAsked(): void {
    if (this.#givenAt === undefined) return
    const gapMs = performance.now() - this.#givenAt
    this.#gapMs += (gapMs - this.#gapMs) / Math.min(++this.#streak, aheadStreakMin)
    this.#givenAt = undefined
  }

  /** The program has not taken the events that were leased for it. */
  reset(): void {
    this.#streak = 0
  }
}
