import type { Pool } from 'pg'
import { describe, expect, test } from 'vitest'
import { dumpOf, newDatabase } from '../tests-support/administration.js'
import { hasPostgres } from '../tests-support/postgres-server.js'
import { firstSchemaSql } from '../tests-support/released-schema.js'
import { promote, startStandby } from '../tests-support/standby.js'
import { useBareDatabase } from '../tests-support/test-database.js'
import { openPostgresLog } from './index.js'
import { ServerAccess } from './server-access.js'

describe.skipIf(!hasPostgres)('the secret for tickets', () => {
  const database = useBareDatabase()

  async function secretOf(source: Pool | string, schema: string): Promise<string> {
    await using log = await openPostgresLog(source, { schema })
    return await new ServerAccess(log).secret()
  }

  test('differs in a copy by a template, in a dump and in a branch at Neon', async () => {
    const address = await newDatabase(database)
    const original = await secretOf(address, 'goethe')
    const copy = await newDatabase(database, address.split('/').at(-1))
    expect(await secretOf(copy, 'goethe')).not.toBe(original)
    expect(await secretOf(`${address}?options=-c neon.timeline_id=1`, 'goethe')).not.toBe(original)
    expect(await secretOf(address, 'goethe')).toBe(original)

    const schema = database.newSchema()
    const dumped = await secretOf(database.pool, schema)
    expect(await secretOf(await (await dumpOf(database, schema)).copy(), schema)).not.toBe(dumped)
  })

  test('stays the same after a failover', async () => {
    const schema = database.newSchema()
    const original = await secretOf(database.pool, schema)
    await using standby = await startStandby(database.server)
    await promote(standby)
    expect(await secretOf(standby.address, schema)).toBe(original)
  })

  test('stays the one of version 1 of the schema through an upgrade, but not in copies from before or after it', async () => {
    const schema = database.newSchema()
    await database.pool.query(firstSchemaSql(schema))
    const { rows } = await database.pool.query(`select ${schema}.secret_of_servers('{}') as secret`)
    const before = await dumpOf(database, schema)
    expect(await secretOf(database.pool, schema)).toBe(rows[0].secret)
    for (const dump of [before, await dumpOf(database, schema)])
      expect(await secretOf(await dump.copy(), schema)).not.toBe(rows[0].secret)
  })

  test('is a new one for all servers after its table was emptied', async () => {
    const schema = database.newSchema()
    const original = await secretOf(database.pool, schema)
    await database.pool.query(`truncate ${schema}.server_secret`)
    const secrets = await Promise.all([1, 2, 3].map(() => secretOf(database.pool, schema)))
    expect(new Set(secrets).size).toBe(1)
    expect(secrets[0]).toMatch(/^[\da-f]{64}$/)
    expect(secrets[0]).not.toBe(original)
  })
})
