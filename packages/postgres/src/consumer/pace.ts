import { aheadMs, aheadStreakMin } from '../limits.js'

/**
 * Tells how many events an instance should lease ahead: about as many as its program will ask for in the next moment.
 * A slow program gets none, so it keeps no event from other instances.
 */
export class Pace {
  #streak = 0
  /** The moving average of the time between an event and the request for the next one. */
  #gapMs = 0
  #givenAt: number | undefined

  get ahead(): number {
    if (this.#streak < aheadStreakMin) return 0
    return Math.min(this.#streak, Math.floor(aheadMs / this.#gapMs))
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
