/**
 * Tracks the statements that the server runs for one pool. All logs with that pool share one tracker.
 *
 * A statement without an answer may be slow or blocked, or its connection may have lost all packets. The process asks
 * `pg_stat_activity` which it is, on another connection of the pool.
 *
 * A server that waits for a lock does not notice that its client has gone. So the process cancels a statement that it
 * gives up, and keeps its place in the pool until it has ended. Where that fails, as behind RDS Proxy, the statement is
 * abandoned: the next user of any connection ends its session before it sends a statement of its own.
 */
import { answerMsMax, connectMsMax } from '../limits.js'
import { Borrowed, type Row, namePattern } from './borrowed.js'
import { endsStatement } from './failures.js'
import type { PostgresPool } from './pool.js'
import { within } from './within.js'

/** It takes no lock, and a role may see and end its own sessions. An idle session may serve another client of a pooler. */
const activitySql = `
  select name, state, current_setting('synchronous_standby_names') as standbys,
    case when name = any (string_to_array($2, ' ')) then pg_terminate_backend(pid)::text end as ended
  from (select pid, state, substring(query from $1) as name from pg_catalog.pg_stat_activity) sessions
  where name is not null and state <> 'idle'`

interface Sighting {
  readonly askedAtMs: number
  /** The names of the running statements. Undefined if the server does not show them. */
  readonly running: ReadonlySet<string> | undefined
}

const activities = new WeakMap<PostgresPool, Activity>()

export function activityOf(pool: PostgresPool): Activity {
  let activity = activities.get(pool)
  if (activity === undefined) activities.set(pool, (activity = new Activity(pool)))
  return activity
}

export class Activity {
  /** False once the server has said that it has no synchronous standbys. */
  mayHaveStandbys = true
  readonly #pool: PostgresPool
  readonly #abandoned = new Set<string>()
  #looking: Promise<Sighting | undefined> | undefined

  constructor(pool: PostgresPool) {
    this.#pool = pool
  }

  get hasAbandoned(): boolean {
    return this.#abandoned.size > 0
  }

  /** Whether the server is running the connection's statement. Undefined if nobody can tell, as when the pool is full. */
  async isRunning({ name, sentAtMs }: Borrowed): Promise<boolean | undefined> {
    const sighting = await this.#sharedLook()
    return sighting && sighting.askedAtMs >= sentAtMs ? sighting.running?.has(name) : undefined
  }

  /** Closes a connection that has failed or is late, and ends its statement. Never rejects. */
  async discard(connection: Borrowed, isSilent = false): Promise<void> {
    const wasWaiting = connection.awaitsAnswer
    if (wasWaiting) {
      const cancelled = connection.cancel(answerMsMax)
      if (!isSilent) await cancelled
    }
    const isAbandoned = connection.mayBeRunning
    if (isAbandoned) this.#abandoned.add(connection.name)
    connection.close()
    // If one connection has gone silent, the idle ones often have too.
    if (wasWaiting && isAbandoned) await this.#lookWithAll()
  }

  /** Ends the abandoned statements, and lists the others. Rejects if the connection fails. */
  async look(connection: Borrowed): Promise<Sighting> {
    const askedAtMs = performance.now()
    const abandoned = [...this.#abandoned]
    let rows: Row[] = []
    try {
      rows = await connection.query(activitySql, [namePattern(), abandoned.join(' ')])
    } catch (error) {
      // A server that hides its sessions must not fail each later call.
      if (!endsStatement(error)) throw error
    }
    for (const name of abandoned) this.#abandoned.delete(name)
    if (rows[0] !== undefined) this.mayHaveStandbys = rows[0]['standbys'] !== ''
    const running = new Set(
      rows.filter((row) => row['state'] === 'active').map((row) => row['name']!),
    )
    return { askedAtMs, running: running.has(connection.name) ? running : undefined }
  }

  #sharedLook(): Promise<Sighting | undefined> {
    const look = async (): Promise<Sighting | undefined> => {
      const first = await this.#lookWithOne()
      return first === 'failed' ? this.#lookWithAll() : first
    }
    return (this.#looking ??= look().finally(() => (this.#looking = undefined)))
  }

  /** Uses all idle connections at once, so the silent ones among them are closed together, and one more. */
  async #lookWithAll(): Promise<Sighting | undefined> {
    const length = (this.#pool.idleCount ?? 0) + 1
    const sightings = await Promise.all(Array.from({ length }, () => this.#lookWithOne()))
    return sightings.find((sighting) => typeof sighting === 'object')
  }

  /** Resolves to undefined if the pool gives no connection. */
  async #lookWithOne(): Promise<Sighting | 'failed' | undefined> {
    const asked = (async () => this.#pool.connect())()
    const given = await within(connectMsMax, asked).catch(() => undefined)
    if (given === undefined) {
      asked.then((late) => late.release()).catch(() => undefined)
      return undefined
    }
    const connection = new Borrowed(given)
    const sighting = await within(answerMsMax, this.look(connection)).catch(() => undefined)
    if (sighting === undefined) connection.close()
    else connection.giveBack()
    return sighting ?? 'failed'
  }
}
