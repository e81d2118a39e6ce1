import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { EventLog } from '@goethe/core'
import type BetterSqlite3 from 'better-sqlite3'
import Database from 'libsql'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, expectTypeOf, test } from 'vitest'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import {
  Projection,
  type ProjectionOptions,
  type ProjectionStore,
  type SqliteDatabase,
  sqliteStore,
} from './index.js'

let log: EventLog
let database: Database.Database
let path: string

beforeEach(async () => {
  const folder = await tempFolder()
  path = join(folder.path, 'shop.db')
  database = new Database(path)
  database.exec('CREATE TABLE orders (item TEXT)')
  log = await EventLog.open(new MemoryLevel())
  await log.append('orders', ['Faust', 'Egmont'])
  return async () => {
    await log.close()
    database.close()
    await folder[Symbol.asyncDispose]()
  }
})

function project(options: Partial<ProjectionOptions<Database.Database>> = {}) {
  return new Projection(log, 'orders', {
    store: sqliteStore(database, 'orders'),
    apply(events, own) {
      for (const event of events) own.prepare('INSERT INTO orders VALUES (?)').run(event.text())
    },
    ...options,
  })
}

const items = (): unknown[] =>
  (database.prepare('SELECT item FROM orders').all() as { item: string }[]).map(({ item }) => item)

test('a database of better-sqlite3 fits, and `apply` gets it as it is', () => {
  const storeOf = (fitting: BetterSqlite3.Database) => sqliteStore(fitting, 'orders')
  expectTypeOf(storeOf).returns.toEqualTypeOf<ProjectionStore<BetterSqlite3.Database>>()
  expect(sqliteStore(database, 'orders').name).toBe('orders')
})

test.each([
  ['libsql', (): SqliteDatabase => new Database(':memory:')],
  ['node:sqlite', (): SqliteDatabase => new DatabaseSync(':memory:')],
])('a database of %s works', async (_, open) => {
  const own = open()
  const store = sqliteStore(own, 'orders')
  const create = (): unknown => own.exec('CREATE TABLE orders (item TEXT)')
  const apply: ProjectionOptions<SqliteDatabase>['apply'] = (events) => {
    for (const event of events) own.prepare('INSERT INTO orders VALUES (?)').run(event.text())
  }
  await new Projection(log, 'orders', { store, create, apply }).catchUp()
  await log.append('orders', 'Götz')
  await new Projection(log, 'orders', { store, create, apply }).catchUp()
  expect(own.prepare('SELECT count(*) AS count FROM orders').get()).toMatchObject({ count: 3 })
})

test('an async function is refused before it can change anything', () => {
  const apply = async (): Promise<void> => {}
  expect(() => project({ apply })).toThrow("'apply' cannot be an async function")
  expect(() => project({ create: apply })).toThrow("'create' cannot be an async function")
})

test('a step that returns a promise is undone', async () => {
  const projection = project({
    apply(_events, own) {
      own.exec("INSERT INTO orders VALUES ('Faust')")
      return Promise.reject(new Error('too late'))
    },
  })
  await expect(projection.catchUp()).rejects.toThrow('cannot wait for promises')
  expect(items()).toEqual([])
})

test('an update waits for the transaction of another connection', async () => {
  const other = new Database(path)
  other.exec('BEGIN IMMEDIATE')
  const errors: unknown[] = []
  const projection = project({
    retryDelayMs: 0,
    onError(error) {
      errors.push(error)
      other.exec('COMMIT')
    },
  })
  const running = projection.run()
  await expect.poll(items).toEqual(['Faust', 'Egmont'])
  await projection.close()
  await running
  expect(errors).toEqual([expect.objectContaining({ code: 'SQLITE_BUSY' })])
})

test.each(['ROLLBACK', 'COMMIT', 'ROLLBACK; BEGIN', 'COMMIT; nonsense'])(
  'after %s in `apply`, only a new version goes on',
  async (end) => {
    const sql = `INSERT INTO orders VALUES ('Faust'); ${end}; INSERT INTO orders VALUES ('Egmont')`
    await expect(project({ apply: (_, own) => own.exec(sql) }).catchUp()).rejects.toThrow(
      /ended inside|syntax/,
    )
    await expect(project().catchUp()).rejects.toThrow('ended inside')
    expect(await project().lag()).toBe(2)
    await project({ version: 2, create: (own) => own.exec('DELETE FROM orders') }).catchUp()
    expect(items()).toEqual(['Faust', 'Egmont'])
  },
)
