import { type PostgresLog, errorOfCommit } from 'goethe/postgres'
import type { PrismaClient } from './generated/client.ts'

/** Takes an item from the stock, records the order and queues its mail: all three, or none. */
export async function placeOrder(
  prisma: PrismaClient,
  log: PostgresLog,
  order: string,
  item: string,
) {
  const placed = { type: 'OrderPlaced', data: { item } }
  try {
    const { receipt } = await prisma.$transaction(async (transaction) => {
      await transaction.stock.update({ where: { item }, data: { count: { decrement: 1 } } })
      const events = log.within(transaction)
      await events.append('mails', { data: { order } })
      return await events.append(order, placed, { expect: 'empty' })
    })
    return await receipt()
  } catch (error) {
    throw errorOfCommit(error)
  }
}
