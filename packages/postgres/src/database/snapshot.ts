/** A read-only transaction that keeps one connection, so that several statements see one moment. */
import { GoetheError, closedError } from '@goethe/core/internal/basics'
import { activityOf } from './activity.js'
import type { Loan, Row } from './attempt.js'
import { isRecoveryConflict, messageOf, refusalOf } from './failures.js'
import { turnsOf } from './pool-turns.js'
import type { PostgresPool } from './pool.js'
import { inSchema } from './schema-name.js'
import { within } from './within.js'

export class Snapshot {
  readonly #pool: PostgresPool
  readonly #loan: Loan
  readonly #schema: string
  readonly #deadlineMs: number
  #ended: Promise<void> | undefined
  #isBroken = false

  /** The connection has begun the transaction. */
  constructor(pool: PostgresPool, loan: Loan, schema: string, deadlineMs: number) {
    this.#pool = pool
    this.#loan = loan
    this.#schema = schema
    this.#deadlineMs = deadlineMs
  }

  /** No other connection has this snapshot, so a failed statement is not repeated. */
  async read(text: string, values: unknown[]): Promise<Row[]> {
    if (this.#ended !== undefined) throw closedError()
    return await this.#run(inSchema(text, this.#schema), values)
  }

  /** Gives the connection back. Idempotent, and never rejects. */
  end(): Promise<void> {
    return (this.#ended ??= this.#end())
  }

  async #end(): Promise<void> {
    const { connection, turn } = this.#loan
    if (!this.#isBroken) await this.#run('rollback').catch(() => (this.#isBroken = true))
    if (this.#isBroken) await activityOf(this.#pool).discard(connection)
    else connection.giveBack()
    turnsOf(this.#pool).end(turn)
  }

  async #run(text: string, values?: unknown[]): Promise<Row[]> {
    try {
      const rows = await within(this.#deadlineMs, this.#loan.connection.query(text, values))
      if (rows !== undefined) return rows
      throw new Error('no answer came')
    } catch (cause) {
      const refusal = refusalOf(cause, true)
      if (refusal !== undefined) throw refusal
      this.#isBroken = true
      throw lostError(this.#loan.connection.breakage ?? cause)
    }
  }
}

function lostError(cause: unknown): GoetheError {
  const hasAdvice = isRecoveryConflict(cause)
  const message = hasAdvice
    ? `The replica has ended the export: ${messageOf(cause)}. Raise max_standby_streaming_delay on the replica above the duration of the export, or export from the primary`
    : `The export has lost its connection to PostgreSQL: ${messageOf(cause)}. Make it again`
  return new GoetheError('GOETHE_UNAVAILABLE', message, {
    cause,
    ...(hasAdvice && { details: { hasAdvice } }),
  })
}
