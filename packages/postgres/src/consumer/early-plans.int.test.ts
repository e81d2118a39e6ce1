import { describe, expect, test } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'

describe.skipIf(!hasPostgres)(
  'a connection that has planned its statements on empty tables',
  () => {
    const database = useDatabase(['autovacuum=off'])

    test('leases and acknowledges a job without passing over the delayed retries', async () => {
      const { schema } = await database.open()
      const client = await database.newPool({ max: 1 }).connect()
      const name = { topics: 'jobs', consumer: 'worker', instance: 'counted' }
      const limits = { silenceMs: 1e6, timeoutMs: 1e6, bytesMax: 1e6, stepsMax: 1000 }
      const ask = async (text: string, value: unknown) =>
        (await client.query(text, [value])).rows[0].answer
      const call = (operation: string, request: object) =>
        ask(`select ${schema}.${operation}($1) as answer`, { ...name, ...limits, ...request })
      const log = await database.open({ schema })
      let calls = 0
      const consume = async (
        team: number,
        wanted: number,
        settlements: object[],
      ): Promise<string[]> => {
        const request = { team, wanted, ahead: 0, call: ++calls, lease: 'lease', settlements }
        const { lines } = await call('consume', request)
        return lines?.split('\n').map((line: string) => line.split('\t')[0]) ?? []
      }
      const settle = (ids: string[], action: string) =>
        ids.map((id) => ({ id, lease: 'lease', action, attempts: 1, delay_ms: 3_600_000 }))
      const rowsRead = `select sum(pg_stat_get_xact_tuples_returned(oid))::int as answer
      from pg_class where relnamespace = $1::regnamespace`
      try {
        const { team } = await call('join_consumer', {})
        await log.append('jobs', Array<string>(1003).fill('job'))
        await consume(team, 0, settle(await consume(team, 1, []), 'ack'))
        await consume(team, 0, settle(await consume(team, 1000, []), 'return'))
        // One job passes over the dead entries of the indexes, which PostgreSQL then skips.
        await consume(team, 0, settle(await consume(team, 1, []), 'ack'))
        await client.query('begin')
        const before = await ask(rowsRead, schema)
        const last = await consume(team, 1, [])
        await consume(team, 0, settle(last, 'ack'))
        expect(last).toHaveLength(1)
        expect((await ask(rowsRead, schema)) - before).toBeLessThan(200)
      } finally {
        client.release(true)
      }
    })
  },
)
