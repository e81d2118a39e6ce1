import { type PostgresLog, errorOfCommit } from 'goethe/postgres'
import type { Knex } from 'knex'

/** Takes an item from the stock, records the order and queues its mail: all three, or none. */
export async function placeOrder(db: Knex, log: PostgresLog, order: string, item: string) {
  const placed = { type: 'OrderPlaced', data: { item } }
  try {
    const { receipt } = await db.transaction(async (transaction) => {
      await transaction('stock').where({ item }).decrement('count')
      const events = log.within(transaction)
      await events.append('mails', { data: { order } })
      return await events.append(order, placed, { expect: 'empty' })
    })
    return await receipt()
  } catch (error) {
    throw errorOfCommit(error)
  }
}
