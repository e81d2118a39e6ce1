/**
 * One use of a client from a pool of `pg`. A statement without an answer may be slow or blocked, or its connection may
 * have lost all packets, as in a failover. The session asks `pg_stat_activity` which it is, on another client of the
 * pool. It closes a silent connection, and ends its transaction, which would keep the projection's row locked.
 */
import { GoetheError, systemClock } from '@goethe/core'

/** The part of a pool of `pg` that the store uses. */
export interface PostgresPool<Client extends PostgresClient> {
  connect(): Promise<Client>
  // Pools of `pg` also accept a callback. Without this line, TypeScript would not find their client.
  connect(callback: any): unknown
  readonly idleCount?: number
  on?(event: 'error', listener: () => void): unknown
  listenerCount?(event: 'error'): number
}

/** The part of a client from a pool of `pg` that the store uses. */
export interface PostgresClient {
  query(text: string, values?: any[]): Promise<{ rows: any[] }>
  release(error?: Error | boolean): void
  on(event: 'error', listener: (error: Error) => void): unknown
  off(event: 'error', listener: (error: Error) => void): unknown
}

/** The session asks about a statement that has had no answer for this long, and the question gets as much time. */
const quietMs = 2000

/** If nobody can tell, as when the pool is full, a statement may take this long. A patient one may wait for `apply`. */
const doubtMs = 30_000
const patientDoubtMs = 30 * 60_000

/** The error code of `idle_in_transaction_session_timeout`. */
const idleTimeout = '25P03'

/** Names the present transaction. Behind a pooler or after a failover, a `pid` alone may be that of another client. */
export const transactionSql = "concat(pg_backend_pid(), ' ', extract(epoch FROM now()))"

/** Finds the session by its comment or its transaction, and ends it if $3 is true. `apply` may send many short statements. */
const activitySql = `
  SELECT count(*) FILTER (WHERE is_busy AND is_own)::text AS own, count(*) FILTER (WHERE is_busy AND NOT is_own)::text AS busy,
    count(CASE WHEN $3::text = 'true' AND NOT is_own AND state <> 'idle' THEN pg_terminate_backend(pid) END) AS ended
  FROM (SELECT pid, state, pid = pg_backend_pid() AS is_own,
      state = 'active' OR state_change > clock_timestamp() - interval '${quietMs} ms' AS is_busy
    FROM pg_catalog.pg_stat_activity
    WHERE pid = pg_backend_pid() OR strpos(query, $1) > 0 OR concat(pid, ' ', extract(epoch FROM xact_start)) = $2) sessions`

const clock = systemClock()

/** Gives the client back to the pool. After an error it closes it, which ends its transaction. */
export async function withSession<Client extends PostgresClient, Result>(
  pool: PostgresPool<Client>,
  work: (session: Session<Client>) => Promise<Result>,
): Promise<Result> {
  const session = new Session(pool, await clientOf(pool))
  let hasFailed = true
  try {
    const result = await work(session)
    hasFailed = false
    return result
  } catch (error) {
    throw session.loss ?? error
  } finally {
    session.end(hasFailed)
  }
}

export class Session<Client extends PostgresClient> {
  readonly client: Client
  /** The value of `transactionSql`. The statements of `apply` have no comment, so only this finds them. */
  transaction = ''
  /** Why the connection has gone, if the error of the next statement would not tell. */
  loss: Error | undefined
  readonly #pool: PostgresPool<Client>
  readonly #comment = `/* goethe ${Math.random().toString(36).slice(2)} */`
  #hasEnded = false

