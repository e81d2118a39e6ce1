import { Client } from 'pg'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { postgresStore } from '../../../projections/src/index.js'
import { countedClients, newPool } from '../../tests-support/connections.js'
import { patient } from '../../tests-support/deadlines.js'
import { Pgbouncer, hasPgbouncer } from '../../tests-support/pgbouncer.js'
import { untilInTime } from '../../tests-support/short-deadlines.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { probeMsMax } from '../limits.js'

// pgbouncer keeps a client in its queue even after that client has closed its socket.
describe.skipIf(!hasPgbouncer)('behind a pgbouncer that lets its clients wait', () => {
  const database = useDatabase()
  const max = 3

  async function connected(address: string): Promise<Client> {
    const client = new Client(address).on('error', () => undefined)
    await client.connect()
    return client
  }

  /** Until `resume`, time passes only in `pass` and the log cannot close. So the checks before that are soft. */
  async function openStalled(how: 'paused' | 'saturated', deadlineMs: number) {
    const pgbouncer = await Pgbouncer.start(database.server, 'postgres')
    const admin = await connected(pgbouncer.address.replace(/postgres$/, 'pgbouncer'))
    const clients = countedClients()
    const pool = newPool(pgbouncer.address, { max, idleTimeoutMillis: 0, Client: clients.Client })
    onTestFinished(async () => {
      await pgbouncer[Symbol.asyncDispose]()
      if (!pool.ending) await pool.end()
      vi.setTimerTickMode('manual').useRealTimers()
    })
    const { schema } = await database.open({ holdScheduled: true })
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'Date'] })
    const log = await database.open({ schema, holdScheduled: true, deadlineMs }, pool)
    log.on('error', () => undefined)
    const others = await Promise.all([1, 2].map(() => connected(pgbouncer.address)))
    const onOthers = (text: string) => Promise.all(others.map((other) => other.query(text)))
    await (how === 'paused' ? admin.query('pause postgres') : onOthers('begin'))
    const resume = async (): Promise<void> => {
      await (how === 'paused' ? admin.query('resume postgres') : onOthers('commit'))
      // A late cancellation may fail a statement, and the log needs its timers to repeat it or to give it up.
      vi.setTimerTickMode('interval')
    }
    const waiting = async (): Promise<number> =>
      (await admin.query('show clients')).rows.filter(({ state }) => state === 'waiting').length
    // Each step makes a round trip to pgbouncer, so a login takes only a few steps on any machine.
    const pass = async (durationMs: number): Promise<void> => {
      for (let passedMs = 0; passedMs < durationMs; passedMs += 100) {
        await vi.advanceTimersByTimeAsync(100)
        await waiting()
      }
    }
    return { log, pool, clients, resume, waiting, pass }
  }

  describe.each(['paused', 'saturated'] as const)('because it is %s', (how) => {
    test('a log and a projection keep their connections, and share one probe', async () => {
      const { log, pool, clients, resume, waiting, pass } = await openStalled(
        how,
        patient.deadlineMs,
      )
      const store = postgresStore(pool, how)
      const calls = Promise.all([log.append('a', '1'), log.read('b').toArray(), store.readState()])
      await pass(25_000)
      expect.soft(await waiting()).toBe(max + 1)
      expect.soft(clients).toMatchObject({ opened: max + 1, closed: 0 })
      await resume()
      expect(await calls).toMatchObject([{ firstSequence: 1 }, [], undefined])
    })

    test('calls that reach their deadline take no further clients', async () => {
      const { log, resume, waiting, pass } = await openStalled(how, 1000)
      for (let passedMs = 0; passedMs < 2 * probeMsMax; passedMs += 2000) {
        const read = log
          .read('a')
          .toArray()
          .catch((error: unknown) => error)
        await pass(2000)
        expect.soft(await read).toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
      }
      expect.soft(await waiting()).toBe(max + 2)
      await resume()
      const receipt = await untilInTime(() => log.append('a', '1', { idempotencyKey: 'k' }))
      expect(receipt).toMatchObject({ firstSequence: 1 })
    })
  })

  test('a log and its pool can end', async () => {
    const { log, pool, pass } = await openStalled('paused', 1000)
    const appended = log.append('a', '1').catch((error: unknown) => error)
    const passed = pass(20_000).then(() => vi.setTimerTickMode('interval'))
    await Promise.all([log.close().then(() => pool.end()), passed])
    expect(await appended).toMatchObject({ code: 'GOETHE_OUTCOME_UNKNOWN' })
    expect(pool.totalCount).toBe(0)
  })
})
