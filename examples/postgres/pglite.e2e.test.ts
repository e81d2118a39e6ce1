import { readFileSync } from 'node:fs'
import { PGlite } from '@electric-sql/pglite'
import { drizzle as drizzleOnPg } from 'drizzle-orm/node-postgres'
import { integer, jsonb, pgTable, text, timestamp } from 'drizzle-orm/pg-core'
import { drizzle } from 'drizzle-orm/pglite'
import { type PostgresLog, openPostgresLog } from 'goethe/postgres'
import { Projection, postgresStore } from 'goethe/projections'
import { Kysely, PGliteDialect } from 'kysely'
import type { Pool } from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as withDrizzle from './with-drizzle.js'
import * as withKysely from './with-kysely.js'
import { failOnWarnings } from '../snippets/fail-on-warnings.js'

failOnWarnings()

let database: PGlite
let log: PostgresLog

beforeAll(async () => {
  database = await PGlite.create()
  log = await openPostgresLog(database)
  await database.exec(readFileSync(new URL('schema.sql', import.meta.url), 'utf8'))
})

afterAll(async () => {
  await log.close()
  await database.close()
})

const libraries = {
  Drizzle: (order: string, item: string) =>
    withDrizzle.placeOrder(drizzle(database), log, order, item),
  Kysely(order: string, item: string) {
    const db = new Kysely<withKysely.Tables>({ dialect: new PGliteDialect({ pglite: database }) })
    return withKysely.placeOrder(db, log, order, item)
  },
}

test.each(Object.entries(libraries))(
  'of three equal orders with %s on PGlite, one commits',
  async (name, placeOrder) => {
    await database.query('insert into stock values ($1, 5)', [name])
    const outcomes = await Promise.all(
      [1, 2, 3].map(() =>
        placeOrder(name, name).then(
          ({ firstSequence }) => firstSequence,
          ({ code }) => code,
        ),
      ),
    )
    expect(outcomes).toEqual([1, 'GOETHE_CONFLICT', 'GOETHE_CONFLICT'])
    const { rows } = await database.query('select count from stock where item = $1', [name])
    expect(rows).toEqual([{ count: 4 }])
    expect(await log.read(name).toArray()).toHaveLength(1)
  },
)

test("a projection that uses Drizzle's driver for pg runs on PGlite unchanged", async () => {
  const sales = pgTable('sales', { item: text(), cents: integer(), at: timestamp(), more: jsonb() })
  const row = { item: 'Faust', cents: 1200, at: new Date('2026-01-02T03:04:05Z'), more: { a: [1] } }
  const seen: unknown[] = []
  const projection = new Projection(log, 'sales', {
    // The application declares a pool, and its tests pass PGlite.
    store: postgresStore(database as Pool | PGlite, 'sales'),
    create: (client) =>
      client.query('create table sales (item text, cents int, at timestamp, more jsonb)'),
    async apply(_events, client) {
      const db = drizzleOnPg(client)
      seen.push((await db.insert(sales).values(row)).rowCount, ...(await db.select().from(sales)))
    },
  })
  await log.append('sales', 'Faust')
  await projection.catchUp()
  await projection.close()
  expect(seen).toEqual([1, row])
  expect(await drizzle(database).select().from(sales)).toEqual([row])
})
