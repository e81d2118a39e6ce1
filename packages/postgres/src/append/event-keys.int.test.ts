import type { NewEvent, Receipt } from '@goethe/core/internal/api'
import { manualClock } from '@goethe/core/testing'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { problemsOf } from '../../tests-support/exports.js'
import { faultyPool, lostConnection } from '../../tests-support/faulty-pool.js'
import { afterCommit, begin, commit, leave } from '../../tests-support/pending.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { hasReleasedEngine, released } from '../../tests-support/released-engine.js'
import { releasedSchemaSql } from '../../tests-support/released-schema.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { may, textsOf } from '../../tests-support/times.js'
import { schemaSql } from '../index.js'

const scan = (day: number): NewEvent => ({ payload: `${day}`, key: `k${day}`, time: may(day) })
const scans = (...days: number[]): NewEvent[] => days.map(scan)
const brief = ({ count, lastSequence, repeated }: Receipt) => [count, lastSequence, repeated]

describe.skipIf(!hasPostgres)('the keys of events', () => {
  const database = useDatabase()
  const rowsOf = async (text: string): Promise<unknown[]> => (await database.pool.query(text)).rows

  test('a batch stores the same rows and gives the same receipts as the loop', async () => {
    const calls: [string, NewEvent[]][] = [
      ['scans', scans(1)],
      ['scans', scans(10, 1, 2, 10)],
      ['live', [{ payload: 'no key' }, { payload: 'late', time: may(1) }]],
      ['scans', scans(2, 10)],
      ['live', [{ payload: 'no time', key: 'k1' }]],
      ['scans', [...scans(2, 11), { payload: 'now', key: 'now' }]],
    ]
    const results = []
    for (const isBatch of [false, true]) {
      const log = await database.open({
        clock: manualClock(new Date('2027-01-01')),
        holdScheduled: true,
      })
      await log.append('scans', scans(1))
      // Only the loop calls this function.
      if (isBatch) await rowsOf(`alter function ${log.schema}.refusal rename to unused`)
      const receipts = []
      for (const call of calls) {
        receipts.push(log.append(...call))
        if (!isBatch) await receipts.at(-1)
      }
      const result: unknown[] = [await Promise.all(receipts)]
      for (const table of ['stored_events', 'tags', 'time_totals'])
        result.push(await rowsOf(`select t::text from ${log.schema}.${table} t order by 1`))
      results.push(result)
      expect(await textsOf(log)).toEqual(['1', '2', '10', '11'])
      expect(await problemsOf(log)).toEqual([])
    }
    expect(results[1]).toEqual(results[0])
  })

  test('a batch refuses only the append whose key has other content, and frees its keys', async () => {
    const log = await database.open()
    const calls = [scans(1), [scan(2), { ...scan(1), payload: 'other' }], scans(1, 2), scans(2)]
    const outcomes = calls.map((events) =>
      log.append('scans', events).then(brief, ({ details }) => details.idempotencyKey),
    )
    expect(await Promise.all(outcomes)).toEqual([[1, 1, false], 'k1', [1, 2, false], [0, 2, true]])
  })

  test('a call whose response was lost gets its first receipt', async () => {
    const pool = faultyPool(database.pool)
    const log = await database.open({}, pool)
    await log.append('scans', scans(1))
    let losses = 1
    pool.intercept = async (text, run) => {
      const result = await run()
      if (text.includes('.append(') && losses-- > 0) throw lostConnection()
      return result
    }
    expect(brief(await log.append('scans', scans(1, 2, 3)))).toEqual([2, 3, false])
    expect(losses).toBe(-1)
  })

  test('a call that has waited for the lock skips what came meanwhile', async () => {
    const log = await database.open()
    const other = await begin(database.pool)
    await log.within(other).append('scans', scans(1, 2))
    // The second of these statements stores the events, and keeps the lock.
    await other.query('set constraints all immediate; set constraints all immediate')
    const appended = log.append('scans', scans(2, 3))
    const waiting = "select from pg_locks where locktype = 'advisory' and not granted"
    await expect.poll(() => rowsOf(waiting)).toHaveLength(1)
    await commit(other)
    expect(brief(await appended)).toEqual([1, 3, false])
  })

  describe.each([undefined, afterCommit])('in transactions with the options %j', (options) => {
    test('a skipped event does not fail the COMMIT', async () => {
      const log = await database.open()
      await leave(database, log.schema, (events) =>
        events.append('scans', '1', { idempotencyKey: 'k1' }),
      )
      const staged = []
      const clients = []
      for (const calls of [[scans(1, 2)], [scans(2, 3), scans(3, 4), scans(1)], [scans(4)]]) {
        const client = await begin(database.pool)
        clients.push(client)
        for (const events of calls)
          staged.push(await log.within(client, options).append('scans', events))
      }
      for (const client of clients) await commit(client)
      expect(await Promise.all(staged.map(({ receipt }) => receipt().then(brief)))).toEqual([
        [1, 2, false],
        [1, 3, false],
        [1, 4, false],
        [0, 4, true],
        [0, 4, true],
      ])
      expect(await textsOf(log)).toEqual(['2', '3', '4'])
    })

    test('other content, a time ahead and a used idempotency key fail it', async () => {
      const log = await database.open()
      await log.append('scans', scans(1))
      const refused: [NewEvent[], object | undefined, object][] = [
        [[scan(2), { ...scan(1), payload: 'x' }], undefined, { details: { idempotencyKey: 'k1' } }],
        [[{ time: may(1) }, { time: '2200-01-01' }], undefined, { code: 'GOETHE_TIME_IN_FUTURE' }],
        [[{ payload: '1' }], { idempotencyKey: 'k1' }, { details: { repeated: true } }],
      ]
      for (const [events, ofCall, error] of refused) {
        const client = await begin(database.pool)
        await log.within(client, options).append('scans', events, ofCall)
        await expect(commit(client)).rejects.toMatchObject(error)
      }
      expect(await textsOf(log)).toEqual(['1'])
    })
  })

  test('the last schema refuses them, and its own keys count after the upgrade', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined)
    onTestFinished(() => warn.mockRestore())
    const schema = database.newSchema()
    await rowsOf(releasedSchemaSql(schema))
    const log = await database.open({ schema, createSchema: false })
    await log.append('scans', { payload: '1', time: may(1) }, { idempotencyKey: 'k1' })
    const client = await begin(database.pool)
    for (const target of [log, log.within(client)])
      for (const events of [scans(1), [{ time: may(2) }, { time: may(3) }]])
        await expect(target.append('scans', events)).rejects.toThrow('needs version 8')
    await rowsOf(schemaSql({ schema }))
    expect(brief(await log.append('scans', scans(1, 2)))).toEqual([1, 2, false])
    // The last schema has also indexed the digest.
    expect(await rowsOf(`table ${schema}.tags`)).toHaveLength(3)
    expect(await problemsOf(log)).toEqual([])
    await log.trim('scans', { before: 'end' })
    expect(await rowsOf(`table ${schema}.tags`)).toEqual([])
  })

  test.skipIf(!hasReleasedEngine)('the last release reads them, and knows their keys', async () => {
    const log = await database.open()
    await log.append('scans', scans(4, 2, 3))
    await using old = await released.openPostgresLog(database.pool, { schema: log.schema })
    expect(brief(await old.append('scans', '2', { idempotencyKey: 'k2' }))).toEqual([1, 2, true])
    expect(await textsOf(old)).toEqual(['2', '3', '4'])
    expect(await problemsOf(old)).toEqual([])
  })
})
