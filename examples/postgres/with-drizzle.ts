import { eq, sql } from 'drizzle-orm'
import { type PgDatabase, type PgQueryResultHKT, integer, pgTable, text } from 'drizzle-orm/pg-core'
import { type PostgresLog, errorOfCommit } from 'goethe/postgres'

const stock = pgTable('stock', { item: text().primaryKey(), count: integer().notNull() })

/** Takes an item from the stock, records the order and queues its mail: all three, or none. */
export async function placeOrder(
  db: PgDatabase<PgQueryResultHKT>,
  log: PostgresLog,
  order: string,
  item: string,
) {
  const placed = { type: 'OrderPlaced', data: { item } }
  try {
    const { receipt } = await db.transaction(async (transaction) => {
      await transaction
        .update(stock)
        .set({ count: sql`${stock.count} - 1` })
        .where(eq(stock.item, item))
      // Only Drizzle's own `sql` can build a statement with parameters for it.
      const events = log.within((...query) => transaction.execute(sql(...query)))
      await events.append('mails', { data: { order } })
      return await events.append(order, placed, { expect: 'empty' })
    })
    return await receipt()
  } catch (error) {
    throw errorOfCommit(error)
  }
}
