// @ts-nocheck
import { EventLog } from 'goethe/core'
import { Projection, postgresStore } from 'goethe/projections'
import { MemoryLevel } from 'memory-level'
import { Pool } from 'pg'
//#region
import { drizzle } from 'drizzle-orm/node-postgres'
import { integer, pgTable, text } from 'drizzle-orm/pg-core'

//#endregion
const log = await EventLog.open(new MemoryLevel())
await log.append('sales', { data: { item: 'Faust', cents: 1200 } })
const pool = new Pool()

//#region
const sales = pgTable('sales', { item: text(), cents: integer() })
const projection = new Projection(log, 'sales', {
  store: postgresStore(pool, 'sales'),
  create: (client) => client.query('CREATE TABLE sales (item TEXT, cents INTEGER)'),
  async apply(events, client) {
    const rows = events.map(({ data }) => data)
    await drizzle(client).insert(sales).values(rows)
  },
})

await projection.catchUp()
console.log(await drizzle(pool).select().from(sales)) //=> [ { item: 'Faust', cents: 1200 } ]
//#endregion
await projection.close()
await pool.end()
await log.close()
