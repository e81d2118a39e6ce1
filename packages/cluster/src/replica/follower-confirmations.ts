/**
 * Linearizable reads at a follower.
 *
 * The follower asks the leader which lsn is committed. The leader answers once the whole in-sync
 * set has confirmed its lead. When the follower has applied that lsn, a read here is as fresh as
 * one at the leader.
 *
 * One request serves all reads that wait when it is sent, and the next one follows its response or its
 * timeout. Later reads need that next request: the response to an earlier one may lack what was
 * acknowledged in the meantime.
 */
import { confirmationMsMax } from './confirmations.js'
import type { Context } from './context.js'
import type { Refusal } from './effect.js'
import type { Follower } from './follower.js'
import type { Confirmed } from './messages.js'

interface Waiting {
  /** The number by which the member knows this read. */
  readonly confirmation: number
  readonly sinceMs: number
  /** The first request that was sent after this read began to wait. */
  request: number | undefined
  /** The committed lsn in the leader's answer to that request. */
  lsn: number | undefined
}

export class FollowerConfirmations {
  #waiting: Waiting[] = []
  /** The epoch of the leader that gets the requests. */
  #epoch = 0
  /**
   * The number of the latest request. It starts at a random number, so that a late answer to an
   * earlier process of this member does not match.
   */
  #request: number
  /** When the latest request was sent; undefined once it is answered. */
  #requestedMs: number | undefined

  constructor(
    private readonly context: Context,
    /** The refusal for reads that have to ask the leader themselves. */
    private readonly elsewhere: () => Refusal,
  ) {
    this.#request = Math.floor(context.options.random() * 2 ** 31)
  }

  ask(confirmation: number, follower: Follower): void {
    if (this.#waiting.length === 0) this.#epoch = follower.epoch
    const sinceMs = this.context.nowMs
    this.#waiting.push({ confirmation, sinceMs, request: undefined, lsn: undefined })
  }

  /** The answer to a request counts for all reads that waited when the request was sent. */
  answered({ request, lsn }: Confirmed): void {
    const { rules } = this.context.options
    if (request > this.#request) return
    if (request === this.#request) this.#requestedMs = undefined
    for (const one of this.#waiting) {
      // The rule asks whether the read's request is this one or an earlier one.
      if (rules.isAnswered(one.request, request)) one.lsn ??= lsn
    }
  }

  /**
   * Serves the waiting reads after each input. `follower` is undefined if this member follows
   * nobody.
   */
  continue(follower: Follower | undefined): void {
    if (this.#waiting.length === 0) return
    if (follower?.epoch !== this.#epoch) return this.#end()
    this.#confirm()
    this.#expire()
    this.#sendRequest(follower)
  }

  /** Confirms the reads whose lsn this member has applied. */
  #confirm(): void {
    const { applier, emit, options } = this.context
    this.#waiting = this.#waiting.filter(({ confirmation, lsn }) => {
      const waits = lsn === undefined || !options.rules.isReadable(applier.appliedLsn, lsn)
      if (!waits) emit({ type: 'confirmed', confirmation })
      return waits
    })
  }

  /**
   * Refuses reads that have waited too long. It sends them to the leader if this member is behind,
   * and reports `UNAVAILABLE` if the leader does not answer.
   */
  #expire(): void {
    const { nowMs, options } = this.context
    const sinceMs = nowMs - confirmationMsMax(options.times)
    const reason = 'the leader does not confirm what is committed'
    this.#waiting = this.#waiting.filter((one) => {
      if (one.sinceMs > sinceMs) return true
      this.#refuse(one, one.lsn === undefined ? { code: 'UNAVAILABLE', reason } : this.elsewhere())
      return false
    })
  }

  #sendRequest(follower: Follower): void {
    const { nowMs, options } = this.context
    const unanswered = this.#waiting.filter(({ lsn }) => lsn === undefined)
    if (unanswered.length === 0) return
    // The request or its answer may be lost.
    const resendMs = options.times.heartbeatMs * 2
    if (this.#requestedMs !== undefined && nowMs - this.#requestedMs < resendMs) return
    this.#requestedMs = nowMs
    this.#request += 1
    for (const one of unanswered) one.request ??= this.#request
    follower.confirm(this.#request)
  }

  /** Refuses all reads, because this member no longer follows the leader that it asked. */
  #end(): void {
    const waiting = this.#waiting
    this.#waiting = []
    this.#requestedMs = undefined
    const reason = 'the lead has changed meanwhile'
    for (const one of waiting) this.#refuse(one, { code: 'UNAVAILABLE', reason })
  }

  #refuse({ confirmation }: Waiting, refusal: Refusal): void {
    this.context.emit({ type: 'unconfirmed', confirmation, refusal })
  }
}
