/**
 * A frozen or cut-off server may have a successor, which waits only ten seconds for its workers. This watch notices
 * when that is possible. It runs from the first question until `stop`.
 */
import { type Clock, GoetheError } from '@goethe/core'
import { elapsedMsOf, inTime } from '@goethe/core/internal'
import { everybody } from '../identity.js'
import type { ServerContext } from '../server-context.js'

const lookMs = 500

/** A longer time between two looks, or without the answer to a cheap probe, is a stall. */
const stallMs = 1000

/** If its writes fail, the server sends its workers away this long after it last confirmed its role. */
const doubtMs = 3000

/** The waits for a probe grow by as much as the last confirmation took, up to this, because a slow link is no outage. */
const slackMsMax = 5000

export interface Role {
  /** Resolves if no successor has acknowledged a write. */
  confirm(): Promise<void>
  /** True if confirmations cost so little that each look can ask for one. */
  readonly isCheap: boolean
  /** True while writes fail for lack of the cluster or the bucket. */
  isTroubled(): boolean
}

const soleWriter: Role = {
  confirm: () => Promise.resolve(),
  isCheap: false,
  isTroubled: () => false,
}

export function roleOf(context: ServerContext): Role {
  const isMember = context.cluster !== undefined
  return {
    async confirm() {
      try {
        await context.logFor(everybody).confirm()
      } catch (error) {
        // A worker would end at the bucket's own error, such as GOETHE_FORBIDDEN.
        throw context.refusal() ?? cutOffError(error)
      }
    },
    isCheap: isMember,
    isTroubled() {
      const refusal = context.refusal()
      if (isMember) return refusal?.code === 'GOETHE_UNAVAILABLE'
      // The workers of a shared directory have no other server.
      if (context.config.bucket.url === undefined) return false
      const hasLog = refusal === undefined && context.storeState().type !== 'closed'
      const bucket = hasLog ? context.bucket?.()?.status() : undefined
      return bucket?.acknowledges === true && bucket.error !== undefined
    },
  }
}

export class RoleWatch {
  readonly #clock: Clock
  readonly #elapsedMs: () => number
  readonly #role: Role
  #lookedMs: number
  #stalls = 0
  /** How many of the stalls came before a confirmation began. */
  #confirmed = 0
  #confirmedMs = -Infinity
  #slackMs = 0
  /** When the open probe began; Infinity once it counts as a stall. */
  #probedMs: number | undefined
  /** What `tryToConfirm` has begun since the last confirmation. */
  #attempt: Promise<void> | undefined
  #stopTimer: (() => void) | undefined

  constructor(clock: Clock, role = soleWriter) {
    this.#clock = clock
    this.#elapsedMs = elapsedMsOf(clock)
    this.#role = role
    this.#lookedMs = this.#elapsedMs()
  }

  /** The error that sends workers to other servers, while this one can neither write nor confirm its role. */
  refusal(): GoetheError | undefined {
    this.#look()
    if (this.#lookedMs - this.#confirmedMs <= doubtMs + this.#slackMs || !this.#role.isTroubled())
      return undefined
    return cutOffError()
  }

  /** True from a stall until the next confirmation. A time without the watch counts as a stall. */
  hasStalled(): boolean {
    this.#look()
    return this.#confirmed < this.#stalls
  }

  async confirm(): Promise<void> {
    const stalls = this.#stalls
    const begunMs = this.#elapsedMs()
    await this.#role.confirm()
    this.#confirmed = Math.max(this.#confirmed, stalls)
    this.#confirmedMs = this.#elapsedMs()
    this.#slackMs = Math.min(this.#confirmedMs - begunMs, slackMsMax)
    this.#attempt = undefined
  }

  /** Gives the server one chance before it refuses a request: its trouble may concern only upkeep. Never rejects. */
  async tryToConfirm(): Promise<void> {
    if (this.refusal() === undefined) return
    await (this.#attempt ??= inTime(
      this.#clock,
      doubtMs,
      this.confirm().catch(() => undefined),
      'background',
    ))
  }

  stop(): void {
    this.#attempt = undefined
    this.#stopTimer?.()
    this.#stopTimer = undefined
  }

  #look(): void {
    const nowMs = this.#elapsedMs()
    const isOverdue =
      this.#role.isCheap && nowMs - (this.#probedMs ?? nowMs) > stallMs + this.#slackMs
    if (isOverdue) this.#probedMs = Infinity
    if (isOverdue || nowMs - this.#lookedMs > stallMs) this.#stalls++
    this.#lookedMs = nowMs
    this.#stopTimer ??= this.#clock.setTimer(this.#onTimer, lookMs, 'background')
  }

  readonly #onTimer = (): void => {
    this.#stopTimer = undefined
    this.#look()
    if (this.#probedMs !== undefined || !(this.#role.isCheap || this.#role.isTroubled())) return
    this.#probedMs = this.#lookedMs
    void this.confirm()
      .catch(() => this.#stalls++)
      .finally(() => (this.#probedMs = undefined))
  }
}

function cutOffError(cause?: unknown): GoetheError {
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    'This server cannot reach its cluster or bucket, and may have been replaced; try another server',
    { cause, details: { retryDelayMs: lookMs } },
  )
}
