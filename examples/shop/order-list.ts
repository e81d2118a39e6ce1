import { Projection, type ProjectionStore } from 'goethe/projections'
import { type Order, type ShopLog, topic } from './events.ts'

/** An order as customers see it. */
export interface ListedOrder extends Order {
  status: 'placed' | 'paid' | 'cancelled'
}

/** Where the list is stored: see postgres-table.ts and level-table.ts. */
export interface OrderTable<Transaction> {
  store: ProjectionStore<Transaction>
  /** Creates the empty table. */
  create(transaction: Transaction): unknown
  /** Adds an order, or replaces the one with the same id. */
  put(order: ListedOrder, transaction: Transaction): unknown
  /** Resolves to the orders of a customer, by their ids. */
  ordersOf(customer: string): Promise<ListedOrder[]>
  close(): Promise<void>
}

const statuses = { OrderPlaced: 'placed', OrderPaid: 'paid', OrderCancelled: 'cancelled' } as const

/** Keeps the list of orders up to date with the log. */
export function listOrders<Transaction>(
  log: ShopLog,
  table: OrderTable<Transaction>,
): Projection<Transaction> {
  return new Projection(log, topic, {
    store: table.store,
    match: { types: ['OrderPlaced', 'OrderPaid', 'OrderCancelled'] },
    create: (transaction) => table.create(transaction),
    async apply(events, transaction) {
      for (const { type, data } of events) {
        await table.put({ ...data, status: statuses[type] }, transaction)
      }
    },
  })
}
