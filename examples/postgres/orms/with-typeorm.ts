import { type PostgresLog, errorOfCommit } from 'goethe/postgres'
import type { DataSource } from 'typeorm'

/** Takes an item from the stock, records the order and queues its mail: all three, or none. */
export async function placeOrder(db: DataSource, log: PostgresLog, order: string, item: string) {
  const placed = { type: 'OrderPlaced', data: { item } }
  try {
    const { receipt } = await db.transaction(async (manager) => {
      await manager.query('update stock set count = count - 1 where item = $1', [item])
      const events = log.within(manager)
      await events.append('mails', { data: { order } })
      return await events.append(order, placed, { expect: 'empty' })
    })
    return await receipt()
  } catch (error) {
    throw errorOfCommit(error)
  }
}
