import { type PostgresLog, errorOfCommit } from 'goethe/postgres'
import type { Kysely } from 'kysely'

export interface Tables {
  stock: { item: string; count: number }
}

/** Takes an item from the stock, records the order and queues its mail: all three, or none. */
export async function placeOrder(
  db: Kysely<Tables>,
  log: PostgresLog,
  order: string,
  item: string,
) {
  const placed = { type: 'OrderPlaced', data: { item } }
  try {
    const { receipt } = await db.transaction().execute(async (transaction) => {
      await transaction
        .updateTable('stock')
        .set((row) => ({ count: row('count', '-', 1) }))
        .where('item', '=', item)
        .execute()
      const events = log.within(transaction)
      await events.append('mails', { data: { order } })
      return await events.append(order, placed, { expect: 'empty' })
    })
    return await receipt()
  } catch (error) {
    throw errorOfCommit(error)
  }
}
