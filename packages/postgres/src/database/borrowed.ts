/**
 * A connection, from the moment when the pool gives it until it goes back or is closed. It marks each statement with a name
 * by which another connection can find it, and notes when bytes last arrived. With these facts, the log can detect a silent
 * connection, and cancel its statement.
 */
import { requestCancel } from './cancel-request.js'
import { endsStatement, foreignDriver } from './failures.js'
import type { PostgresConnection } from './pool.js'
import { type Socket, skipWaitAtEnd, socketOf } from './socket.js'
import { within } from './within.js'

/** Each statement returns only columns of type text, so the application's type parsers change nothing. */
export type Row = Readonly<Record<string, string | null>>

export type Query = (text: string, values?: unknown[]) => Promise<Row[]>

let chosenName: string | undefined

/** Cloudflare Workers refuse random values while a module loads. */
function processName(): string {
  return (chosenName ??= crypto.randomUUID().replaceAll('-', '').slice(0, 12))
}

/** Finds the name of a borrowed connection of this process in the text of its statement. */
export function namePattern(): string {
  return String.raw`/\* goethe (${processName()}:\d+) \*/`
}

/** By default, `pg_stat_activity` shows the first 1,023 bytes of a statement. */
const shownLengthMax = 900

let count = 0

export class Borrowed {
  /** Each statement carries this name in a comment. Behind a pooler, nothing else tells which session runs it. */
  readonly name: string = `${processName()}:${++count}`
  /** The value of `transactionSql`. Only this finds statements that others send on the connection. */
  transaction: string | undefined
  /** When the last statement was sent or the last bytes arrived, by `performance.now()`. */
  quietSinceMs = 0
  /** True if the server may not have finished the last statement. */
  mayBeRunning = false
  /** If somebody cancels the wait for a synchronous standby, PostgreSQL only warns, and reports success. */
  isUnreplicated = false
  /** Why the connection has broken. If it was idle then, the driver does not tell the next statement. */
  breakage: unknown
  readonly #connection: PostgresConnection
  readonly #socket: Socket | undefined
  /** The answers that have not come yet, each with the function that rejects it. */
  readonly #pending = new Map<Promise<unknown>, (error: unknown) => void>()
  #hasEnded = false
  #isReleased = false

  constructor(connection: PostgresConnection) {
    if (typeof connection?.query !== 'function' || typeof connection.release !== 'function') {
      connection?.release?.()
      throw foreignDriver()
    }
    this.#connection = connection
    this.#socket = socketOf(connection)
    this.#socket?.on?.('data', this.#onData)
    connection.on?.('error', this.#onError)
    connection.on?.('notice', this.#onNotice)
  }

  readonly query: Query = async (text, values) => {
    if (this.#hasEnded) throw new Error('the connection has been given up')
    const comment = `/* goethe ${this.name} */`
    // Before the semicolon, each name would give a CALL an entry of its own in `pg_stat_statements`.
    const named = text.length > shownLengthMax ? `${comment} ${text}` : `${text}; ${comment}`
    this.quietSinceMs = performance.now()
    this.mayBeRunning = true
    let fail!: (error: unknown) => void
    const answer = new Promise<{ rows: unknown[] }>((resolve, reject) => {
      fail = reject
      this.#connection.query(named, values).then(resolve, reject)
    })
    this.#pending.set(answer, fail)
    try {
      const { rows } = await answer
      this.mayBeRunning = this.#pending.size > 1
      return rows as Row[]
    } catch (error) {
      this.mayBeRunning = !endsStatement(error)
      throw error
    } finally {
      this.#pending.delete(answer)
    }
  }

  get awaitsAnswer(): boolean {
    return this.#pending.size > 0 && !this.#isReleased
  }

  /** Resolves when the statements so far have succeeded or failed. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#pending.keys())
  }

  giveBack(): void {
    this.#release(false)
  }

  /** Asks the server to cancel the statement, and waits for its end. No further statement is sent. */
  async cancel(timeoutMs: number): Promise<void> {
    this.#hasEnded = true
    if (requestCancel(this.#connection)) await within(timeoutMs, this.settled())
  }

  close(): void {
    this.#release(true)
  }

  #release(closes: boolean): void {
    if (this.#isReleased) return
    this.#hasEnded = this.#isReleased = true
    this.#socket?.off?.('data', this.#onData)
    this.#connection.off?.('notice', this.#onNotice)
    // A broken connection may report more errors, and one without a listener would end the process.
    if (!closes) this.#connection.off?.('error', this.#onError)
    else skipWaitAtEnd(this.#connection)
    this.#connection.release(closes)
  }

  readonly #onData = (): void => {
    this.quietSinceMs = performance.now()
  }

  readonly #onError = (error: unknown): void => {
    this.breakage ??= error
    for (const fail of this.#pending.values()) fail(error)
  }

  readonly #onNotice = ({ routine }: { routine?: string }): void => {
    this.isUnreplicated ||= routine === 'SyncRepWaitForLSN'
  }
}
