import type { FastifyInstance } from 'fastify'
import { EventLog } from 'goethe/core'
import { type PostgresLog, openPostgresLog } from 'goethe/postgres'
import { type ManualClock, manualClock } from 'goethe/testing'
import { MemoryLevel } from 'memory-level'
import { beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import {
  PostgresServer,
  hasPostgres,
} from '../../packages/postgres/tests-support/postgres-server.js'
import { createApi } from './api.ts'
import { withEvents } from './events.ts'
import { startStandingOrders } from './standing-orders.ts'
import { startWebhooks } from './webhooks.ts'
import { failOnWarnings } from '../snippets/fail-on-warnings.js'

failOnWarnings()

/** Opens the same log each time. */
type Open = (options: { clock: ManualClock; holdScheduled: boolean }) => Promise<typeof log>

const dayMs = 86_400_000
let clock: ManualClock
let open: Open
let log: EventLog | PostgresLog
let api: FastifyInstance

describe('in memory', () => {
  testLedger(() => {
    const store = new MemoryLevel()
    return (options) => EventLog.open(store, options)
  })
})

describe.skipIf(!hasPostgres)('in PostgreSQL', () => {
  let database: PostgresServer
  beforeAll(async () => {
    database = await PostgresServer.start()
    return () => database[Symbol.asyncDispose]()
  })
  testLedger(() => {
    const schema = crypto.randomUUID()
    return (options) => openPostgresLog(database.address, { schema, ...options })
  })
})

function testLedger(newLog: () => Open): void {
  beforeEach(async () => {
    clock = manualClock()
    vi.spyOn(Date, 'now').mockImplementation(() => Number(clock.now() / 1_000_000n))
    onTestFinished(() => void vi.restoreAllMocks())
    open = newLog()
    await start()
    await post('a', 'open', { name: 'Lotte' })
    await post('b', 'open', { name: 'Albert' })
    await post('a/deposits', 'first', { cents: 100 })
    return () => log.close()
  })

  test('concurrent transfers do not overdraw an account', async () => {
    const statuses = await Promise.all(['1', '2', '3', '4', '5'].map((key) => pay(key, 30)))
    expect(statuses.sort((a, b) => a - b)).toEqual([200, 200, 200, 409, 409])
    expect(await balances()).toEqual([10, 90])
  })

  test('a key pays once, also after a restart, and fits no other request', async () => {
    expect(await Promise.all([pay('1', 60), pay('1', 60)])).toEqual([200, 200])
    await restart()
    expect([await pay('1', 60), await pay('1', 10)]).toEqual([200, 409])
    expect(await post('a', 'open', { name: 'Lotte' })).toBe(200)
    expect(await post('a', 'open', { name: 'Werther' })).toBe(409)
    expect(await post('b/transfers', '1', { to: 'a', cents: 5 })).toBe(200)
    expect(await balances()).toEqual([45, 55])
  })

  test('wrong requests move no money', async () => {
    expect([await pay('1', -1), await pay('1', 0.5), await pay('', 1)]).toEqual([400, 400, 400])
    expect(await post('a/transfers', '1', { to: 'a', cents: 1 })).toBe(409)
    expect(await post('a/transfers', '1', { to: 'c', cents: 1 })).toBe(404)
    expect(await post('c/deposits', '1', { cents: 1 })).toBe(404)
    expect(await balances()).toEqual([100, 0])
  })

  test('a hold reserves money until it is captured or expires', async () => {
    for (const key of ['1', '2']) await post('a/holds', key, { to: 'b', cents: 40, seconds: 60 })
    expect(await pay('3', 21)).toBe(409)
    expect(await post('a/holds/1/capture')).toBe(200)
    expect(await get('a')).toMatchObject({ balance: 60, available: 20 })

    await restart(60_000)
    await log.appendDue()
    expect([await post('a/holds/1/capture'), await post('a/holds/2/capture')]).toEqual([200, 409])
    expect(await get('a')).toMatchObject({ balance: 60, available: 60 })
  })

  test('a hold ends on time, also if its event is late', async () => {
    await post('a/holds', '1', { to: 'b', cents: 40, seconds: 60 })
    const placedMs = Date.now()
    await restart(dayMs, true)
    expect([await post('a/holds/1/capture'), await pay('2', 100)]).toEqual([409, 200])

    // An instance whose clock is behind still sees the hold.
    vi.spyOn(Date, 'now').mockReturnValue(placedMs)
    expect(await post('a/holds/1/capture')).toBe(409)
    expect(await balances()).toEqual([0, 100])
  })

  test('a standing order pays or bounces each month once, until it is cancelled', async () => {
    await post('a/orders', 'rent', { to: 'b', cents: 30, day: 3 })
    await restart(100 * dayMs)
    await drain(startStandingOrders(withEvents(log)))
    expect(await balances()).toEqual([10, 90])

    // January to April come again, and May is new.
    await post('a/deposits', 'second', { cents: 100 })
    await log.cursor('ledger', 'standing-orders').seek('start')
    clock.advance(30 * dayMs)
    await drain(startStandingOrders(withEvents(log)))
    expect(await balances()).toEqual([80, 120])

    await api.inject().delete('/accounts/a/orders/rent')
    expect(await log.scheduled('ledger')).toEqual([])
  })

  test('a new booking does not shift the pages of a statement', async () => {
    for (const cents of [1, 2, 3]) await pay(String(cents), cents)
    const first = await get('a/statement?limit=2')
    await pay('4', 4)
    const second = await get(`a/statement?limit=2&before=${first.next}`)
    expect([...first.lines, ...second.lines].map(({ change }) => change)).toEqual([-3, -2, -1, 100])
    expect(second.next).toBeUndefined()
  })

  test('a webhook comes again after a 503, is set aside after a 410, and keeps its key', async () => {
    const statuses = [503, 410, 200]
    const keys = new Set<string | null>()
    vi.spyOn(console, 'error').mockReturnValue()
    vi.spyOn(globalThis, 'fetch').mockImplementation(async (_url, request) => {
      keys.add(new Headers(request?.headers).get('idempotency-key'))
      return new Response(null, { status: statuses.shift()! })
    })
    await drain(startWebhooks(withEvents(log), 'http://receiver.test'))
    const [failed] = await log.read('ledger/dead-letters').toArray()
    expect(failed?.metadata?.deadLetter?.error).toBe('PermanentError: The receiver answered 410')

    await log.replayDeadLetters('ledger/dead-letters')
    await drain(startWebhooks(withEvents(log), 'http://receiver.test'))
    expect([statuses.length, keys.size]).toEqual([0, 1])
  })

  test('an erasure removes the name, and keeps the money and the keys', async () => {
    await pay('1', 30)
    await api.inject().delete('/accounts/a/owner')
    expect([await post('a', 'open', { name: 'Lotte' }), await pay('1', 30)]).toEqual([200, 200])
    expect(await get('a')).toEqual({ balance: 70, available: 70 })
    expect(await get('b')).toEqual({ name: 'Albert', balance: 30, available: 30 })
  })
}

async function start(holdScheduled = false): Promise<void> {
  log = await open({ clock, holdScheduled })
  api = createApi(withEvents(log))
}

async function restart(pauseMs = 0, holdScheduled = false): Promise<void> {
  await log.close()
  clock.advance(pauseMs)
  await start(holdScheduled)
}

async function drain({
  consumer,
  running,
}: ReturnType<typeof startWebhooks | typeof startStandingOrders>): Promise<void> {
  await consumer.idle()
  await consumer.close()
  await running
}

async function post(path: string, key = '', body = {}): Promise<number> {
  const headers = { 'idempotency-key': key }
  return (await api.inject({ method: 'POST', url: `/accounts/${path}`, headers, body })).statusCode
}

const pay = (key: string, cents: number) => post('a/transfers', key, { to: 'b', cents })
const get = async (path: string) => (await api.inject(`/accounts/${path}`)).json()
const balances = async () => [(await get('a')).balance, (await get('b')).balance]
