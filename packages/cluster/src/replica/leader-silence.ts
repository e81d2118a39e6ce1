/**
 * Measures how long the leader has been silent, and decides when that is too long. The limit has a
 * random part, so that the members do not all try to take over at once.
 */
import type { Context } from './context.js'

export class LeaderSilence {
  #leaderHeardMs: number
  #othersHeardMs = -Infinity
  #timeoutMs: number
  #invited = false

  constructor(private readonly context: Pick<Context, 'nowMs' | 'options'>) {
    this.#leaderHeardMs = context.nowMs
    this.#timeoutMs = this.#randomTimeoutMs()
  }

  /** The leader sent something, or there is a new leader. */
  end(): void {
    this.#leaderHeardMs = this.context.nowMs
  }

  /** This member lost or gave up the lead: start over with a new time limit. */
  beginAnew(): void {
    this.#invited = false
    this.#leaderHeardMs = this.context.nowMs
    this.#timeoutMs = this.#randomTimeoutMs()
  }

  /**
   * Another in-sync member reports that it hears the leader. It continues to report this for
   * `#hearsForMs` after the leader's last message, so this subtracts that time.
   */
  othersHeard(): void {
    this.#othersHeardMs = this.context.nowMs - this.#hearsForMs
  }

  /** The leader that gave up the lead asks this member to take over. */
  invite(): void {
    this.#invited = true
  }

  /**
   * Whether this member has heard the leader recently. Other members want to know this (rule 3).
   */
  get hearsLeader(): boolean {
    return this.#silentMs < this.#hearsForMs
  }

  /**
   * Whether it is time to take over from a leader that gave up the lead; `reluctant` as for
   * `isLong`.
   */
  isLongAfterLead(reluctant: boolean): boolean {
    return this.#invited || this.#silentMs >= this.#timeoutMs / 2 + this.#extraMs(reluctant)
  }

  /**
   * Whether it is time to replace a leader that has not given up the lead: it is silent, and other
   * members do not hear it either. A `reluctant` member waits until others have had the time to
   * take over.
   */
  isLong(reluctant: boolean): boolean {
    const { nowMs, options } = this.context
    const othersHear = nowMs - this.#othersHeardMs < options.times.electionTimeoutMs
    return this.#silentMs >= this.#timeoutMs + this.#extraMs(reluctant) && !othersHear
  }

  get #silentMs(): number {
    return this.context.nowMs - this.#leaderHeardMs
  }

  get #hearsForMs(): number {
    return this.context.options.times.heartbeatMs * 3
  }

  /** The longest time limit that another member can have. */
  #extraMs(reluctant: boolean): number {
    return reluctant ? this.context.options.times.electionTimeoutMs * 1.5 : 0
  }

  #randomTimeoutMs(): number {
    const { times, random } = this.context.options
    return times.electionTimeoutMs * (1 + random() / 2)
  }
}
