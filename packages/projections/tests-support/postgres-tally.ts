import { Pool } from 'pg'
import { type PostgresClient, type PostgresPool, postgresStore } from '../src/index.js'
import { type Tally, type TallyProjection, Program, entryOf } from './tally.js'
import type { PostgresServer } from '../../postgres/tests-support/postgres-server.js'

/** A tally in PostgreSQL. Each program has its own connections. */
export function postgresTally(postgres: PostgresServer): Tally {
  const queries = new Pool({ connectionString: postgres.address })
  const pools = [queries]
  return {
    projection(version: number, program = new Program()): TallyProjection {
      const pool = new Pool({ connectionString: postgres.address })
      pools.push(pool)
      return {
        version,
        store: postgresStore(accessedBy(program, pool), 'tally'),
        create: (client: PostgresClient) =>
          client.query(`CREATE TABLE tally_${version} (at SERIAL PRIMARY KEY, entry TEXT)`),
        async apply(events, client: PostgresClient) {
          const insert = `INSERT INTO tally_${version} (entry) VALUES ($1)`
          for (const event of events) await client.query(insert, [entryOf(event)])
        },
        publish: (client: PostgresClient) =>
          client.query(
            `DROP VIEW IF EXISTS tally; CREATE VIEW tally AS SELECT * FROM tally_${version}`,
          ),
      }
    },
    async read() {
      const { rows: found } = await queries.query("SELECT to_regclass('tally') AS view")
      if (found[0].view === null) return []
      const { rows } = await queries.query('SELECT entry FROM tally ORDER BY at')
      return rows.map(({ entry }: { entry: string }) => entry)
    },
    async [Symbol.asyncDispose]() {
      await queries.query(
        `DROP VIEW IF EXISTS tally;
         DO $$ DECLARE name TEXT; BEGIN
           FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = 'public' LOOP
             EXECUTE 'DROP TABLE ' || name;
           END LOOP;
         END $$`,
      )
      await Promise.all(pools.map((pool) => pool.end()))
    },
  }
}

function accessedBy(program: Program, pool: Pool): PostgresPool<PostgresClient> {
  return {
    async connect() {
      program.step()
      const client = await pool.connect()
      return {
        query: (text, values) => program.access(() => client.query(text, values)),
        // The system closes the connections of a dead program.
        release: (error) => client.release(program.isDead || error),
        on: (event, listener) => client.on(event, listener),
        off: (event, listener) => client.off(event, listener),
      }
    },
  }
}
