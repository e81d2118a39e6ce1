// One instance of the shop. It sends webhooks, and places the orders of each merchant up to the number in `goal`.
import { setTimeout as sleep } from 'node:timers/promises'
import { openPostgresLog } from 'goethe/postgres'
import { startSender } from '../sender.mjs'
import { openPool, placeOrder } from '../shop.mjs'

const address = process.env.DATABASE_URL ?? ''
const pool = openPool({ connectionString: address, max: 4 })
const log = await openPostgresLog(address)
log.on('error', () => {})
await startSender(log, pool, () => {})
process.send?.('started')

// The instances race for the same numbers, so the primary key rolls back many of their transactions.
const nextOrders = `
  select id, next
  from merchants, lateral (select coalesce(max(number), 0) + 1 as next from orders where merchant = id) own
  where id <> 'dead' and next <= (select orders from goal)
  order by random()`
for (;;) {
  const { rows } = await pool.query(nextOrders).catch(() => ({ rows: [] }))
  for (const { id, next } of rows) await placeOrder(log, pool, id, next).catch(() => {})
  if (rows.length === 0) await sleep(50)
}
