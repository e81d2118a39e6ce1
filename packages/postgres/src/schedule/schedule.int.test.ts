import { manualClock } from '@goethe/core/testing'
import { describe, expect, test, vi } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import type { PostgresLog } from '../postgres-log.js'

const later = new Date('2400-01-01')

async function textsOf(log: PostgresLog): Promise<string[]> {
  return (await log.read('*').toArray()).map((event) => event.text())
}

async function firstText(log: PostgresLog): Promise<string | undefined> {
  for await (const event of log.read('*', { follow: true })) return event.text()
  return undefined
}

function keys(count: number): string[] {
  return Array.from({ length: count }, (_, index) => String(index))
}

describe.skipIf(!hasPostgres)('scheduled events in PostgreSQL', () => {
  const database = useDatabase()

  test('racing processes append each due event once, in order, and in few steps', async () => {
    const holder = await database.open({ holdScheduled: true })
    const { schema } = holder
    const all = keys(2500)
    const schedule = all.map((key, index) => {
      return { topic: `t${Math.floor(index / 7) % 3}`, key, event: key, delayMs: 0 }
    })
    await holder.append('t0', [], { schedule })
    await holder.appendDue()
    expect(await textsOf(holder)).toEqual([])
    const others = await Promise.all([1, 2, 3].map(() => database.open({ schema })))
    await Promise.all(others.map((log) => log.appendDue()))
    expect(await textsOf(holder)).toEqual(all)
    const commits = `select count(distinct xmin::text)::int from ${schema}.stored_events`
    expect((await database.pool.query(commits)).rows).toEqual([{ count: 3 }])
  })

  test('racing processes append an occurrence once, in its place among other events', async () => {
    const clock = manualClock()
    const holder = await database.open({ clock, holdScheduled: true })
    await holder.schedule('a', 'last', { key: 'last', delayMs: 3000 })
    await holder.schedule('a', 'recurring', { key: 'recurring', everyMs: 2000 })
    await holder.schedule('a', 'first', { key: 'first', delayMs: 1000 })
    clock.advance(3000)
    const { schema } = holder
    const others = await Promise.all([1, 2, 3].map(() => database.open({ schema, clock })))
    await Promise.all(others.map((log) => log.appendDue()))
    expect(await textsOf(holder)).toEqual(['first', 'recurring', 'last'])
  })

  test('conditions beyond those of one step see the events before them', async () => {
    const clock = manualClock()
    const log = await database.open({ clock })
    const schedule = keys(250).map((key, index) => {
      const tags = [String(index % 120)]
      return { key, event: { payload: key, tags }, delayMs: 1, unless: { match: { tags } } }
    })
    await log.append('a', [], { schedule })
    clock.advance(1)
    await log.appendDue()
    expect([await textsOf(log), await log.scheduled('*')]).toEqual([keys(120), []])
  })

  test("an idle process appends another one's event", async () => {
    const holder = await database.open({ holdScheduled: true })
    await holder.schedule('a', 'job', { key: 'k', delayMs: 0 })
    await database.open({ schema: holder.schema })
    expect(await firstText(holder)).toBe('job')
  })

  test('the answer to a schedule and a poll each make a process append, without a look', async () => {
    // No timer runs, so no process looks by itself.
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    try {
      const holder = await database.open({ holdScheduled: true })
      const log = await database.open({ schema: holder.schema })
      await log.schedule('own', 'own', { key: 'k', delayMs: 0 })
      while ((await holder.scheduled('own')).length > 0);
      await holder.schedule('other', 'other', { key: 'k', delayMs: 0 })
      const following = log.read('other', { follow: true })[Symbol.asyncIterator]()
      const next = following.next()
      while ((await holder.scheduled('other')).length > 0) {
        // Each write of a process starts its next poll.
        await log.append('noise', 'noise')
      }
      expect((await next).value?.text()).toBe('other')
    } finally {
      vi.useRealTimers()
    }
  })

  test('a scheduled event does not keep the process alive', async () => {
    // The timers of idle connections belong to the pool.
    const pool = database.newPool({ idleTimeoutMillis: 0 })
    const schema = await database.unusedSchema()
    const [started, cleared] = [
      vi.spyOn(globalThis, 'setTimeout'),
      vi.spyOn(globalThis, 'clearTimeout'),
    ]
    try {
      const log = await database.open({ schema }, pool)
      await log.schedule('a', 'later', { key: 'k', at: later })
      await log.appendDue()
      const ended = new Set(cleared.mock.calls.map(([timer]) => timer))
      const left = started.mock.results.filter(({ value }) => !ended.has(value))
      expect(new Set(left.map(({ value }) => value.hasRef()))).toEqual(new Set([false]))
    } finally {
      started.mockRestore()
      cleared.mockRestore()
    }
  })

  test('a function holds due events while it returns true', async () => {
    let isHeld = true
    const log = await database.open({ holdScheduled: () => isHeld })
    await log.schedule('a', 'job', { key: 'k', delayMs: 0 })
    await log.appendDue()
    expect(await textsOf(log)).toEqual([])
    isHeld = false
    await log.appendDue()
    expect(await textsOf(log)).toEqual(['job'])
  })

  test('a process with a wrong clock goes by the clock of the database', async () => {
    const log = await database.open()
    const nextYear = new Date().getUTCFullYear() + 1
    vi.useFakeTimers({ toFake: ['Date'], now: new Date(`${nextYear + 10}-06-01`) })
    try {
      await log.schedule('a', 'yearly', { key: 'yearly', cron: '0 0 1 1 *' })
      await log.schedule('a', 'once', { key: 'once', at: new Date(`${nextYear + 5}-01-01`) })
      await log.appendDue()
    } finally {
      vi.useRealTimers()
    }
    const years = (await log.scheduled('a')).map(({ at }) => at.getUTCFullYear())
    expect([years, await textsOf(log)]).toEqual([[nextYear, nextYear + 5], []])
  })

  test('a stalled transaction that has locked a scheduled event delays no other', async () => {
    const clock = manualClock()
    const log = await database.open({ clock })
    for (const key of ['locked', 'free']) await log.schedule('a', key, { key, delayMs: 1000 })
    const client = await database.pool.connect()
    try {
      await client.query(`begin; delete from ${log.schema}.waiting where key = 'locked'`)
      clock.advance(1000)
      await log.appendDue()
      expect(await textsOf(log)).toEqual(['free'])
    } finally {
      await client.query('rollback')
      client.release()
    }
    await log.appendDue()
    expect(await textsOf(log)).toEqual(['free', 'locked'])
  })

  test('a process passes over a time zone that it does not know, and says so once', async () => {
    const clock = manualClock()
    const log = await database.open({ clock })
    const errors: string[] = []
    log.on('error', ({ code }) => errors.push(code))
    await log.schedule('a', 'stuck', { key: 'stuck', cron: '* * * * *' })
    await log.schedule('a', 'next', { key: 'next', delayMs: 120_000 })
    await database.pool.query(
      `update ${log.schema}.waiting set recurrence = replace(recurrence, 'UTC', 'Europe/Weimar')`,
    )
    clock.advance(120_000)
    await log.appendDue()
    await log.appendDue()
    expect([await textsOf(log), errors]).toEqual([['next'], ['GOETHE_FORMAT']])
    expect((await log.scheduled('a')).map(({ key }) => key)).toEqual(['stuck'])
  })

  test('a call reads few rows, however many events wait', async () => {
    const pool = database.newPool({ max: 1 })
    const log = await database.open({ holdScheduled: true }, pool)
    const { schema } = log
    // The statistics of an empty table make all indexes look alike.
    await pool.query(`vacuum analyze ${schema}.waiting`)
    const schedule = keys(5000).map((key) => ({ key, event: key, at: later }))
    await log.append('many', [], { schedule })
    await log.schedule('rare', 'late', { key: 'late', at: new Date('2401-01-01') })
    await log.schedule('rare', 'due', { key: 'due', delayMs: 0 })
    const page = { afterMs: -1, afterNumber: 0, limit: 10, bytesMax: 1000 }
    const changes = { removed: [['many', '7']], added: [] }
    const calls = [
      ['list_waiting($1)', { ...page, topic: 'rare' }],
      ['list_waiting($1)', { ...page, topic: 'many' }],
      ['list_waiting($1)', { ...page, topic: 'many', key: '4000' }],
      ['list_waiting($1)', { ...page, prefix: 'ra' }],
      ['list_waiting($1)', { ...page, prefix: '' }],
      ['news($1)', {}],
      ['append_due($1)', { limit: 1000, bytesMax: 1000, plans: {} }],
      ['remove_waiting($1)', { search: { topics: ['rare'] }, limit: 1000 }],
      ["write_waiting($1, '')", { parts: [{ changes, shift: 0 }] }],
    ] as const
    const client = await pool.connect()
    const rowsRead = async (): Promise<number> => {
      const { rows } = await client.query(
        `select sum(pg_stat_get_xact_tuples_returned(oid))::int as count from pg_class
          where relnamespace = '${schema}'::regnamespace and relname like 'waiting%'`,
      )
      return rows[0].count
    }
    try {
      await client.query('begin')
      for (const [call, request] of calls) {
        const before = await rowsRead()
        await client.query(`select ${schema}.${call}`, [request])
        expect((await rowsRead()) - before, `${call} ${JSON.stringify(request)}`).toSatisfy(
          (count: number) => count > 0 && count < 20,
        )
      }
    } finally {
      await client.query('rollback')
      client.release()
    }
  })
})
