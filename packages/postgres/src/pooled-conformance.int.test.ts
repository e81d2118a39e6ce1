import { Pool, types } from 'pg'
import { afterAll, beforeAll, describe, it } from 'vitest'
import { shortSampleOf } from '../../core/tests-support/samples.js'
import { postgresConformance } from '../tests-support/conformance.js'
import { Pgbouncer, hasPgbouncer } from '../tests-support/pgbouncer.js'
import { useBareDatabase } from '../tests-support/test-database.js'

// The pool and the role belong to the application, so each of their settings here is an awkward one.
describe.skipIf(!hasPgbouncer)('PostgreSQL', () => {
  const database = useBareDatabase()
  let pooler: Pgbouncer
  let pool: Pool
  beforeAll(async () => {
    await database.pool.query(`
      create role shop login;
      grant create on database postgres to shop;
      alter role shop set default_transaction_isolation = 'serializable';
      alter role shop set synchronous_commit = off;
      alter role shop set search_path = '';
      alter role shop set bytea_output = 'escape';
      alter role shop set timezone = 'Asia/Kathmandu'`)
    pooler = await Pgbouncer.start(database.server, 'shop')
    const getTypeParser = (type: number) => (type === Number(types.builtins.TEXT) ? String : Number)
    pool = new Pool({ connectionString: pooler.address, types: { getTypeParser } as never })
  })
  afterAll(async () => {
    await pool.end()
    await pooler[Symbol.asyncDispose]()
  })
  postgresConformance('through pgbouncer', () => pool, shortSampleOf('pgbouncer', { describe, it }))
})
