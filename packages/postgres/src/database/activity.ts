/**
 * Finds the silent connections of one pool, and ends the statements that were given up. All logs and projections with
 * that pool share one `Activity`.
 *
 * A statement without an answer may be slow, blocked or in the queue of a pooler, or its connection may have lost all
 * packets. Time cannot tell these apart, and a slow database must not get more work. So a connection counts as silent
 * only on evidence: the server has answered a later probe, it was not running the statement, and still no byte arrives.
 * A pool has one probe at a time, and its probes get rarer while they find nothing.
 *
 * A server that waits for a lock does not notice that its client has gone, and neither does a pooler with a queue. So the
 * process cancels a statement that it gives up, and keeps its connection borrowed until it has ended. Where that fails, as
 * behind RDS Proxy, the statement is abandoned: the next probe, or the next user of any connection, ends its session.
 */
import { systemClock } from '@goethe/core/internal/basics'
import { nextTurn } from '@goethe/core/internal/support'
import { answerMsMax, discardMsMax, probePauseMsMax, quietMs } from '../limits.js'
import { type Borrowed, type Row, namePattern } from './borrowed.js'
import { endsStatement } from './failures.js'
import type { PostgresPool } from './pool.js'
import { type Probed, closeSilentIdle, probe } from './probe.js'
import { pause, within } from './within.js'

/** Names the present transaction. Behind a pooler or after a failover, a `pid` alone may be that of another client. */
export const transactionSql = "concat(pg_backend_pid(), '@', extract(epoch from now()))"

/**
 * This statement takes no lock. It leaves out idle sessions, which may serve another client of a pooler.
 *
 * A role may see and end the sessions that have logged in with it. So if the connection has switched to another role, the
 * last condition switches back for this statement. PostgreSQL checks a condition without columns before it reads any row.
 */
const sessionsSql = `
  select name, transaction, state,
    case when array[name, transaction] && string_to_array($2, ' ') then pg_terminate_backend(pid)::text end as ended
  from (select pid, state, substring(query from $1) as name, concat(pid, '@', extract(epoch from xact_start)) as transaction
    from pg_catalog.pg_stat_activity) sessions
  where state <> 'idle' and (select current_user = session_user or set_config('role', 'none', true) is not null)`

export interface Watch {
  readonly connection: Borrowed
  /** A connection that has been quiet for less than this is not silent. */
  readonly quietMs: number
  /** The connection is closed by then. */
  onSilent(): void
  /** A probe has seen the server at work for the connection. */
  onRunning?(): void
}

const clock = systemClock()
const activities = new WeakMap<PostgresPool, Activity>()

export function activityOf(pool: PostgresPool): Activity {
  return activities.getOrInsertComputed(pool, () => new Activity(pool))
}

export class Activity {
  readonly #pool: PostgresPool
  readonly #watches = new Set<Watch>()
  /** The names of statements and of transactions. */
  readonly #abandoned = new Set<string>()
  #probing: Promise<Probed<Row[] | undefined>> | undefined
  #pauseMs = 0
  /** By `performance.now()`. Infinite during a check. */
  #nextCheckAtMs = 0

  constructor(pool: PostgresPool) {
    this.#pool = pool
  }

  get hasAbandoned(): boolean {
    return this.#abandoned.size > 0
  }

  /** Watches the statements of a connection, until the returned function is called. */
  watch(watch: Watch): () => void {
    const tick = (): void => {
      cancelTimer = clock.setTimer(tick, quietMs / 4)
      const mayCheck = this.#probing === undefined && performance.now() >= this.#nextCheckAtMs
      if (mayCheck && isQuiet(watch)) void this.#check()
    }
    let cancelTimer = clock.setTimer(tick, watch.quietMs)
    this.#watches.add(watch)
    return () => {
      cancelTimer()
      this.#watches.delete(watch)
    }
  }

