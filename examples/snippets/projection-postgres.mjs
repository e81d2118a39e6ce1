// @ts-nocheck
//#region
import { openPostgresLog } from 'goethe/postgres'
import { Projection, postgresStore } from 'goethe/projections'
import { Pool } from 'pg'

const log = await openPostgresLog(process.env.DATABASE_URL) // or any other log
const pool = new Pool({ connectionString: process.env.DATABASE_URL })
const sales = new Projection(log, 'sales', {
  store: postgresStore(pool, 'sales'),
  create: (client) => client.query('CREATE TABLE sales (item TEXT PRIMARY KEY, cents BIGINT)'),
  async apply(events, client) {
    for (const event of events) {
      const { item, cents } = event.data
      await client.query(
        `INSERT INTO sales VALUES ($1, $2)
         ON CONFLICT (item) DO UPDATE SET cents = sales.cents + excluded.cents`,
        [item, cents],
      )
    }
  },
})
const running = sales.run() // applies events as they come

await log.append('sales', { data: { item: 'Faust', cents: 1200 } })
await sales.catchUp() // from here on, queries show what was appended before
const { rows } = await pool.query('SELECT * FROM sales')
console.log(rows) //=> [ { item: 'Faust', cents: '1200' } ]

await sales.close()
await running
await pool.end()
await log.close()
//#endregion
