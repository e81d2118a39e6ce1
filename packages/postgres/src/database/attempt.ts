/** One use of one connection of the pool, within a time limit. activity.ts tells how it notices a silent connection. */
import { systemClock } from '@goethe/core/engine'
import { type Activity, activityOf } from './activity.js'
import { Borrowed, type Query } from './borrowed.js'
import { isOutOfConnections } from './failures.js'
import type { PostgresPool } from './pool.js'
import { demandOf } from './pool-demand.js'
import { type Turn, turnsOf } from './pool-turns.js'

export type { Query, Row } from './borrowed.js'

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

const clock = systemClock()

/**
 * Never rejects. A connection that has failed or is late does not go back into the pool. With `quietMs`, the attempt
 * suspects a silent connection after that time without an answer. pool-turns.ts explains `locksCursors`.
 */
export function attempt<Result>(
  pool: PostgresPool,
  timeoutMs: number,
  work: (query: Query) => Promise<Result>,
  quietMs?: number,
  locksCursors = false,
): Promise<Attempt<Result>> {
  return new Promise((resolve) =>
    new Running(pool, work, locksCursors, resolve).start(timeoutMs, quietMs),
  )
}

class Running<Result> implements Turn {
  readonly locksCursors: boolean
  readonly #pool: PostgresPool
  readonly #activity: Activity
  readonly #work: (query: Query) => Promise<Result>
  readonly #resolve: (outcome: Attempt<Result>) => void
  #connection: Borrowed | undefined
  #wasSent = false
  #hasEnded = false
  #cancelDeadline: (() => void) | undefined
  #cancelCheck: (() => void) | undefined
  #quietMs: number | undefined

  constructor(
    pool: PostgresPool,
    work: (query: Query) => Promise<Result>,
    locksCursors: boolean,
    resolve: (outcome: Attempt<Result>) => void,
  ) {
    this.locksCursors = locksCursors
    this.#pool = pool
    this.#activity = activityOf(pool)
    this.#work = work
    this.#resolve = resolve
  }

  start(timeoutMs: number, quietMs: number | undefined): void {
    this.#cancelDeadline = clock.setTimer(() => this.#giveUp('late'), timeoutMs)
    this.#quietMs = quietMs
    turnsOf(this.#pool).ask(this)
  }

  begin(): void {
    const quietMs = this.#quietMs
    // A connection that is still opening can go silent too. More than two requests could fill the pool while the server is away.
    if (quietMs !== undefined) this.#cancelCheck = clock.setTimer(() => void this.#run(), quietMs)
    void this.#run()
  }

  /** It may run twice, and the first connection that comes does the work. */
  async #run(): Promise<void> {
    const demand = demandOf(this.#pool)
    demand.check()
    demand.ownCount++
    let connection: Borrowed | undefined
    try {
      const given = await this.#pool.connect()
      if (this.#hasEnded || this.#connection !== undefined) return given.release()
      connection = this.#connection = new Borrowed(given)
      this.#watch(connection)
      if (this.#activity.hasAbandoned) await this.#activity.look(connection)
      this.#wasSent = true
      const result = await this.#work(connection.query)
      if (connection.isUnreplicated)
        throw new Error('no synchronous standby has confirmed the commit')
      if (!this.#end()) return
      this.#resolve({ result })
      connection.giveBack()
      turnsOf(this.#pool).end(this)
    } catch (error) {
      if (isOutOfConnections(error)) turnsOf(this.#pool).noteRefusal()
      if (connection === this.#connection) this.#fail(error, undefined)
    } finally {
      demand.ownCount--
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
    this.#cancelCheck?.()
    return true
  }
}
