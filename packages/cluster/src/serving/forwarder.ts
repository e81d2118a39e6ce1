/**
 * Forwards writes from a follower to the leader, and returns the leader's answer. A request is
 * forwarded only once: if the other member does not lead, it refuses the request.
 */
import {
  type AbortSignalLike,
  type Clock,
  GoetheError,
  type GoetheErrorCode,
  isGoetheError,
} from '@goethe/core'
import { startWait } from '@goethe/core/internal/api'
import type { Method, Send } from '@goethe/protocol'
import type { ClusterMember } from '../cluster-member.js'
import { AppendOrder, type AppendTurn } from './append-order.js'
import { decodeAnswer, encodeRequest } from './forward-codec.js'

/** The parts of a member that forwarding uses. */
export type ForwardingMember = Pick<ClusterMember, 'forward' | 'forwardBytesMax' | 'whenApplied'>

/** Where a request is forwarded to. */
export interface ForwardTarget {
  /** This member, which forwards the request. */
  readonly member: ForwardingMember
  /** The name of the leader. */
  readonly leader: string
  /** The error for callers that have to ask the leader themselves. */
  readonly refusal: GoetheError
}

interface ForwarderOptions {
  /** Returns undefined if this member cannot forward requests or need not do so. */
  target(): ForwardTarget | undefined
  /** True once this member stops. Default: never. */
  isClosed?(): boolean
  /** Returns the headers with which the leader continues the caller's trace. Default: none. */
  spanHeaders?(): Record<string, string>
  readonly clock: Clock
  /** The retry delay in refusals. */
  readonly retryDelayMs: number
}

/** Errors after which nothing was executed: the leader could not be asked, or was overloaded. */
const refusals: ReadonlySet<GoetheErrorCode> = new Set(['GOETHE_UNAVAILABLE', 'GOETHE_LIMIT'])

/**
 * How long a caller waits at most until this member can show the result. An in-sync follower needs
 * milliseconds. A follower that is catching up may be far behind, and its callers should not wait
 * for that.
 */
const visibleMsMax = 2000

/** Longer than members need to replace a leader that has failed, even on a busy machine. */
const leaderWaitMsMax = 10_000

/** The timeout of `tryLeader`. This member can serve such a call too, so a leader that hangs must not delay it long. */
const tryLeaderMsMax = 2000

export class Forwarder {
  /** How many requests were forwarded, by error code or 'OK'. */
  readonly results = new Map<string, number>()
  readonly #options: ForwarderOptions
  readonly #order = new AppendOrder()

  constructor(options: ForwarderOptions) {
    this.#options = options
  }

