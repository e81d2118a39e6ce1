/**
 * Notices when this server may have lost its *role* as the one writer of the log. A frozen or cut-off server may have a
 * successor, which waits only ten seconds for the workers to arrive.
 *
 * A timer ticks twice a second. A late tick, or a slow or failed confirmation of the role, is a *stall*, after which
 * the role is in doubt until the next confirmation. A *probe* is a confirmation that a tick starts. The timer runs from
 * the first call of `refusal` or `hasStalled` until `stop`.
 */
import { type Clock, GoetheError } from '@goethe/core'
import { inTime } from '@goethe/core/internal/api'
import { elapsedMsOf } from '@goethe/core/internal/basics'
import { everybody } from '../identity.js'
import type { ServerContext } from '../server-context.js'

const tickMs = 500

/** A longer time between two ticks, or without the response to a cheap probe, is a stall. */
const stallMs = 1000

/** If its writes fail, the server sends its workers away this long after it last confirmed its role. */
const doubtMs = 3000

/** The waits for a probe grow by as much as the last confirmation took, up to this, because a slow link is no outage. */
const slackMsMax = 5000

export interface Role {
  /** Resolves if no successor has acknowledged a write. */
  confirm(): Promise<void>
  /** True if confirmations cost so little that each tick can ask for one. */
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
  #tickedMs: number
  #stalls = 0
  /** The value of `#stalls` when the latest successful confirmation began. Those stalls are cleared. */
  #clearedStalls = 0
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
    this.#tickedMs = this.#elapsedMs()
  }

  /** The error that sends workers to other servers, while this one can neither write nor confirm its role. */
  refusal(): GoetheError | undefined {
    this.#tick()
    if (this.#tickedMs - this.#confirmedMs <= doubtMs + this.#slackMs || !this.#role.isTroubled())
      return undefined
    return cutOffError()
  }

  /** True from a stall until the next confirmation. A time without the watch counts as a stall. */
  hasStalled(): boolean {
    this.#tick()
    return this.#clearedStalls < this.#stalls
  }

  async confirm(): Promise<void> {
    const stalls = this.#stalls
    const begunMs = this.#elapsedMs()
    await this.#role.confirm()
    this.#clearedStalls = Math.max(this.#clearedStalls, stalls)
    this.#confirmedMs = this.#elapsedMs()
    this.#slackMs = Math.min(this.#confirmedMs - begunMs, slackMsMax)
    this.#attempt = undefined
  }

  /**
   * Gives the server one chance before it refuses a request: its trouble may concern only maintenance. Never rejects.
   */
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

  #tick(): void {
    const nowMs = this.#elapsedMs()
    const isOverdue =
      this.#role.isCheap && nowMs - (this.#probedMs ?? nowMs) > stallMs + this.#slackMs
    if (isOverdue) this.#probedMs = Infinity
    if (isOverdue || nowMs - this.#tickedMs > stallMs) this.#stalls++
    this.#tickedMs = nowMs
    this.#stopTimer ??= this.#clock.setTimer(this.#onTimer, tickMs, 'background')
  }

  readonly #onTimer = (): void => {
    this.#stopTimer = undefined
    this.#tick()
    if (this.#probedMs !== undefined || !(this.#role.isCheap || this.#role.isTroubled())) return
    this.#probedMs = this.#tickedMs
    void this.confirm()
      .catch(() => this.#stalls++)
      .finally(() => (this.#probedMs = undefined))
  }
}

function cutOffError(cause?: unknown): GoetheError {
  return new GoetheError(
    'GOETHE_UNAVAILABLE',
    'This server cannot reach its cluster or bucket, and may have been replaced; try another server',
    { cause, details: { retryDelayMs: tickMs } },
  )
}
