// @ts-nocheck
import { EventLog } from 'goethe/core'
import { Projection, sqliteStore } from 'goethe/projections'
import Database from 'libsql'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('sales', { data: { item: 'Faust', cents: 1200 } })

//#region
const database = new Database('shop.db')
const sales = new Projection(log, 'sales', {
  store: sqliteStore(database, 'sales'),
  version: 2,
  create: (own) => own.exec('CREATE TABLE sales_2 (item TEXT, cents INTEGER)'),
  apply(events, own) {
    const insert = own.prepare('INSERT INTO sales_2 VALUES (?, ?)')
    for (const event of events) {
      const { item, cents } = event.data
      insert.run(item, cents)
    }
  },
  // Called once version 2 has all events. Queries read the view. sales_1 stays for a rollback.
  publish: (own) =>
    own.exec(`
      DROP VIEW IF EXISTS sales;
      CREATE VIEW sales AS SELECT * FROM sales_2`),
})
await sales.catchUp()
console.log(database.prepare('SELECT cents FROM sales').pluck().all()) //=> [ 1200 ]
//#endregion
