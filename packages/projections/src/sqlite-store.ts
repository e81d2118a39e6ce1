import { EndedTransaction } from './ended-transaction.js'
import type { ProjectionChange, ProjectionStore } from './projection-store.js'

/** The part of a database of `better-sqlite3` that the store uses. `node:sqlite` has it too. */
export interface SqliteDatabase {
  exec(sql: string): unknown
  prepare(sql: string): SqliteStatement
}

export interface SqliteStatement {
  get(...values: any[]): unknown
  run(...values: any[]): unknown
}

/**
 * Keeps a read model in SQLite. `apply` gets the database, in a transaction that also stores the
 * position in the table `goethe_projections`, which the store creates. `apply` cannot wait for
 * promises, so the rest of the program may use the same database: none of its statements gets into
 * the transaction.
 */
export function sqliteStore<Database extends SqliteDatabase>(
  database: Database,
  name: string,
): ProjectionStore<Database> {
  return new SqliteStore(database, name)
}

class SqliteStore<Database extends SqliteDatabase> implements ProjectionStore<Database> {
  readonly name: string
  readonly isSynchronous = true
  readonly #database: Database

  constructor(database: Database, name: string) {
    this.#database = database
    this.name = name
  }

  async readState(): Promise<string | undefined> {
    const table = "SELECT 1 FROM sqlite_schema WHERE type = 'table' AND name = 'goethe_projections'"
    return this.#database.prepare(table).get() === undefined ? undefined : this.#state()
  }

  async update(
    plan: (state: string | undefined) => ProjectionChange<Database> | undefined,
  ): Promise<void> {
    // Without IMMEDIATE, the transaction could fail when it first writes after it has read.
    this.#database.exec('BEGIN IMMEDIATE')
    try {
      this.#change(plan)
      this.#database.exec('COMMIT')
    } catch (error) {
      this.#rollBack()
      throw error
    }
  }

  #change(plan: (state: string | undefined) => ProjectionChange<Database> | undefined): void {
    this.#database.exec(
      'CREATE TABLE IF NOT EXISTS goethe_projections (name TEXT PRIMARY KEY, state TEXT NOT NULL)',
    )
    const change = plan(this.#state())
    if (change === undefined) return
    // If a step commits the transaction itself, this state shows that the steps are unfinished.
    if (change.unfinishedState !== undefined) this.#write(change.unfinishedState)
    this.#database.exec('SAVEPOINT goethe_steps')
    for (const step of change.steps) assertNoPromise(step(this.#database))
    this.#assertSameTransaction()
    this.#write(change.state)
  }

  /** A savepoint ends with its transaction. */
  #assertSameTransaction(): void {
    try {
      this.#database.exec('RELEASE goethe_steps')
    } catch (error) {
      throw String(error).includes('no such savepoint') ? new EndedTransaction() : error
    }
  }

  #write(state: string): void {
    this.#database
      .prepare(
        `INSERT INTO goethe_projections (name, state) VALUES (?, ?)
         ON CONFLICT (name) DO UPDATE SET state = excluded.state`,
      )
      .run(this.name, state)
  }

  #state(): string | undefined {
    const select = 'SELECT state FROM goethe_projections WHERE name = ?'
    const row = this.#database.prepare(select).get(this.name) as { state: string } | undefined
    return row?.state
  }

  #rollBack(): void {
    try {
      this.#database.exec('ROLLBACK')
    } catch {
      // After some errors, such as a full disk, SQLite has already ended the transaction.
    }
  }
}

/** Throws for the promise of a step, whose later statements would be outside the transaction. */
function assertNoPromise(result: unknown): void {
  if (typeof (result as Partial<Promise<unknown>> | undefined)?.then !== 'function') return
  void (result as Promise<unknown>).then(undefined, () => undefined)
  throw new Error(
    'A projection in SQLite cannot wait for promises; change the database in `apply` itself',
  )
}
