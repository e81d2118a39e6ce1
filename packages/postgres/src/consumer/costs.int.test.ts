import { describe, expect, test } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'

describe.skipIf(!hasPostgres)("the cost of a consumer's call", () => {
  const database = useDatabase(['autovacuum=off'])

  /** The rows and index entries that one more job reads, while so many events wait in its lane and for retries. */
  async function rowsOfJob(count: number, isAnalyzed: boolean): Promise<number> {
    const log = await database.open()
    const { schema } = log
    await log.append('jobs', Array<object>(count).fill({ tags: ['lane:long'] }))
    await log.append('jobs', Array<string>(count).fill('fails'))
    const consumer = log.consumer('jobs', 'worker', { orderBy: 'lane' })
    let nacks = 0
    for await (const { event, nack } of consumer) {
      if (event.tags.length > 0) continue
      void nack({ delayMs: 3_600_000 })
      if (++nacks === count) break
    }
    await database.pool.query(isAnalyzed ? 'vacuum analyze' : 'vacuum')

    const client = await database.newPool({ max: 1 }).connect()
    const name = { topics: 'jobs', consumer: 'worker', instance: 'counted', orderBy: 'lane' }
    const limits = { silenceMs: 1e6, timeoutMs: 1e6, bytesMax: 1e6, stepsMax: 1000 }
    const call = async (operation: string, request: object): Promise<any> => {
      const values = [{ ...name, ...limits, ...request }]
      return (await client.query(`select ${schema}.${operation}($1) as answer`, values)).rows[0]
        .answer
    }
    const rowsSoFar = async (): Promise<number> => {
      const sum = `select sum(pg_stat_get_xact_tuples_returned(oid))::int from pg_class where relnamespace = $1::regnamespace`
      return (await client.query(sum, [schema])).rows[0].sum
    }
    try {
      const { team } = await call('join_consumer', {})
      const take = { team, wanted: 1, ahead: 0 }
      const { lines } = await call('consume', { ...take, call: 1, lease: 'first', settlements: [] })
      const settlements = [{ id: lines.split('\t')[0], lease: 'first', action: 'ack' }]
      await client.query('begin')
      const before = await rowsSoFar()
      const next = await call('consume', { ...take, call: 2, lease: 'second', settlements })
      expect(next.lines.split('\t')[1]).toBe('2')
      expect(await call('consumer_rest', {})).toMatchObject({ isIdle: false })
      return (await rowsSoFar()) - before
    } finally {
      client.release(true)
    }
  }

  test.each([false, true])(
    'does not grow with a lane or with delayed retries (statistics: %s)',
    async (isAnalyzed) => {
      expect(await rowsOfJob(1500, isAnalyzed)).toBeLessThan(60)
    },
  )
})
