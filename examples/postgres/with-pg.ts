import { type PostgresLog, errorOfCommit } from 'goethe/postgres'
import type { Pool } from 'pg'

/** Takes an item from the stock, records the order and queues its mail: all three, or none. */
export async function placeOrder(pool: Pool, log: PostgresLog, order: string, item: string) {
  const placed = { type: 'OrderPlaced', data: { item } }
  const client = await pool.connect()
  let staged
  try {
    await client.query('begin')
    await client.query('update stock set count = count - 1 where item = $1', [item])
    const events = log.within(client)
    staged = await events.append(order, placed, { expect: 'empty' })
    await events.append('mails', { data: { order } })
    await client.query('commit')
  } catch (error) {
    await client.query('rollback').catch(() => {}) // fails if the connection is lost
    throw errorOfCommit(error)
  } finally {
    client.release()
  }
  return await staged.receipt()
}