  constructor(pool: PostgresPool<Client>, client: Client) {
    this.#pool = pool
    this.client = client
    // A lost connection also rejects the query in progress. Without a listener, the event would end the process.
    client.on('error', this.#note)
  }

  query(text: string, values?: unknown[]): Promise<{ rows: any[] }> {
    return this.#query(text, values, doubtMs)
  }

  /** For a statement that may rightly wait long: for another instance, for a step, or for a standby. */
  queryPatiently(text: string, values?: unknown[]): Promise<{ rows: any[] }> {
    return this.#query(text, values, patientDoubtMs)
  }

  end(hasFailed: boolean): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    if (!hasFailed) this.client.off('error', this.#note)
    this.client.release(hasFailed)
  }

  async #query(
    text: string,
    values: unknown[] | undefined,
    limitMs: number,
  ): Promise<{ rows: any[] }> {
    const answer = this.client.query(`${text} ${this.#comment}`, values)
    let seenAtMs = performance.now()
    // The answer may be on its way during the first look that misses the statement.
    for (let misses = 0; !(await endsWithin(quietMs, answer));) {
      if (misses === 2 || performance.now() - seenAtMs > limitMs) throw this.#giveUp()
      const isBusy = await Promise.race([this.#look(false), answer.then(() => true)])
      if (isBusy) [seenAtMs, misses] = [performance.now(), 0]
      if (isBusy === false) misses++
    }
    return answer
  }

  /** Closing the client also fails the statements of a step that is waiting. */
  #giveUp(): Error {
    this.end(true)
    void this.#look(true)
    return (this.loss ??= new GoetheError(
      'GOETHE_UNAVAILABLE',
      "The projection's connection to PostgreSQL has stopped answering, so the projection has closed it",
    ))
  }

  /**
   * Resolves to whether the server is working for this session; to undefined if nobody can tell. If one client gets no
   * answer or the session ends, it asks on all idle clients, because those have often gone silent too, and on one more.
   */
  async #look(ends: boolean): Promise<boolean | undefined> {
    const values = [this.#comment, this.transaction, String(ends)]
    const ask = () => activityIn(this.#pool, values)
    const first = ends ? undefined : await ask()
    const length = (this.#pool.idleCount ?? 0) + 1
    const rows = first ? [first] : await Promise.all(Array.from({ length }, ask))
    // A server that does not show the question itself hides its sessions.
    const shown = rows.filter((row) => row?.own === '1')
    return shown.length === 0 ? undefined : shown.some((row) => row!.busy !== '0')
  }

  readonly #note = (error: Error): void => {
    if (codeOf(error) === idleTimeout) this.loss = error
  }
}

export function codeOf(error: unknown): unknown {
  return (error as { code?: unknown }).code
}

/** A connection that is still opening can go silent too, so this asks again now and then. The first client wins. */
async function clientOf<Client extends PostgresClient>(
  pool: PostgresPool<Client>,
): Promise<Client> {
  const requests = [pool.connect()]
  while (!(await endsWithin(quietMs * 2 ** requests.length, Promise.race(requests))))
    requests.push(pool.connect())
  const first = Promise.race(requests.map(async (request) => ({ request, client: await request })))
  const winner = await first.catch(() => undefined)
  for (const request of requests) if (request !== winner?.request) giveBack(request)
  return (await first).client
}

/** Never rejects, and closes a client that does not answer. */
async function activityIn(
  pool: PostgresPool<PostgresClient>,
  values: string[],
): Promise<{ own: string; busy: string } | undefined> {
  const request = pool.connect()
  if (!(await endsWithin(quietMs, request))) return giveBack(request)
  const client = await request.catch(() => undefined)
  if (client === undefined) return undefined
  const session = new Session(pool, client)
  const answer = client.query(activitySql, values).catch(() => undefined)
  const row = (await endsWithin(quietMs, answer)) ? (await answer)?.rows[0] : undefined
  session.end(row === undefined)
  return row
}

function giveBack(request: Promise<PostgresClient>): undefined {
  request.then((client) => client.release()).catch(() => undefined)
}

/** Resolves to whether the promise has settled in time. */
function endsWithin(timeoutMs: number, pending: Promise<unknown>): Promise<boolean> {
  return new Promise((resolve) => {
    const cancelTimer = clock.setTimer(() => resolve(false), timeoutMs)
    const end = (): void => {
      cancelTimer()
      resolve(true)
    }
    pending.then(end, end)
  })
}
