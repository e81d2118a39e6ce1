import { readFileSync } from 'node:fs'
import { sql } from 'drizzle-orm'
import { drizzle } from 'drizzle-orm/node-postgres'
import {
  type PostgresLog,
  type PostgresTransaction,
  openPostgresLog,
  schemaSql,
} from 'goethe/postgres'
import knex from 'knex'
import { CamelCasePlugin, Kysely, ParseJSONResultsPlugin, PostgresDialect } from 'kysely'
import { Client, type Pool } from 'pg'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import {
  PostgresServer,
  hasPostgres,
} from '../../packages/postgres/tests-support/postgres-server.js'
import { openPool } from './open-pool.js'
import * as withDrizzle from './with-drizzle.js'
import * as withKnex from './with-knex.js'
import * as withKysely from './with-kysely.js'
import * as withPg from './with-pg.js'
import { failOnWarnings } from '../snippets/fail-on-warnings.js'

failOnWarnings()

interface Library {
  placeOrder(order: string, item: string): Promise<unknown>
  /** What a program passes by mistake, in place of its transaction. */
  readonly database: PostgresTransaction
}

describe.skipIf(!hasPostgres)('an order in one transaction', () => {
  let server: PostgresServer
  let pool: Pool
  let log: PostgresLog
  let ofKnex: knex.Knex
  let libraries: Record<string, Library>

  beforeAll(async () => {
    server = await PostgresServer.start()
    // The log and the application share a single connection.
    pool = openPool({ connectionString: server.address, max: 1 }, () => {})
    log = await openPostgresLog(pool)
    await pool.query(readFileSync(new URL('schema.sql', import.meta.url), 'utf8'))
    const ofDrizzle = drizzle(pool)
    const ofKysely = new Kysely<withKysely.Tables>({
      dialect: new PostgresDialect({ pool }),
      // These plugins change the rows that the log's statements return.
      plugins: [new CamelCasePlugin(), new ParseJSONResultsPlugin()],
    })
    ofKnex = knex({ client: 'pg', connection: server.address })
    libraries = {
      pg: { placeOrder: (...args) => withPg.placeOrder(pool, log, ...args), database: pool },
      Drizzle: {
        placeOrder: (...args) => withDrizzle.placeOrder(ofDrizzle, log, ...args),
        database: (...query) => ofDrizzle.execute(sql(...query)),
      },
      Kysely: {
        placeOrder: (...args) => withKysely.placeOrder(ofKysely, log, ...args),
        database: ofKysely,
      },
      Knex: {
        placeOrder: (...args) => withKnex.placeOrder(ofKnex, log, ...args),
        database: ofKnex,
      },
    }
  })

  afterAll(async () => {
    await log.close()
    await Promise.all([pool.end(), ofKnex.destroy()])
    await server[Symbol.asyncDispose]()
  })

  test('a migration of Knex creates a log', async () => {
    const schema = 'migrated'
    await ofKnex.transaction((transaction) => transaction.raw(schemaSql({ schema })))
    const migrated = await openPostgresLog(pool, { schema, createSchema: false })
    expect((await migrated.append('orders', 'event')).firstSequence).toBe(1)
    await migrated.close()
  })

  describe.each(['pg', 'Drizzle', 'Kysely', 'Knex'])('with %s', (name) => {
    test('changes the row, appends the event and sends the mail once', async () => {
      const { placeOrder } = libraries[name]!
      // Each of these characters would break a statement that had the event in its text.
      const [order, item] = [`order-${name}`, `${name}'s "Faust" \\ ? $1 :name ü`]
      await pool.query('insert into stock values ($1, 5)', [item])

      expect(await placeOrder(order, item)).toMatchObject({ topic: order, firstSequence: 1 })
      await expect(placeOrder(order, item)).rejects.toMatchObject({
        code: 'GOETHE_CONFLICT',
        details: { topic: order, lastSequence: 1 },
      })

      const { rows } = await pool.query('select count from stock where item = $1', [item])
      expect(rows).toEqual([{ count: 4 }])
      expect((await log.read(order).toArray()).map(({ data }) => data)).toEqual([{ item }])
      const mails = await log.read<{ type: string; data: { order: string } }>('mails').toArray()
      expect(mails.filter(({ data }) => data.order === order)).toHaveLength(1)
    })

    test('survives the loss of its connection, as in a restart of the database', async () => {
      const { placeOrder } = libraries[name]!
      const [order, item] = [`later-order-${name}`, `Egmont for ${name}`]
      await pool.query('insert into stock values ($1, 5)', [item])
      const other = new Client(server.address)
      await other.connect()
      onTestFinished(() => other.end())
      await other.query('begin; lock table stock')

      const failed = placeOrder(order, item).catch((error: unknown) => error)
      const endWaiter = `select pg_terminate_backend(pid) from pg_locks
        where relation = 'stock'::regclass and not granted`
      await expect.poll(async () => (await other.query(endWaiter)).rowCount).toBe(1)
      expect(await failed).toBeInstanceOf(Error)
      await other.query('rollback')
      expect(await placeOrder(order, item)).toMatchObject({ firstSequence: 1 })
    })

    test('is refused outside a transaction', async () => {
      const appended = log.within(libraries[name]!.database).append('outside', 'event')
      await expect(appended).rejects.toThrow('The client is not in a transaction')
      expect(await log.topics()).not.toContain('outside')
    })
  })
})
