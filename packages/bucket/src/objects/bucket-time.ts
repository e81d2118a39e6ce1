/** The time of this machine, corrected by the bucket's clock. Restores to a time depend on it. */
import type { Clock } from '@goethe/core'

/** Clocks that differ by less agree. */
export const skewMsMax = 2000
/** S3 refuses a machine that is further off, so such a clock is deliberate, as in a test. */
const correctionMsMax = 3_600_000
/** A server tells its time in whole seconds. */
const roundingMs = 500

export class BucketTime {
  readonly #clock: Clock
  #correctionMs = 0
  /** The wall clock minus the monotonic one, at the last comparison. */
  #comparedBootMs: number | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** In UNIX milliseconds. */
  now(): number {
    return this.#ownMs() + (this.#correctionMs === 0 || this.hasJumped ? 0 : this.#correctionMs)
  }

  /** True if somebody has set the clock since the last comparison, or the machine has slept. */
  get hasJumped(): boolean {
    return Math.abs(this.#bootMs() - (this.#comparedBootMs ?? this.#bootMs())) > skewMsMax
  }

  /** Runs a request whose answer has the time of the bucket, or 0. */
  async compare<Answer extends { now: number }>(request: () => Promise<Answer>): Promise<Answer> {
    const begun = this.#ownMs()
    const answer = await request()
    const ended = this.#ownMs()
    if (Math.abs(ended - begun) > skewMsMax) return answer
    const ms = Math.round(answer.now + (answer.now % 1000 === 0 ? roundingMs : 0) - ended)
    const isWrong = Math.abs(ms) > skewMsMax && Math.abs(ms) <= correctionMsMax
    this.#correctionMs = isWrong ? ms : 0
    this.#comparedBootMs = this.#bootMs()
    return answer
  }

  #ownMs(): number {
    return Number(this.#clock.now() / 1_000_000n)
  }

  #bootMs(): number {
    return this.#clock.elapsedMs === undefined ? 0 : this.#ownMs() - this.#clock.elapsedMs()
  }
}
