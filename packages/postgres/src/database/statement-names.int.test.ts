import { describe, expect, test } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'

describe.skipIf(!hasPostgres)('the names of statements', () => {
  const database = useDatabase(['shared_preload_libraries=pg_stat_statements'])

  test('take no entries of their own in pg_stat_statements', async () => {
    const log = await database.open()
    await database.pool.query('create extension pg_stat_statements')
    for (const data of ['1', '2', '3']) await log.append('a', data)
    const appends = "select calls::int from pg_stat_statements where query like 'call %.append(%'"
    expect((await database.pool.query(appends)).rows).toEqual([{ calls: 3 }])
  })
})
