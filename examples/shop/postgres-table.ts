import { postgresStore } from 'goethe/projections'
import { Pool, type PoolClient } from 'pg'
import type { ListedOrder, OrderTable } from './order-list.ts'

/** Stores the list of orders in PostgreSQL. */
export function postgresTable(connectionString: string): OrderTable<PoolClient> {
  const pool = new Pool({ connectionString })
  // The pool replaces lost connections. Without a listener, this event would end the program.
  pool.on('error', (error) => console.error('Lost a connection to PostgreSQL:', error.message))
  return {
    store: postgresStore(pool, 'orders'),
    create: (client) =>
      client.query(`
        CREATE TABLE orders (
          id TEXT PRIMARY KEY, customer TEXT, item TEXT, copies INTEGER, cents INTEGER, status TEXT
        );
        CREATE INDEX ON orders (customer, id)`),
    put: ({ id, customer, item, copies, cents, status }, client) =>
      client.query(
        `INSERT INTO orders VALUES ($1, $2, $3, $4, $5, $6)
         ON CONFLICT (id) DO UPDATE SET status = excluded.status`,
        [id, customer, item, copies, cents, status],
      ),
    async ordersOf(customer) {
      const select = 'SELECT * FROM orders WHERE customer = $1 ORDER BY id'
      return (await pool.query<ListedOrder>(select, [customer])).rows
    },
    close: () => pool.end(),
  }
}
