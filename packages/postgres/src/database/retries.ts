/**
 * Repeats the attempts of a call, with a growing pause, until one succeeds, the database refuses it, or its deadline has
 * come. It remembers whether a write has reached the database without a response, because such a call must end with
 * GOETHE_OUTCOME_UNKNOWN. attempt.ts makes one attempt.
 */
import { backoffMs } from '@goethe/core/internal/support'
import { quietMs } from '../limits.js'
import { type Attempt, type Failure, type Work, attempt } from './attempt.js'
import {
  isLasting,
  isLoginFailure,
  isPanic,
  isReadOnly,
  lateError,
  refusalOf,
  unknownOutcome,
} from './failures.js'
import type { TurnKind } from './pool-turns.js'
import type { PostgresPool } from './pool.js'
import { pause } from './within.js'

/** A 'script' may commit, but it is safe to run again later, so its failure is no unknown outcome. */
export type CallKind = 'read' | 'write' | 'script'

const retryDelayMsMax = 1000

/** A last attempt with less time would only replace the real error by a timeout. */
const attemptMsMin = 50

export class Retries {
  /** True once the address has led to a server that takes writes. */
  hasWritten = false
  readonly #pool: PostgresPool
  #deadlineMs: number
  readonly #running = new Set<Promise<unknown>>()
  #hasConnected = false

  constructor(pool: PostgresPool, deadlineMs: number) {
    this.#pool = pool
    this.#deadlineMs = deadlineMs
  }

  /**
   * `turn` is the call's class in the queue for the pool. `assertWanted` runs before each attempt, and ends the call if
   * it throws. A write must not have it. After `spareAfterMs` at a full pool, an attempt takes the spare connection.
   */
  run<Result>(
    kind: CallKind,
    work: Work<Result>,
    turn?: TurnKind,
    assertWanted?: () => void,
    spareAfterMs?: number,
  ): Promise<Result> {
    return this.#countAsRunning(this.#attempts(kind, work, turn, assertWanted, spareAfterMs))
  }

  /** Makes one attempt, and rejects with the driver's own error. */
  async once<Result>(work: Work<Result>): Promise<Result> {
    const outcome = await this.#countAsRunning(this.#attempt(this.#deadlineMs, work, quietMs))
    if ('result' in outcome) return outcome.result
    throw outcome.error
  }

  /** Gives the calls that begin from now on at most this much time. */
  shortenDeadline(deadlineMs: number): void {
    this.#deadlineMs = Math.min(this.#deadlineMs, deadlineMs)
  }

  /** Resolves when no call is running, and the statements of the failed ones have been ended. */
  async settled(): Promise<void> {
    while (this.#running.size > 0) await Promise.allSettled(this.#running)
  }

  async #attempts<Result>(
    kind: CallKind,
    work: Work<Result>,
    turn: TurnKind | undefined,
    assertWanted: (() => void) | undefined,
    spareAfterMs: number | undefined,
  ): Promise<Result> {
    const leftMs = countdown(this.#deadlineMs)
    // After this long without an answer, an attempt asks the server whether its connection has gone silent.
    let patienceMs = quietMs
    let mayHaveHappened = false
    // Later attempts only find a server that is down, and this tells why.
    let panic: unknown
    let cause: unknown
    for (let failures = 0; ; failures++) {
      assertWanted?.()
      const outcome = await this.#attempt(leftMs(), work, patienceMs, turn, spareAfterMs)
      if ('result' in outcome) {
        this.#hasConnected = true
        return outcome.result
      }
      const { error, wasSent, gaveUp } = outcome
      // An attempt that was cut off might have failed like the one before, and only that one has told why.
      if (failures === 0 || gaveUp === undefined) cause = error
      // A panic has stopped the whole server. Its recovery may keep the call's commit, so it is no refusal.
      if (isPanic(error)) panic = error
      const refusal = isPanic(error) ? undefined : refusalOf(error, wasSent)
      // A refusal says nothing about an earlier attempt, so only a success can settle that one.
      if (refusal !== undefined && !mayHaveHappened && !this.#hasWorkedBefore(outcome))
        throw refusal
      // No success can follow this refusal, and `close()` would wait for the deadline too.
      if (refusal !== undefined && isLasting(refusal))
        throw unknownOutcome(refusal.message, refusal)
      mayHaveHappened ||= kind === 'write' && wasSent && refusal === undefined
      // The network may only have been slow, so the next attempt gets more time.
      if (gaveUp === 'silent') patienceMs *= 2
      const delayMs = failures === 0 ? 0 : backoffMs(failures - 1, Math.random, retryDelayMsMax)
      const isLast = gaveUp === 'late' || leftMs() <= delayMs + attemptMsMin
      // A call that fails takes its whole deadline, so a worker or a reader that calls again at once does not spin.
      if (gaveUp !== 'late') await pause(isLast ? leftMs() : delayMs)
      // The process may have stood still for longer than the log keeps answers.
      if (isLast || leftMs() <= 0)
        throw lateError(panic ?? cause, this.#deadlineMs, mayHaveHappened)
    }
  }

  /**
   * A refusal of something that has worked before may pass. A server is read-only during a failover, and logins fail
   * while a password, a token or a certificate is being replaced.
   */
  #hasWorkedBefore({ error, wasSent }: Failure): boolean {
    if (wasSent) return this.hasWritten && isReadOnly(error)
    return this.#hasConnected && isLoginFailure(error)
  }

  async #attempt<Result>(
    timeoutMs: number,
    work: Work<Result>,
    patienceMs: number,
    turn?: TurnKind,
    spareAfterMs?: number,
  ): Promise<Attempt<Result>> {
    const outcome = await attempt(this.#pool, timeoutMs, work, patienceMs, turn, spareAfterMs)
    if ('error' in outcome && outcome.discarded !== undefined)
      void this.#countAsRunning(outcome.discarded)
    return outcome
  }

  async #countAsRunning<Result>(running: Promise<Result>): Promise<Result> {
    this.#running.add(running)
    try {
      return await running
    } finally {
      this.#running.delete(running)
    }
  }
}

/** The monotonic clock may stop while a machine is suspended, so the wall clock counts too. */
function countdown(totalMs: number): () => number {
  const [tick, time] = [performance.now(), Date.now()]
  return () => totalMs - Math.max(performance.now() - tick, Date.now() - time)
}
