// Two merchants get their webhooks. One of them is down for a moment, and later for days.
import { readFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { openPostgresLog } from 'goethe/postgres'
import { serveMerchants } from './merchants.mjs'
import { replay, retryNow } from './requests.mjs'
import { startSender } from './sender.mjs'
import { openPool, placeOrder } from './shop.mjs'

/**
 * Works in two new schemas, which it drops at the end.
 *
 * @param {string} address
 * @param {(line: string) => void} [print]
 */
export async function showWebhooks(address, print = console.log) {
  const schema = `webhooks_demo_${Date.now()}`
  const pool = openPool({ connectionString: address, options: `-c search_path=${schema}` })
  await pool.query(`create schema ${schema}`)
  await pool.query(await readFile(new URL('schema.sql', import.meta.url), 'utf8'))
  const log = await openPostgresLog(address, { schema: `${schema}_log` })

  /** @type {Record<string, number[]>} */
  const received = { Cotta: [], Unger: [] }
  let isDown = true
  const server = await serveMerchants(pool, Object.keys(received), (merchant, order) => {
    if (merchant === 'Unger' && isDown) return 503
    received[merchant]?.push(order)
    return 204
  })
  const { worker, running } = await startSender(log, pool, () => {})

  /** @param {number[]} numbers */
  async function order(...numbers) {
    for (const number of numbers)
      for (const merchant of Object.keys(received)) await placeOrder(log, pool, merchant, number)
  }

  /**
   * Waits until Cotta has all orders, and Unger has them too or waits for its third attempt.
   *
   * @param {string} title
   * @param {number} orders
   * @param {boolean} [waitsForRetry]
   */
  async function show(title, orders, waitsForRetry = false) {
    const isDelayed = async () =>
      (await log.describeConsumer('webhooks', 'sender')).delayed.some(
        ({ attempts }) => attempts >= 2,
      )
    if (!waitsForRetry) await worker.idle({ waitForRetries: true })
    else while (received['Cotta']?.length !== orders || !(await isDelayed())) await sleep(20)
    print(title)
    for (const [merchant, numbers] of Object.entries(received))
      print(`  ${merchant} has ${numbers.join(' ') || 'nothing'}`)
  }

  try {
    await order(1, 2, 3)
    await show('Unger is down, which does not delay Cotta.', 3, true)

    isDown = false
    await retryNow(log, 'Unger')
    await show('Unger is back, and ends its backoff with retryNow.', 3)

    isDown = true
    await pool.query("update merchants set failing_since = '2000-01-01' where id = 'Unger'")
    await order(4, 5)
    await show('Unger has been failing for days, so the sender gives up on it.', 5)

    isDown = false
    const { rows } = await pool.query("select missed_since from merchants where id = 'Unger'")
    await replay(log, 'Unger', rows[0].missed_since)
    await order(6)
    await show('Unger asks for a replay of what it has missed, which comes before order 6.', 6)
  } finally {
    await Promise.all([worker.close(), running])
    await log.close()
    server.close()
    await pool.query(`drop schema ${schema}, ${schema}_log cascade`)
    await pool.end()
  }
}
