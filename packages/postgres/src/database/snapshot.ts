/** A read-only transaction that keeps one connection, so that several statements see one moment. */
import { GoetheError, closedError } from '@goethe/core/engine'
import { type Row, attempt } from './attempt.js'
import { messageOf, refusalOf } from './failures.js'
import type { PostgresConnection, PostgresPool } from './pool.js'
import { inSchema } from './schema-name.js'

const ignore = (): void => undefined

export class Snapshot {
  readonly #connection: Promise<PostgresConnection>
  readonly #schema: string
  readonly #deadlineMs: number
  #begun: Promise<unknown> | undefined
  #ended: Promise<void> | undefined
  #isBroken = false

  constructor(pool: PostgresPool, schema: string, deadlineMs: number) {
    this.#connection = pool.connect()
    this.#schema = schema
    this.#deadlineMs = deadlineMs
    // An error between two statements would end the process. The next statement reports it.
    this.#connection.then((connection) => connection.on?.('error', ignore), ignore)
  }

  /** No other connection has this snapshot, so a failed statement is not repeated. */
  async read(text: string, values: unknown[]): Promise<Row[]> {
    if (this.#ended === undefined)
      await (this.#begun ??= this.#run('begin isolation level repeatable read, read only'))
    if (this.#ended !== undefined) throw closedError()
    return await this.#run(inSchema(text, this.#schema), values)
  }

  /** Gives the connection back. Idempotent, and never rejects. */
  end(): Promise<void> {
    return (this.#ended ??= this.#end())
  }

  async #end(): Promise<void> {
    await this.#begun?.catch(ignore)
    if (!this.#isBroken) await this.#run('rollback').catch(() => (this.#isBroken = true))
    // The pool may give the connection only after the deadline, so this does not wait for it.
    this.#connection.then((connection) => {
      if (!this.#isBroken) connection.off?.('error', ignore)
      connection.release(this.#isBroken)
    }, ignore)
  }

  async #run(text: string, values?: unknown[]): Promise<Row[]> {
    const connect = async (): Promise<PostgresConnection> => {
      const connection = await this.#connection
      return { query: (...query) => connection.query(...query), release: ignore }
    }
    const outcome = await attempt({ connect }, this.#deadlineMs, (query) => query(text, values))
    if ('result' in outcome) return outcome.result
    const { error: cause, wasSent } = outcome
    const refusal = refusalOf(cause, wasSent)
    if (refusal !== undefined) throw refusal
    this.#isBroken = true
    const message = `The export has lost its connection to PostgreSQL: ${messageOf(cause)}. Make it again`
    throw new GoetheError('GOETHE_UNAVAILABLE', message, { cause })
  }
}
