/**
 * One use of one connection of the pool, within a time limit. An attempt waits for a connection, runs the work on it, and
 * gives it back or discards it. A failure says whether a statement was sent, from which retries.ts tells whether it may
 * have had an effect. activity.ts tells how it notices a silent connection.
 *
 * An attempt first waits for its *turn*, so that calls do not open more connections than needed. pool-turns.ts then
 * calls `begin`. The attempt must end its turn when its connection is free again.
 */
import { systemClock } from '@goethe/core/internal/basics'
import { type Activity, activityOf } from './activity.js'
import { Borrowed, type Query } from './borrowed.js'
import { isOutOfConnections } from './failures.js'
import type { PoolCounts, PostgresConnection, PostgresPool } from './pool.js'
import { type Turn, type TurnKind, turnsOf } from './pool-turns.js'
import { spareOf } from './spare-connection.js'
import { pause } from './within.js'

export type { Query, Row } from './borrowed.js'

/** After a successful 'snapshot', the connection stays with the work, which must free it and end its turn. */
export type Work<Result> = (query: Query, loan: Loan) => Promise<Result>

export interface Loan {
  readonly connection: Borrowed
  readonly turn: Turn
}

export type Attempt<Result> = { readonly result: Result } | Failure

export interface Failure {
  readonly error: unknown
  /** False if the attempt has sent none of its statements. */
  readonly wasSent: boolean
  /** Why the attempt has stopped waiting, if it has: its time was over, or its connection was silent. */
  readonly gaveUp: 'late' | 'silent' | undefined
  /** The result of `Activity.discard` for its connection. */
  readonly discarded: Promise<void> | undefined
}

const refusedPauseMs = 100

const clock = systemClock()

/**
 * Never rejects. A connection that has failed or is late does not go back into the pool. With `quietMs`, the attempt
 * suspects a silent connection after that time without an answer. With `spareAfterMs`, it waits only that long for a full
 * pool; see spare-connection.ts.
 */
export function attempt<Result>(
  pool: PostgresPool,
  timeoutMs: number,
  work: Work<Result>,
  quietMs?: number,
  kind: TurnKind = 'urgent',
  spareAfterMs?: number,
): Promise<Attempt<Result>> {
  return new Promise((resolve) =>
    new Running(pool, work, kind, resolve).start(timeoutMs, quietMs, spareAfterMs),
  )
}

/** For a call without retries. If the database refuses a further connection, it waits for one that the pool has. */
export async function attemptInTurn<Result>(
  pool: PostgresPool & PoolCounts,
  timeoutMs: number,
  work: Work<Result>,
): Promise<Attempt<Result>> {
  const endMs = performance.now() + timeoutMs
  for (let leftMs = timeoutMs; ; await pause(refusedPauseMs)) {
    const outcome = await attempt(pool, leftMs, work)
    if ('result' in outcome || outcome.wasSent || !isOutOfConnections(outcome.error)) return outcome
    leftMs = endMs - performance.now() - refusedPauseMs
    if (!pool.totalCount || leftMs < refusedPauseMs) return outcome
  }
}

class Running<Result> implements Turn {
  readonly kind: TurnKind
  readonly #pool: PostgresPool
  readonly #activity: Activity
  readonly #work: Work<Result>
  readonly #resolve: (outcome: Attempt<Result>) => void
  #connection: Borrowed | undefined
  #wasSent = false
  #hasEnded = false
  #cancelDeadline: (() => void) | undefined
  #cancelCheck: (() => void) | undefined
  #cancelSpare: (() => void) | undefined
  #quietMs: number | undefined

  constructor(
    pool: PostgresPool,
    work: Work<Result>,
    kind: TurnKind,
    resolve: (outcome: Attempt<Result>) => void,
  ) {
    this.kind = kind
    this.#pool = pool
    this.#activity = activityOf(pool)
    this.#work = work
    this.#resolve = resolve
  }

  start(timeoutMs: number, quietMs: number | undefined, spareAfterMs: number | undefined): void {
    this.#cancelDeadline = clock.setTimer(() => this.#giveUp('late'), timeoutMs)
    this.#quietMs = quietMs
    if (spareAfterMs !== undefined) this.#planSpare(spareAfterMs)
    turnsOf(this.#pool).ask(this)
  }

  begin(): void {
    if (!this.#needsConnection()) return
    const quietMs = this.#quietMs
    // A connection that is still opening can go silent too. More than two requests could fill the pool while the server is away.
    if (quietMs !== undefined) this.#cancelCheck = clock.setTimer(() => void this.#run(), quietMs)
    void this.#run()
  }

  #needsConnection(): boolean {
    return !this.#hasEnded && this.#connection === undefined
  }

  /** A failure to get the spare connection does not end the attempt, because the pool may still give one. */
  #planSpare(delayMs: number): void {
    const isWanted = (): boolean => this.#needsConnection()
    const ask = async (): Promise<void> => {
      const given = await spareOf(this.#pool)
        ?.connect(isWanted)
        .catch(() => undefined)
      if (given !== undefined) await this.#run(given)
      else if (isWanted()) this.#planSpare(delayMs)
    }
    this.#cancelSpare = clock.setTimer(() => void (isWanted() && ask()), delayMs)
  }

  /** It may run more than once, and the first connection that comes does the work. */
  async #run(spare?: PostgresConnection): Promise<void> {
    let connection: Borrowed | undefined
    try {
      const given = spare ?? (await this.#pool.connect())
      if (!this.#needsConnection()) return given.release()
      connection = this.#connection = new Borrowed(given)
      this.#watch(connection)
      // Statements that earlier attempts have given up may still run, so this ends them first.
      if (this.#activity.hasAbandoned) await this.#activity.look(connection)
      this.#wasSent = true
      const result = await this.#work(connection.query, { connection, turn: this })
      if (connection.isUnreplicated)
        throw new Error('no synchronous standby has confirmed the commit')
      if (!this.#end()) return
      this.#resolve({ result })
      if (this.kind === 'snapshot') return
      connection.giveBack()
      turnsOf(this.#pool).end(this)
    } catch (error) {
      if (isOutOfConnections(error)) turnsOf(this.#pool).noteRefusal()
      if (connection === this.#connection) this.#fail(error, undefined)
    }
  }

  #watch(connection: Borrowed): void {
    const quietMs = this.#quietMs
    if (quietMs === undefined) return
    this.#cancelCheck?.()
    const onSilent = (): void => this.#giveUp('silent')
    this.#cancelCheck = this.#activity.watch({ connection, quietMs, onSilent })
  }

  #giveUp(why: Failure['gaveUp']): void {
    const message =
      this.#connection !== undefined
        ? 'no answer came'
        : 'the pool gave no connection. The server may be unreachable, or all connections are in use. ' +
          'Inside a transaction, use log.within(transaction), and await other calls of the log after COMMIT'
    this.#fail(new Error(message), why)
  }

  #fail(error: unknown, gaveUp: Failure['gaveUp']): void {
    if (!this.#end()) return
    const connection = this.#connection
    const discarded = connection && this.#activity.discard(connection)
    const endTurn = (): void => turnsOf(this.#pool).end(this)
    if (discarded === undefined) endTurn()
    else void discarded.then(endTurn)
    this.#resolve({ error, wasSent: this.#wasSent, gaveUp, discarded })
  }

  /** Returns false if the attempt had ended already. */
  #end(): boolean {
    if (this.#hasEnded) return false
    this.#hasEnded = true
    this.#cancelDeadline?.()
    this.#cancelSpare?.()
    this.#cancelCheck?.()
    return true
  }
}