  /**
   * Executes work on the current leader. `attempt` gets the member to ask, or undefined if this
   * member has to do the work. While there is no leader, this waits and tries again, until `signal`
   * fires or `leaderWaitMsMax` has passed. An append names its `topics`, and keeps its order with other appends.
   */
  async whenLed<Result>(
    attempt: (target: ForwardTarget | undefined) => Promise<Result>,
    signal?: AbortSignalLike,
    topics?: readonly string[],
  ): Promise<Result> {
    const { retryDelayMs } = this.#options
    const turn = topics && this.#order.enter(topics)
    let refusal: unknown
    try {
      for (let waitedMs = 0; ; waitedMs += retryDelayMs) {
        // A turn is the append's place in that order. It is overtaken if the leader has refused it, and then taken a
        // later append that was on its way. `begin` returns false while the append must wait for earlier ones.
        if (turn && this.#order.isOvertaken(turn)) throw this.#leadChanges()
        if (turn === undefined || this.#order.begin(turn)) {
          const target = this.#options.target()
          try {
            return await attempt(target)
          } catch (error) {
            if (!this.#isTransient(error, target)) throw error
            if (turn) this.#order.refused(turn)
            refusal = error
          }
        }
        if (waitedMs >= leaderWaitMsMax || signal?.aborted === true)
          throw refusal ?? this.#leadChanges()
        await this.#pause(signal, turn)
      }
    } finally {
      if (turn) this.#order.leave(turn)
    }
  }

  /**
   * Lets the leader execute a call, and then waits until this member can show the result. Rejects
   * with the leader's error, or with one of these:
   *
   * - GOETHE_UNAVAILABLE or GOETHE_LIMIT: the call was not executed.
   * - GOETHE_NOT_LEADER: the call was not executed, because it is too large to forward.
   * - GOETHE_OUTCOME_UNKNOWN: the call may have been executed.
   * - GOETHE_ABORTED: `signal` has fired.
   */
  async carry<Request, Response>(
    target: ForwardTarget,
    method: Method<Request, Response>,
    request: Request,
    signal?: AbortSignalLike,
  ): Promise<Response> {
    let code = 'GOETHE_INTERNAL'
    try {
      const response = await this.#carry(target, method, request, signal)
      code = 'OK'
      return response
    } catch (error) {
      if (isGoetheError(error)) code = error.code
      throw error
    } finally {
      this.results.set(code, (this.results.get(code) ?? 0) + 1)
    }
  }

  /** Returns a function that carries calls to this target. */
  to(target: ForwardTarget): Send {
    return (method, request, signal) => this.carry(target, method, request, signal)
  }

  /** Asks the leader once. Resolves with undefined if no other member leads, or if it gives no result in time. */
  async tryLeader<Result>(ask: (send: Send) => Promise<Result>): Promise<Result | undefined> {
    const target = this.#options.target()
    if (target === undefined) return undefined
    const late = new AbortController()
    const cancel = this.#options.clock.setTimer(() => late.abort(), tryLeaderMsMax)
    try {
      return await ask((method, request) => this.#carry(target, method, request, late.signal))
    } catch (error) {
      if (!isGoetheError(error)) throw error
      return undefined
    } finally {
      cancel()
    }
  }

  /** True if nothing was executed, and there will probably be a leader a moment later. */
  #isTransient(error: unknown, target: ForwardTarget | undefined): boolean {
    if (isGoetheError(error, 'GOETHE_NOT_LEADER')) {
      // The other member no longer leads. `refusal` means that the request is too large to forward,
      // which does not change.
      return error !== target?.refusal
    }
    // A member closes its log when it gives up the lead or takes it.
    if (isGoetheError(error, 'GOETHE_CLOSED')) return this.#options.isClosed?.() !== true
    const { retryDelayMs } = this.#options
    return (
      isGoetheError(error, 'GOETHE_UNAVAILABLE') &&
      (error.details.retryDelayMs ?? Infinity) <= retryDelayMs
    )
  }

  #leadChanges(): GoetheError {
    const { retryDelayMs } = this.#options
    const message = 'The append was not stored, because the cluster had no leader; try again'
    return new GoetheError('GOETHE_UNAVAILABLE', message, { details: { retryDelayMs } })
  }

  #pause(signal: AbortSignalLike | undefined, turn: AppendTurn | undefined): Promise<void> {
    const { clock, retryDelayMs } = this.#options
    const { ended, end } = startWait(clock, retryDelayMs, signal)
    if (turn) turn.wake = end
    return ended
  }

  async #carry<Request, Response>(
    { member, leader, refusal }: ForwardTarget,
    method: Method<Request, Response>,
    request: Request,
    signal: AbortSignalLike | undefined,
  ): Promise<Response> {
    const bytes = encodeRequest(method, request, this.#options.spanHeaders?.() ?? {})
    if (bytes.length > member.forwardBytesMax) throw refusal
    const { appliedLsn, outcome } = decodeAnswer(await this.#ask(member, leader, bytes, signal))
    await this.#waitUntilVisible(member, appliedLsn, signal)
    if (outcome instanceof GoetheError) throw outcome
    return method.response.decode(outcome)
  }

  async #ask(
    member: ForwardingMember,
    leader: string,
    bytes: Uint8Array,
    signal: AbortSignalLike | undefined,
  ): Promise<Uint8Array> {
    try {
      return await member.forward(leader, bytes, signal)
    } catch (error) {
      if (!isGoetheError(error) || !refusals.has(error.code)) throw error
      // The error must not reveal the addresses of members.
      const isAway = error.code === 'GOETHE_UNAVAILABLE'
      const message = isAway
        ? `The leader, ${leader}, cannot be reached at the moment`
        : error.message
      const { retryDelayMs } = this.#options
      throw new GoetheError(error.code, message, { cause: error, details: { retryDelayMs } })
    }
  }

  /** Resolves once readers of this member see the entry, but after `visibleMsMax` at the latest. */
  async #waitUntilVisible(
    member: ForwardingMember,
    lsn: number,
    signal: AbortSignalLike | undefined,
  ): Promise<void> {
    const { ended, end } = startWait(this.#options.clock, visibleMsMax, signal)
    const stopWaiting = member.whenApplied(lsn, end)
    await ended
    stopWaiting()
  }
}
