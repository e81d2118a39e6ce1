import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { openPostgresLog } from 'goethe/postgres'
import { Pool } from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { runsAll } from '../../packages/core/tests-support/all-tests.js'
import {
  PostgresServer,
  copyTemplate,
  hasPostgres,
} from '../../packages/postgres/tests-support/postgres-server.js'
import { serveMerchants } from './merchants.mjs'
import { retryNow } from './requests.mjs'

const faults = runsAll
  ? ['kill', 'kill', 'restart', 'kill', 'kill', 'restart', 'kill', 'kill']
  : ['kill', 'restart', 'kill']
const backlog = runsAll ? 50_000 : 2500
const ordersInRound = runsAll ? 20 : 6
const range = (length: number): number[] => Array.from({ length }, (_, index) => index + 1)
const merchants = range(runsAll ? 10 : 4).map((number) => `merchant-${number}`)

test.skipIf(!hasPostgres)(
  'through kills and a restart, each merchant gets every event in order, beside a dead one',
  { timeout: 600_000 },
  async () => {
    await using database = await PostgresServer.start([], copyTemplate)
    const pool = new Pool({ connectionString: database.address }).on('error', () => {})
    onTestFinished(() => pool.end())
    await pool.query(readFileSync(new URL('schema.sql', import.meta.url), 'utf8'))
    await pool.query('create table goal as select 0 as orders')
    await using log = await openPostgresLog(database.address)
    log.on('error', () => {})

    /** Each merchant skips the ids that it knows, and refuses each seventh order once. */
    const received = new Map(merchants.map((merchant) => [merchant, [] as number[]]))
    const [known, refused, triedOfDead] = [new Set<string>(), new Set<string>(), new Set<number>()]
    let onReceived = (): void => {}
    const server = await serveMerchants(pool, [...merchants, 'dead'], (merchant, order, id) => {
      if (merchant === 'dead') return (triedOfDead.add(order), 503)
      if (order % 7 === 0 && !refused.has(id)) return (refused.add(id), 503)
      if (!known.has(id)) received.get(merchant)!.push(order)
      known.add(id)
      onReceived()
      return 204
    })
    onTestFinished(() => void server.close())

    // All other events come after this backlog.
    const ofDead = (number: number) => ({
      type: 'order.placed',
      tags: ['merchant:dead'],
      data: { number },
    })
    await log.append('webhooks', range(backlog).map(ofDead))

    async function startShop(): Promise<ChildProcess> {
      const child = fork(new URL('tests-support/shop-process.mjs', import.meta.url), {
        env: { ...process.env, DATABASE_URL: database.address },
        execArgv: [],
        stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      })
      child.stderr!.resume()
      onTestFinished(() => void child.kill('SIGKILL'))
      await once(child, 'message')
      return child
    }
    const shops = await Promise.all(range(3).map(startShop))

    /** Spares the test the backoff, and CI also the wait until lost leases have run out. */
    async function skipWaits(): Promise<void> {
      if (!runsAll) {
        // Resting workers look at the leases again when the pause ends.
        await log.pauseConsumer('webhooks', 'sender')
        await pool.query('update goethe.cursors set clock_offset = clock_offset + 60e9')
        await log.resumeConsumer('webhooks', 'sender')
      }
      for (const merchant of merchants) await retryNow(log, merchant)
    }

    let orders = 0
    for (const [round, fault] of faults.entries()) {
      // The fault comes while the shops place and send the orders of this round.
      const middle = (orders + ordersInRound / 3) * merchants.length
      const reached = new Promise<void>((resolve) => {
        onReceived = () => known.size >= middle && resolve()
      })
      await pool.query('update goal set orders = $1', [(orders += ordersInRound)])
      await reached
      if (fault === 'restart') {
        await database.stop('crash')
        await database.resume()
      } else {
        const shop = shops[round % 3]!
        shop.kill('SIGKILL')
        await once(shop, 'exit')
        shops[round % 3] = await startShop()
      }
      let countBefore = known.size
      const countAfterWaits = async (): Promise<number> => {
        if (known.size === countBefore) await skipWaits()
        return (countBefore = known.size)
      }
      const patience = { interval: 300, timeout: 120_000 }
      await expect.poll(countAfterWaits, patience).toBe(orders * merchants.length)
    }

    expect([...received.values()]).toEqual(merchants.map(() => range(orders)))
    expect(shops.map(({ exitCode }) => exitCode)).toEqual([null, null, null])
    // The dead merchant's first event still holds back all its others, and none was dropped.
    expect([...triedOfDead]).toEqual([1])
    const lag = async (): Promise<number | undefined> =>
      (await skipWaits(), await log.cursors())[0]?.lag
    await expect.poll(lag, { interval: 300, timeout: 120_000 }).toBe(backlog)
  },
)
