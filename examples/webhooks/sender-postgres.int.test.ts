import { readFileSync } from 'node:fs'
import { openPostgresLog } from 'goethe/postgres'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import {
  PostgresServer,
  copyTemplate,
  hasPostgres,
} from '../../packages/postgres/tests-support/postgres-server.js'
import { failOnWarnings } from '../snippets/fail-on-warnings.js'
import { showWebhooks } from './demo.mjs'
import { serveMerchants } from './merchants.mjs'
import { replay } from './requests.mjs'
import { startSender } from './sender.mjs'
import { openPool, placeOrder } from './shop.mjs'

failOnWarnings()

describe.skipIf(!hasPostgres)('the example of webhooks', () => {
  let database: PostgresServer

  beforeAll(async () => {
    database = await PostgresServer.start([], copyTemplate)
    return () => database[Symbol.asyncDispose]()
  })

  test('ends a backoff, gives up on a dead merchant, and replays what it has missed', async () => {
    const printed: string[] = []
    await showWebhooks(database.address, (line) => printed.push(line))
    expect(printed.filter((line) => line.startsWith(' ')).map((line) => line.trim())).toEqual(
      [
        ['Cotta has 1 2 3', 'Unger has nothing'],
        ['Cotta has 1 2 3', 'Unger has 1 2 3'],
        ['Cotta has 1 2 3 4 5', 'Unger has 1 2 3'],
        ['Cotta has 1 2 3 4 5 6', 'Unger has 1 2 3 4 5 6'],
      ].flat(),
    )
  })

  test('continues a replay after a failure, without erased events and earlier replays', async () => {
    const pool = openPool({ connectionString: database.address })
    onTestFinished(() => pool.end())
    await pool.query(readFileSync(new URL('schema.sql', import.meta.url), 'utf8'))
    await using log = await openPostgresLog(database.address)
    const attempts: number[] = []
    const server = await serveMerchants(pool, ['Cotta'], (_, order) =>
      attempts.push(order) === 4 ? 503 : 204,
    )
    onTestFinished(() => void server.close())

    await placeOrder(log, pool, 'Cotta', 1)
    await log.append('webhooks', { tags: ['merchant:Cotta', 'person:4'], data: { number: 0 } })
    const erased = { match: { tags: ['person:4'] }, reason: 'asked', keepTags: ['merchant'] }
    await log.redact('webhooks', erased)
    await placeOrder(log, pool, 'Cotta', 2)
    await replay(log, 'Cotta', new Date(0))
    await placeOrder(log, pool, 'Cotta', 3)
    await replay(log, 'Cotta', new Date(0))

    const { worker, running } = await startSender(log, pool, () => {})
    await worker.idle({ waitForRetries: true })
    await Promise.all([worker.close(), running])
    expect(attempts).toEqual([1, 2, /* replayed: */ 1, 2, 2, /* new: */ 3, /* replayed: */ 1, 2, 3])
    expect(await log.cursors()).toMatchObject([{ hold: true, lag: 0 }])
  })
})
