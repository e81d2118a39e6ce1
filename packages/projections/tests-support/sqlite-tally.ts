import Database from 'libsql'
import { type SqliteDatabase, sqliteStore } from '../src/index.js'
import { type Tally, type TallyProjection, Program, entryOf } from './tally.js'

/** A tally in SQLite, on a package that has the interface of better-sqlite3 but needs no compiler. */
export function sqliteTally(database = new Database(':memory:')): Tally {
  return {
    projection(version: number, program = new Program()): TallyProjection {
      // The transaction of a program that died does not outlive its connection.
      if (database.inTransaction) database.exec('ROLLBACK')
      return {
        version,
        store: sqliteStore(accessedBy(program, database), 'tally'),
        create: (own: SqliteDatabase) =>
          own.exec(`CREATE TABLE tally_${version} (at INTEGER PRIMARY KEY, entry TEXT)`),
        apply(events, own: SqliteDatabase) {
          const insert = own.prepare(`INSERT INTO tally_${version} (entry) VALUES (?)`)
          for (const event of events) insert.run(entryOf(event))
        },
        publish: (own: SqliteDatabase) =>
          own.exec(
            `DROP VIEW IF EXISTS tally; CREATE VIEW tally AS SELECT * FROM tally_${version}`,
          ),
      }
    },
    async read() {
      if (database.inTransaction) database.exec('ROLLBACK')
      const view = "SELECT 1 FROM sqlite_schema WHERE type = 'view'"
      if (database.prepare(view).get() === undefined) return []
      const rows = database.prepare('SELECT entry FROM tally ORDER BY at').all()
      return (rows as { entry: string }[]).map(({ entry }) => entry)
    },
    async [Symbol.asyncDispose]() {
      database.close()
    },
  }
}

function accessedBy(program: Program, database: SqliteDatabase): SqliteDatabase {
  return {
    exec: (sql) => program.accessSync(() => database.exec(sql)),
    prepare(sql) {
      const statement = database.prepare(sql)
      return {
        get: (...values) => program.accessSync(() => statement.get(...values)),
        run: (...values) => program.accessSync(() => statement.run(...values)),
      }
    },
  }
}
