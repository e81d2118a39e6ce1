// @ts-nocheck
import { EventLog } from 'goethe/core'
import { Projection, postgresStore } from 'goethe/projections'
import { MemoryLevel } from 'memory-level'
import { Pool } from 'pg'
//#region
import { Kysely, PostgresDialect } from 'kysely'

//#endregion
const log = await EventLog.open(new MemoryLevel())
await log.append('sales', { data: { item: 'Faust', cents: 1200 } })
const pool = new Pool()

//#region
const database = new Kysely({ dialect: new PostgresDialect({ pool }) })
const projection = new Projection(log, 'sales', {
  store: postgresStore(pool, 'sales'),
  create: (client) => client.query('CREATE TABLE sales (item TEXT, cents INTEGER)'),
  async apply(events, client) {
    const rows = events.map(({ data }) => data)
    const { sql, parameters } = database.insertInto('sales').values(rows).compile()
    await client.query(sql, [...parameters])
  },
})

await projection.catchUp()
console.log(await database.selectFrom('sales').select('item').execute()) //=> [ { item: 'Faust' } ]
//#endregion
await projection.close()
await pool.end()
await log.close()
