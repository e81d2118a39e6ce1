import { type LevelDatabase, type LevelTransaction, levelStore } from 'goethe/projections'
import type { ListedOrder, OrderTable } from './order-list.ts'

/** Stores the list of orders in LevelDB, or in memory for tests. */
export function levelTable(
  database: LevelDatabase & { close(): Promise<void> },
): OrderTable<LevelTransaction> {
  const store = levelStore(database, 'orders')
  return {
    store,
    create: () => undefined,
    put: (order, transaction) => transaction.put(`${order.customer} ${order.id}`, order),
    async ordersOf(customer) {
      const orders: ListedOrder[] = []
      const range = { gte: `${customer} `, lt: `${customer}!` } // '!' comes after the space.
      for await (const [, order] of store.entries<ListedOrder>(range)) orders.push(order)
      return orders
    },
    close: () => database.close(),
  }
}
