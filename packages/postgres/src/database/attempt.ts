/** One use of one connection of the pool, within a time limit. activity.ts tells how it notices a silent connection. */
import { systemClock } from '@goethe/core/engine'
import { type Activity, activityOf } from './activity.js'
import { Borrowed, type Query } from './borrowed.js'
import type { PostgresPool } from './pool.js'
import { demandOf } from './pool-demand.js'

export type { Query, Row } from './borrowed.js'

export type Attempt<Result> = { readonly result: Result } | Failure

export interface Failure {
  readonly error: unknown
  /** False if the attempt has sent none of its statements. */
  readonly wasSent: boolean
  /**
   * Why the attempt has stopped waiting, if it has. 'late': its time was over. 'silent': the server was not running its
   * statement. 'doubt': nobody could tell.
   */
  readonly gaveUp: 'late' | 'silent' | 'doubt' | undefined
  /** Resolves when the connection is closed and its statement has been dealt with. Never rejects. */
  readonly discarded: Promise<void> | undefined
}

/** How long an attempt waits without any answer. */
export interface Patience {
  /** After this time, it asks whether the server is running its statement, or asks the pool for another connection. */
  readonly quietMs: number
  /** After this time, it gives up if nobody can tell. */
  readonly doubtMs: number
}

/** Each request may open a connection, so more of them could fill the pool while the server is away. */
const requestsMax = 2

const clock = systemClock()

/** Never rejects. A connection that has failed or is late does not go back into the pool. */
export function attempt<Result>(
  pool: PostgresPool,
  timeoutMs: number,
  work: (query: Query) => Promise<Result>,
  patience?: Patience,
): Promise<Attempt<Result>> {
  return new Promise((resolve) => new Running(pool, work, resolve).start(timeoutMs, patience))
}

class Running<Result> {
  readonly #pool: PostgresPool
  readonly #activity: Activity
  readonly #work: (query: Query) => Promise<Result>
  readonly #resolve: (outcome: Attempt<Result>) => void
  #connection: Borrowed | undefined
  #wasSent = false
  #hasEnded = false
  #cancelDeadline: (() => void) | undefined
  #cancelCheck: (() => void) | undefined
  /** The requests for a connection so far. */
  #requests = 0
  /** When the server was last seen running a statement of this attempt. */
  #seenAtMs = 0
  /** The `sentAtMs` of the statement that the last look did not find. */
  #missed: number | undefined

  constructor(
    pool: PostgresPool,
    work: (query: Query) => Promise<Result>,
    resolve: (outcome: Attempt<Result>) => void,
  ) {
    this.#pool = pool
    this.#activity = activityOf(pool)
    this.#work = work
    this.#resolve = resolve
  }

  start(timeoutMs: number, patience: Patience | undefined): void {
    this.#cancelDeadline = clock.setTimer(() => this.#giveUp('late'), timeoutMs)
    if (patience !== undefined) this.#checkAfter(patience.quietMs, patience)
    void this.#run()
  }

  /** It may run more than once, and the first connection that comes does the work. */
  async #run(): Promise<void> {
    this.#requests++
    const demand = demandOf(this.#pool)
    demand.check()
    demand.ownCount++
    let connection: Borrowed | undefined
    try {
      const given = await this.#pool.connect()
      if (this.#hasEnded || this.#connection !== undefined) return given.release()
      connection = this.#connection = new Borrowed(given)
      if (this.#activity.hasAbandoned) await this.#activity.look(connection)
      this.#wasSent = true
      const result = await this.#work(connection.query)
      if (connection.isUnreplicated)
        throw new Error('no synchronous standby has confirmed the commit')
      if (!this.#end()) return
      this.#resolve({ result })
      connection.giveBack()
    } catch (error) {
      if (connection === this.#connection) this.#fail(error, undefined)
    } finally {
      demand.ownCount--
    }
  }

  #checkAfter(delayMs: number, patience: Patience): void {
    this.#cancelCheck = clock.setTimer(() => void this.#check(patience), delayMs)
  }

  async #check(patience: Patience): Promise<void> {
    const { quietMs, doubtMs } = patience
    const connection = this.#connection
    if (connection === undefined) {
      // A connection that is still opening can go silent too.
      this.#checkAfter(quietMs, patience)
      return this.#requests < requestsMax ? this.#run() : undefined
    }
    const { sentAtMs } = connection
    const leftMs = sentAtMs + quietMs - performance.now()
    if (leftMs > 0) return this.#checkAfter(leftMs, patience)
    const isRunning = await this.#activity.isRunning(connection)
    if (this.#hasEnded) return
    if (isRunning || connection.sentAtMs !== sentAtMs) {
      this.#seenAtMs = performance.now()
      return this.#checkAfter(quietMs, patience)
    }
    if (isRunning === false) {
      // The answer may have been on its way during the first look.
      if (this.#missed === sentAtMs) return this.#giveUp('silent')
      this.#missed = sentAtMs
    } else if (performance.now() - Math.max(sentAtMs, this.#seenAtMs) >= doubtMs) {
      return this.#giveUp('doubt')
    }
    this.#checkAfter(quietMs / 4, patience)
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
    const discarded = connection && this.#activity.discard(connection, gaveUp === 'silent')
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
