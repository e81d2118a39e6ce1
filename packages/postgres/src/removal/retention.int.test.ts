import { type ManualClock, manualClock } from '@goethe/core/testing'
import { describe, expect, test } from 'vitest'
import { faultyPool } from '../../tests-support/faulty-pool.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import type { PostgresLog, PostgresLogEventMap } from '../index.js'

const [minuteMs, hourMs, dayMs] = [60_000, 3_600_000, 86_400_000]
const events = (count: number, size = 1) => Array.from({ length: count }, () => 'x'.repeat(size))
const countOf = async (log: PostgresLog, topic = 'a') => (await log.describe(topic)).count
const jump = (clock: ManualClock, ms: number) => clock.set(clock.now() + BigInt(ms) * 1_000_000n)
const next = <Name extends 'trim' | 'retentionHeld'>(log: PostgresLog, name: Name) =>
  new Promise<Parameters<PostgresLogEventMap[Name]>[0]>((resolve) =>
    log.once(name, resolve as never),
  )

describe.skipIf(!hasPostgres)('retention', () => {
  const database = useDatabase()
  /** No timer of this log fires. */
  const openIdle = (clock: ManualClock, schema?: string) =>
    database.open({ clock, retentionIntervalMs: 1000 * dayMs, ...(schema && { schema }) })

  test('closing applies it only after an append, and with an ordinary interval', async () => {
    const idle = await openIdle(manualClock())
    const { schema } = idle
    await idle.setRetention('a', { count: 2 })
    await idle.append('a', events(2500))
    await (await database.open({ schema })).close()
    const tool = await database.open({ schema, retentionIntervalMs: 2 * dayMs })
    await tool.append('a', 'x')
    await tool.close()
    expect(await countOf(idle)).toBe(2501)
    const script = await database.open({ schema })
    await script.append('a', 'x')
    await script.close()
    expect(await countOf(idle)).toBe(2)
  })

  test('closing does not wait long for the lock of the log, and reports that', async () => {
    const log = await database.open()
    const codes: string[] = []
    log.on('error', ({ code }) => codes.push(code))
    await log.setRetention('a', { count: 2 })
    await log.append('a', events(5))
    const { schema } = log
    const client = await database.pool.connect()
    try {
      await client.query(`begin; select "${schema}".lock_log()`)
      const begunMs = performance.now()
      await log.close()
      expect(performance.now() - begunMs).toBeLessThan(10_000)
      expect(codes).not.toEqual([])
    } finally {
      await client.query('rollback')
      client.release()
    }
  })

  test('a step of a trim notices a first condition that comes after its search', async () => {
    const log = await openIdle(manualClock())
    const { schema } = log
    await log.append('a', 'x')
    const request = { topic: 'a', throughId: String(2n ** 62n), producerExpiryMs: dayMs }
    const { rows } = await database.pool.query(`select "${schema}".prepare_trim($1) as it`, [
      request,
    ])
    const match = { tags: ['paid'] }
    await log.schedule('b', 'x', { key: 'k', delayMs: dayMs, unless: { in: 'a', match } })
    await log.append('a', match)
    await database.pool.query(`select "${schema}".apply_trim($1, $2)`, [request, rows[0].it])
    expect([await countOf(log), await log.scheduled('b')]).toEqual([0, []])
  })

  test('keeps the newest events by count, by bytes and by age, over several steps', async () => {
    const clock = manualClock()
    const log = await openIdle(clock)
    for (const topic of ['count', 'bytes', 'age', 'all']) await log.append(topic, events(1200, 10))
    clock.advance(hourMs)
    await log.append('age', 'young')
    await log.setRetention('count', { count: 3 })
    await log.setRetention('bytes', { bytes: 35 })
    await log.setRetention('age', { ageMs: minuteMs })
    await log.enforceRetention()
    const counts = ['count', 'bytes', 'age', 'all'].map((topic) => countOf(log, topic))
    expect(await Promise.all(counts)).toEqual([3, 4, 1, 1200])
  })

  test('does not count redacted bytes', async () => {
    const log = await openIdle(manualClock())
    await log.append('a', ['aa', 'bb', { tags: ['big'], payload: 'x'.repeat(100) }, 'cc'])
    await log.redact('a', { match: { tags: ['big'] }, reason: 'asked', keepTags: [] })
    await log.setRetention('a', { bytes: 4 })
    await log.enforceRetention()
    expect(await log.describe('a')).toMatchObject({ count: 3, bytes: 4 })
    await log.trim('a', { before: 5 })
    await log.append('a', 'new')
    expect(await log.describe('a')).toMatchObject({ count: 1, bytes: 3 })
  })

  test('a holding cursor comes first', async () => {
    const log = await openIdle(manualClock())
    await log.append('a', events(10))
    await log.cursor('a', 'mailer', { hold: true }).seek(5)
    await log.setRetention('a', { count: 1 })
    await log.enforceRetention()
    expect(await countOf(log)).toBe(6)
  })

  test('a run ends when the topic gets another retention', async () => {
    const clock = manualClock()
    const other = await openIdle(clock)
    const pool = faultyPool(database.pool)
    const log = await database.open({ schema: other.schema, clock }, pool as never)
    await log.append('a', events(2500))
    await log.setRetention('a', { count: 1 })
    pool.intercept = async (_, run) => {
      const answer = await run()
      if ((await countOf(other)) < 2500) await other.setRetention('a', { count: 5000 })
      return answer
    }
    await log.enforceRetention()
    expect(await countOf(log)).toBe(1500)
  })

  test('one process makes the run of an interval, and the others leave it out', async () => {
    const clock = manualClock()
    const first = await database.open({ clock })
    await first.append('a', events(10))
    await first.setRetention('a', { count: 4 })
    const trimmed = next(first, 'trim')
    clock.advance(minuteMs)
    expect(await trimmed).toMatchObject({ topic: 'a', count: 6, throughSequence: 6 })
    await first.close()

    const second = await database.open({ schema: first.schema, clock })
    await second.append('a', events(10))
    await second.appendDue()
    expect(await countOf(second)).toBe(14)
    const again = next(second, 'trim')
    clock.advance(minuteMs)
    expect(await again).toMatchObject({ count: 10 })
  })

  test('a late tick of a manual clock does not make a newer event look old', async () => {
    const clock = manualClock()
    const pool = faultyPool(database.pool)
    const log = await database.open({ clock }, pool as never)
    await log.append('counted', events(2))
    await log.setRetention('counted', { count: 1 })
    await log.setRetention('a', { ageMs: hourMs })
    const trimmed = next(log, 'trim')
    let appended: Promise<unknown> | undefined
    pool.intercept = async (text, run) => {
      if (text.includes('.read_retention_clock(')) await (appended ??= log.append('a', events(2)))
      return await run()
    }
    clock.advance(dayMs)
    await trimmed
    await log.enforceRetention()
    expect(await countOf(log)).toBe(2)
  })

  test('a clock that jumps ahead removes no young event, in any process, until it is confirmed', async () => {
    const clock = manualClock()
    let log = await database.open({ clock })
    await log.append('a', events(3))
    await log.setRetention('a', { ageMs: hourMs })
    jump(clock, 365 * dayMs)
    for (const _ of ['the process that saw the jump', 'a new one']) {
      const held = next(log, 'retentionHeld')
      clock.advance(minuteMs)
      expect(await held).toEqual({ clockAheadMs: 365 * dayMs })
      await log.close()
      log = await database.open({ schema: log.schema, clock })
      expect(await countOf(log)).toBe(3)
    }
    await log.enforceRetention()
    expect(await countOf(log)).toBe(0)
  })

  test('events whose ids are ahead of a corrected clock go by their arrival', async () => {
    const clock = manualClock()
    const log = await openIdle(clock)
    jump(clock, 365 * dayMs)
    await log.append('a', 'ahead')
    jump(clock, -365 * dayMs)
    await log.setRetention('a', { ageMs: hourMs })
    const counts = []
    for (const ms of [0, hourMs / 2, hourMs]) {
      clock.advance(ms)
      await log.enforceRetention()
      counts.push(await countOf(log))
    }
    expect(counts).toEqual([1, 1, 0])
  })

  test('short-lived processes enforce it with appendDue', async () => {
    const clock = manualClock()
    const first = await database.open({ clock })
    await first.append('a', 'old')
    await first.setRetention('a', { ageMs: hourMs })
    await first.close()
    clock.advance(2 * hourMs)
    const second = await database.open({ schema: first.schema, clock })
    await second.appendDue()
    expect(await countOf(second)).toBe(0)
  })

  test('a trim forgets the producers that have been silent for seven days', async () => {
    const clock = manualClock()
    const log = await openIdle(clock)
    const append = (id: string) => log.append('a', 'x', { producer: { id, sequence: 1 } })
    await append('silent')
    clock.advance(2)
    await append('recent')
    clock.advance(7 * dayMs - 1)
    await log.trim('a', { before: 2 })
    const repeated = [await append('silent'), await append('recent')].map((one) => one.repeated)
    expect(repeated).toEqual([false, true])
  })
})
