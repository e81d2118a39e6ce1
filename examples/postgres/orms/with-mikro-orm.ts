import type { EntityManager } from '@mikro-orm/postgresql'
import { type PostgresLog, errorOfCommit } from 'goethe/postgres'

/** Takes an item from the stock, records the order and queues its mail: all three, or none. */
export async function placeOrder(db: EntityManager, log: PostgresLog, order: string, item: string) {
  const placed = { type: 'OrderPlaced', data: { item } }
  try {
    const { receipt } = await db.transactional(async (em) => {
      await em.execute('update stock set count = count - 1 where item = ?', [item])
      const events = log.within(em.getTransactionContext()!)
      await events.append('mails', { data: { order } })
      return await events.append(order, placed, { expect: 'empty' })
    })
    return await receipt()
  } catch (error) {
    throw errorOfCommit(error)
  }
}
