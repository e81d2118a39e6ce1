/**
 * One use of a client from a pool of `pg`, with timeouts for a connection that has stopped responding. It shares the
 * watchdog of the log in PostgreSQL, which probes whether a slow statement is still running. Such a connection is
 * closed, and its transaction is ended, because it would keep the projection's row locked.
 */
import { GoetheError, systemClock } from '@goethe/core'
import { Borrowed, activityOf, quietMs, within } from '@goethe/postgres/connections'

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

/** A statement may take this long unless a probe sees it running. One of `queryPatiently` may wait for `apply`. */
const statementTimeoutMs = 30_000
const patientTimeoutMs = 30 * 60_000

/** The error code of `idle_in_transaction_session_timeout`. */
const idleTimeout = '25P03'

const clock = systemClock()

/** Gives the client back to the pool. After an error it closes it, which ends its transaction. */
export async function withSession<Client extends PostgresClient, Result>(
  pool: PostgresPool<Client>,
  work: (session: Session<Client>) => Promise<Result>,
): Promise<Result> {
  const session = new Session(pool, await clientOf(pool))
  let hasFailed = true
  try {
    await session.endAbandoned()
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
  readonly connection: Borrowed
  /** Why the connection has gone, if the error of the next statement would not tell. */
  loss: Error | undefined
  readonly #pool: PostgresPool<Client>
  #hasEnded = false

  constructor(pool: PostgresPool<Client>, client: Client) {
    this.#pool = pool
    this.client = client
    this.connection = new Borrowed(client)
    client.on('error', this.#noteIdleTimeout)
  }

  /** The transaction of a connection that has broken may still have its locks. */
  async endAbandoned(): Promise<void> {
    const activity = activityOf(this.#pool)
    if (activity.hasAbandoned) await this.#watch(activity.look(this.connection), statementTimeoutMs)
  }

  query(text: string, values?: unknown[]): Promise<any[]> {
    return this.#watch(this.connection.query(text, values), statementTimeoutMs)
  }

  /** For a statement that may rightly wait long: for another instance, for a step, or for a standby. */
  queryPatiently(text: string, values?: unknown[]): Promise<any[]> {
    return this.#watch(this.connection.query(text, values), patientTimeoutMs)
  }

  end(hasFailed: boolean): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    this.client.off('error', this.#noteIdleTimeout)
    if (hasFailed) void activityOf(this.#pool).discard(this.connection)
    else this.connection.giveBack()
  }

  #watch<Result>(response: Promise<Result>, limitMs: number): Promise<Result> {
    const { connection } = this
    return new Promise((resolve, reject) => {
      const giveUp = (): void => {
        stop()
        reject(this.#giveUp())
      }
      let cancelTimer = clock.setTimer(giveUp, limitMs)
      const onRunning = (): void => {
        cancelTimer()
        cancelTimer = clock.setTimer(giveUp, limitMs)
      }
      const unwatch = activityOf(this.#pool).watch({
        connection,
        quietMs,
        onSilent: giveUp,
        onRunning,
      })
      const stop = (): void => {
        cancelTimer()
        unwatch()
      }
      response.finally(stop).then(resolve, reject)
    })
  }

  /** Closing the client also fails the statements of a step that is waiting. */
  #giveUp(): Error {
    this.end(true)
    return (this.loss ??= new GoetheError(
      'GOETHE_UNAVAILABLE',
      "The projection's connection to PostgreSQL has stopped answering, so the projection has closed it",
    ))
  }

  readonly #noteIdleTimeout = (error: Error): void => {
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
  while (
    !(await within(quietMs * 2 ** requests.length, Promise.allSettled([Promise.race(requests)])))
  )
    requests.push(pool.connect())
  const first = Promise.race(requests.map(async (request) => ({ request, client: await request })))
  const winner = await first.catch(() => undefined)
  for (const request of requests) if (request !== winner?.request) giveBack(request)
  return (await first).client
}

function giveBack(request: Promise<PostgresClient>): void {
  request.then((client) => client.release()).catch(() => undefined)
}
