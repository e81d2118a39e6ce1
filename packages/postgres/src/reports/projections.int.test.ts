import type { EventLogApi } from '@goethe/core'
import { projectionsMax } from '@goethe/core/internal/basics'
import { describe, expect, test, vi } from 'vitest'
import { Projection, postgresStore } from '../../../projections/src/index.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'

const ok = { version: 1, state: 'ok', lastId: 0n } as const

describe.skipIf(!hasPostgres)('projections in PostgreSQL', () => {
  const database = useDatabase()

  test('a Projection keeps a read model in the same database, and other processes list it', async () => {
    const log = await database.open()
    const other = await database.open({ schema: log.schema })
    const totals = new Projection(log as unknown as EventLogApi, 'sales', {
      store: postgresStore(database.pool, 'totals'),
      create: (client) => client.query('create table totals as select 0 as cents'),
      async apply(events, client) {
        for (const { data } of events)
          await client.query('update totals set cents = cents + $1', [data])
      },
    })
    await other.append('sales', [{ data: 100 }, { data: 20 }])
    const running = totals.run()
    const { lastId } = await other.append('sales', { data: 3 })
    await totals.catchUp({ upTo: { lastId } })
    expect((await database.pool.query('select cents from totals')).rows).toEqual([{ cents: 123 }])
    await vi.waitFor(
      async () => expect(await other.projections()).toMatchObject([{ isRunning: true }]),
      10_000,
    )
    await totals.close()
    await running
    expect(await other.projections()).toMatchObject([
      { name: 'totals', topics: 'sales', state: 'ok', lastId, lag: 0, isRunning: false },
    ])
  })

  test('a report and a stop wait for the disk, but a heartbeat does not', async () => {
    const log = await database.open()
    const { schema } = log
    await database.pool.query(`
      create table ${schema}.seen (number serial, setting text);
      create function ${schema}.see() returns trigger language plpgsql as $$ begin
        insert into ${schema}.seen (setting) values (current_setting('synchronous_commit')); return null; end $$;
      create constraint trigger see after insert or update or delete on ${schema}.projection_instances
        initially deferred for each row execute function ${schema}.see()`)
    const report = (isRunning: boolean, isHeartbeat: boolean) =>
      log.reportProjection('a', 'totals', { ...ok, instance: { id: 'x', isRunning, isHeartbeat } })
    await report(true, false)
    await report(true, true)
    await report(false, true)
    const { rows } = await database.pool.query(`select setting from ${schema}.seen order by number`)
    expect(rows).toEqual([{ setting: 'on' }, { setting: 'off' }, { setting: 'on' }])
  })

  test('a report keeps texts that PostgreSQL refuses', async () => {
    const log = await database.open()
    const text = 'a\0\ud800'
    const instance = { id: text, isRunning: true }
    await log.reportProjection('a', text, {
      ...ok,
      instance,
      error: { message: text, attempts: 1 },
    })
    expect(await log.projections()).toMatchObject([
      { name: text, isRunning: true, lastError: { message: text } },
    ])
  })

  test('a full list refuses a new projection, and takes the reports of the others', async () => {
    const log = await database.open()
    await log.reportProjection('a', 'listed', ok)
    await database.pool.query(
      `insert into ${log.schema}.projections
        select n, names, search, version, last_id, state, updated_at, has_heartbeats
        from ${log.schema}.projections, generate_series(2, ${projectionsMax}) n`,
    )
    await expect(log.reportProjection('a', 'new', ok)).rejects.toMatchObject({
      code: 'GOETHE_LIMIT',
    })
    await log.reportProjection('a', 'listed', { ...ok, state: 'failed' })
    const failed = (await log.projections()).filter(({ state }) => state === 'failed')
    expect(failed).toHaveLength(1)
  })
})
