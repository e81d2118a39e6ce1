/**
 * Makes a PGlite database behave like a pool of `pg`, for the log in PostgreSQL and for `postgresStore`.
 *
 * PGlite has one session, which the application uses too. So a client of this pool owns nothing, as behind a pooler in
 * transaction mode: each statement waits until no transaction is open, and a BEGIN takes PGlite's own lock until the
 * transaction ends. Several pools on one database therefore need not know each other.
 */
import { pause } from '@goethe/core/internal/api'
import { ArgumentError, GoetheError, systemClock } from '@goethe/core/internal/basics'
import { nextTurn } from '@goethe/core/internal/support'
import {
  type PGliteStatements,
  type Statement,
  type StatementResult,
  runStatement,
} from './pglite-statement.js'

/** The part of a `PGlite` of '@electric-sql/pglite' that Goethe uses. */
export interface PGliteDatabase extends PGliteStatements {
  readonly waitReady: Promise<void>
  readonly closed: boolean
  transaction<Result>(work: (transaction: PGliteTransaction) => Promise<Result>): Promise<Result>
}

export interface PGliteTransaction extends PGliteStatements {
  rollback(): Promise<void>
}

/** The result of `clone()` has these too, although its type leaves them out. */
interface LocalDatabase extends PGliteDatabase {
  readonly parsers: object
  isInTransaction(): boolean
}

/**
 * A statement looks this often whether the open transaction has ended. Counting looks leaves out the time in which PGlite
 * computes, so a slow machine changes nothing. They take two seconds, which is less than the usual timeout of a test.
 */
const lookMs = 5
const looksMax = 400

export function isPGlite(value: unknown): value is PGliteDatabase {
  return typeof value === 'object' && value !== null && 'waitReady' in value && 'exec' in value
}

export function pglitePool(given: PGliteDatabase): { connect(): Promise<PGliteClient> } {
  const database = given as LocalDatabase
  if (typeof database.isInTransaction !== 'function') {
    throw new ArgumentError(
      'Goethe needs the PGlite database itself, and must run in its thread; a PGliteWorker does not work',
    )
  }
  return { connect: () => whenFree(database, () => new PGliteClient(database)) }
}

export class PGliteClient {
  readonly #database: LocalDatabase
  #held: { readonly transaction: PGliteTransaction; end(): void } | undefined
  /** `connect` has waited for the turn of the first statement. */
  #hasTurn = true
  #isReleased = false
  #last: Promise<unknown> = Promise.resolve()

  constructor(database: LocalDatabase) {
    this.#database = database
  }

  /** Runs the statements in the order of their calls. */
  query(statement: string | Statement, values?: unknown[]): Promise<StatementResult> {
    const whole = typeof statement === 'string' ? { text: statement } : statement
    const result = this.#last.then(() => this.#send({ ...whole, values: values ?? whole.values }))
    this.#last = result.catch(() => undefined)
    return result
  }

  /** Rolls back the transaction that is still open. */
  release(): void {
    this.#isReleased = true
    this.#endHold()
  }

  /** The connection cannot break, so a client has no events. */
  on(): void {}
  off(): void {}

  async #send(statement: Statement): Promise<StatementResult> {
    const database = this.#database
    const mayRun =
      this.#held !== undefined || (this.#hasTurn && !database.closed && !database.isInTransaction())
    this.#hasTurn = false
    return await (mayRun ? this.#run(statement) : whenFree(database, () => this.#run(statement)))
  }

  async #run(statement: Statement): Promise<StatementResult> {
    const database = this.#database
    if (this.#isReleased) throw new Error('The client has gone back to its pool')
    // PostgreSQL only warns about a second BEGIN, and applies its isolation level.
    if (this.#held === undefined && /^\s*begin\b/i.test(statement.text)) await this.#hold()
    try {
      return await runStatement(this.#held?.transaction ?? database, statement, database.parsers)
    } finally {
      if (this.#held !== undefined && (this.#isReleased || !database.isInTransaction()))
        this.#endHold()
    }
  }

  /** Begins a transaction of PGlite, which keeps the application's statements waiting. */
  #hold(): Promise<void> {
    return new Promise((resolve, reject) => {
      const work = async (transaction: PGliteTransaction): Promise<void> => {
        await new Promise<void>((end) => {
          this.#held = { transaction, end }
          resolve()
        })
        await transaction.rollback()
      }
      this.#database.transaction(work).catch(reject)
    })
  }

  #endHold(): void {
    this.#held?.end()
    this.#held = undefined
  }
}

/**
 * Calls `use` when no transaction is open. PGlite's lock alone would let it into one that began with a plain BEGIN.
 *
 * PGlite answers without a turn of the event loop. So at the start of a turn no BEGIN is on its way, and without these
 * turns a loop that polls the log would keep all timers waiting.
 */
async function whenFree<Result>(
  database: LocalDatabase,
  use: () => Result | Promise<Result>,
): Promise<Result> {
  await database.waitReady
  await nextTurn()
  for (let looks = 0; looks < looksMax; looks++) {
    if (database.closed) {
      const message = 'The PGlite database is closed; close projections and logs before it'
      throw new GoetheError('GOETHE_CLOSED', message)
    }
    if (!database.isInTransaction()) return await use()
    await pause(systemClock(), lookMs)
  }
  throw new GoetheError(
    'GOETHE_UNAVAILABLE',
    `PGlite has only one connection, and a transaction has kept it for ${lookMs * looksMax} ms. Inside a transaction, ` +
      'use log.within(transaction). Await receipt() and the other calls of logs and projections after COMMIT',
  )
}
