/** A connection, from the moment when the pool gives it until it goes back or is closed. */
import { requestCancel } from './cancel-request.js'
import { endsStatement, foreignDriver } from './failures.js'
import type { PostgresConnection } from './pool.js'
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
  /** When the last statement was sent, by `performance.now()`. */
  sentAtMs: number = performance.now()
  /** True if the server may not have finished the last statement. */
  mayBeRunning = false
  /** If somebody cancels the wait for a synchronous standby, PostgreSQL only warns, and reports success. */
  isUnreplicated = false
  readonly #connection: PostgresConnection
  #pending: Promise<unknown> | undefined
  #onBroken: ((error: unknown) => void) | undefined
  #hasEnded = false

  constructor(connection: PostgresConnection) {
    if (typeof connection?.query !== 'function' || typeof connection.release !== 'function') {
      connection?.release?.()
      throw foreignDriver()
    }
    this.#connection = connection
    connection.on?.('error', this.#onError)
    connection.on?.('notice', this.#onNotice)
  }

  readonly query: Query = async (text, values) => {
    if (this.#hasEnded) throw new Error('the connection has been given up')
    const comment = `/* goethe ${this.name} */`
    const named = text.length > shownLengthMax ? `${comment} ${text}` : `${text} ${comment}`
    this.sentAtMs = performance.now()
    this.mayBeRunning = true
    try {
      const { rows } = await (this.#pending = new Promise<{ rows: unknown[] }>(
        (resolve, reject) => {
          this.#onBroken = reject
          this.#connection.query(named, values).then(resolve, reject)
        },
      ))
      this.mayBeRunning = false
      return rows as Row[]
    } catch (error) {
      this.mayBeRunning = !endsStatement(error)
      throw error
    } finally {
      this.#pending = undefined
    }
  }

  get awaitsAnswer(): boolean {
    return this.#pending !== undefined
  }

  giveBack(): void {
    this.#hasEnded = true
    this.#connection.off?.('notice', this.#onNotice)
    this.#connection.off?.('error', this.#onError)
    this.#connection.release(false)
  }

  /** Asks the server to cancel the statement, and waits for its end. No further statement is sent. */
  async cancel(timeoutMs: number): Promise<void> {
    this.#hasEnded = true
    const pending = this.#pending
    if (pending !== undefined && requestCancel(this.#connection))
      await within(timeoutMs, pending).catch(() => undefined)
  }

  /** A broken connection may report more errors, and one without a listener would end the process. So that one stays. */
  close(): void {
    this.#hasEnded = true
    this.#connection.off?.('notice', this.#onNotice)
    this.#connection.release(true)
  }

  readonly #onError = (error: unknown): void => this.#onBroken?.(error)

  readonly #onNotice = ({ routine }: { routine?: string }): void => {
    this.isUnreplicated ||= routine === 'SyncRepWaitForLSN'
  }
}
