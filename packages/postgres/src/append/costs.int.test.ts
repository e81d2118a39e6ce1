import { producerResultsMax } from '@goethe/core/internal/basics'
import { describe, expect, test } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { checkOne } from './append-check.js'
import { writeRequestOf } from './write-request.js'

describe.skipIf(!hasPostgres)("the cost of a producer's append", () => {
  const database = useDatabase(['autovacuum=off'])
  const by = (id: string, sequence: number) => ({ producer: { id, sequence, forgetEarlier: true } })
  const times = (length: number, call: (index: number) => Promise<unknown>) =>
    Promise.all(Array.from({ length }, (_, index) => call(index)))

  /** The rows and index entries that one more append to 'orders' reads. */
  async function rowsOfAppend(schema: string, id: string, sequence: number): Promise<number> {
    const { request, payloads } = writeRequestOf([checkOne('orders', 'a', by(id, sequence), 1000)])
    const client = await database.newPool({ max: 1 }).connect()
    try {
      await client.query('begin')
      const write = `select ${schema}.write('counted', $1, $2) as outcomes`
      const { rows } = await client.query(write, [request, payloads])
      expect(rows[0].outcomes[0]).toHaveProperty('stored')
      const sum = `select sum(pg_stat_get_xact_tuples_returned(oid))::int from pg_class where relnamespace = $1::regnamespace`
      return (await client.query(sum, [schema])).rows[0].sum
    } finally {
      client.release(true)
    }
  }

  test('does not grow with the other producers of its topic', async () => {
    const log = await database.open()
    await times(1000, (index) => log.append(`order-${index}`, 'a', by(crypto.randomUUID(), 1)))
    await database.pool.query(`analyze ${log.schema}.producers`)
    await times(200, (index) => log.append('orders', 'a', by(`client-${index}`, 1)))
    expect(await rowsOfAppend(log.schema, 'client-0', 2)).toBeLessThan(20)
  })

  test('does not grow with its earlier appends during an old snapshot', async () => {
    const log = await database.open()
    const backup = await database.newPool({ max: 1 }).connect()
    try {
      await backup.query('begin isolation level repeatable read; select 1')
      await times(500, (index) => log.append('orders', 'a', by('client', index + 1)))
      expect(await rowsOfAppend(log.schema, 'client', 501)).toBeLessThan(producerResultsMax + 20)
    } finally {
      backup.release(true)
    }
  })
})
