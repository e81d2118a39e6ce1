import { type PostgresLog, errorOfCommit } from 'goethe/postgres'
import { QueryTypes, type Sequelize } from 'sequelize'

/** Takes an item from the stock, records the order and queues its mail: all three, or none. */
export async function placeOrder(db: Sequelize, log: PostgresLog, order: string, item: string) {
  const placed = { type: 'OrderPlaced', data: { item } }
  try {
    const { receipt } = await db.transaction(async (transaction) => {
      const update = 'update stock set count = count - 1 where item = $1'
      await db.query(update, { bind: [item], transaction })
      const events = log.within({
        query: (text, bind) => db.query(text, { bind, transaction, type: QueryTypes.SELECT }),
      })
      await events.append('mails', { data: { order } })
      return await events.append(order, placed, { expect: 'empty' })
    })
    return await receipt()
  } catch (error) {
    throw errorOfCommit(error)
  }
}