  /**
   * Ends the statement of a connection that has failed or is late, and closes it. Never rejects. After `discardMsMax`,
   * it resolves and goes on in the background.
   */
  async discard(connection: Borrowed): Promise<void> {
    await within(discardMsMax, this.#discard(connection))
  }

  /**
   * Ends the abandoned statements. Resolves to the sessions that are not idle, or to undefined if the server hides them.
   * Rejects if the connection fails.
   */
  async look(connection: Borrowed): Promise<Row[] | undefined> {
    const abandoned = [...this.#abandoned]
    let sessions: Row[] = []
    try {
      sessions = await connection.query(sessionsSql, [namePattern(), abandoned.join(' ')])
    } catch (error) {
      // A server that hides its sessions must not fail each later call.
      if (!endsStatement(error)) throw error
    }
    for (const name of abandoned) this.#abandoned.delete(name)
    return stateOf(connection, sessions) === 'active' ? sessions : undefined
  }

  async #check(): Promise<void> {
    const askedAtMs = performance.now()
    if (askedAtMs - this.#nextCheckAtMs > probePauseMsMax) this.#pauseMs = 0
    this.#pauseMs = Math.min(2 * this.#pauseMs || quietMs, probePauseMsMax)
    this.#nextCheckAtMs = Infinity
    const sessions = await this.#probe()
    if (Array.isArray(sessions)) await this.#closeSilent(sessions, askedAtMs)
    this.#nextCheckAtMs = performance.now() + this.#pauseMs
  }

  async #closeSilent(sessions: readonly Row[], askedAtMs: number): Promise<void> {
    const isRunning = ({ connection }: Watch): boolean => stateOf(connection, sessions) === 'active'
    const missing = (): Watch[] =>
      [...this.#watches].filter(
        (watch) => isQuiet(watch) && watch.connection.quietSinceMs < askedAtMs && !isRunning(watch),
      )
    for (const watch of this.#watches) if (isRunning(watch)) watch.onRunning?.()
    if (missing().length === 0) return
    // An answer may be on its way. If the process has stood still, it reads its sockets only after its timers.
    await pause(quietMs / 2).then(nextTurn)
    if (missing().length === 0) return
    await closeSilentIdle(this.#pool)
    const silent = missing()
    for (const { connection, onSilent } of silent) {
      this.#abandon(connection)
      connection.close()
      onSilent()
    }
    this.#pauseMs = 0
    // An open transaction has locks, and the pool may have no next user who would end it.
    if (silent.some(({ connection }) => stateOf(connection, sessions))) await this.#probe()
  }

  async #discard(connection: Borrowed): Promise<void> {
    if (connection.awaitsAnswer) await connection.cancel(answerMsMax)
    if (connection.mayBeRunning) this.#abandon(connection)
    let outcome: Probed<Row[] | void> = undefined
    while (connection.awaitsAnswer && !this.#pool.ending) {
      outcome = await within(answerMsMax, Promise.race([this.#probe(), connection.settled()]))
      if (outcome === 'failed' || !this.#abandoned.has(connection.name)) break
    }
    // A short deadline can come before the first check.
    const isSilent =
      connection.awaitsAnswer && Array.isArray(outcome) && !stateOf(connection, outcome)
    connection.close()
    if (isSilent) await closeSilentIdle(this.#pool)
  }

  #abandon({ name, transaction }: Borrowed): void {
    this.#abandoned.add(name)
    if (transaction !== undefined) this.#abandoned.add(transaction)
  }

  #probe(): Promise<Probed<Row[] | undefined>> {
    return (this.#probing ??= probe(this.#pool, (connection) => this.look(connection)).finally(
      () => (this.#probing = undefined),
    ))
  }
}

function isQuiet(watch: Watch): boolean {
  const { awaitsAnswer, quietSinceMs } = watch.connection
  return awaitsAnswer && performance.now() - quietSinceMs >= watch.quietMs
}

/** Undefined if the connection's session is idle or gone. */
function stateOf(
  { name, transaction }: Borrowed,
  sessions: readonly Row[],
): Row[string] | undefined {
  return sessions.find((row) => row['name'] === name || row['transaction'] === transaction)?.[
    'state'
  ]
}
