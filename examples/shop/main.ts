import { once } from 'node:events'
import { connect } from 'goethe/client'
import { openLog } from 'goethe'
import { ClassicLevel } from 'classic-level'
import { createApi } from './api.js'
import { levelTable } from './level-table.js'
import { type Mail, Mailer } from './mailer.js'
import { type OrderTable, listOrders } from './order-list.js'
import { postgresTable } from './postgres-table.js'
import { Shop } from './shop.js'

const { GOETHE_SERVER, DATABASE_URL, PORT = '3000' } = process.env

// The events are on a server, or in a folder.
const log = GOETHE_SERVER ? connect(GOETHE_SERVER) : await openLog('shop-data/log')

// The list of orders is in PostgreSQL, or in a folder.
const table: OrderTable<any> = DATABASE_URL
  ? postgresTable(DATABASE_URL)
  : levelTable(new ClassicLevel('shop-data/orders'))

const list = listOrders(log, table)
const api = createApi(new Shop(log), (customer) => table.ordersOf(customer))
const mailer = new Mailer(log, printMail)
const working = Promise.all([list.run(), mailer.run()])
console.log(`The shop is open at ${await api.listen({ port: Number(PORT) })}`)

// Runs until somebody stops it, or until an error that a retry does not help.
await Promise.race([working, once(process, 'SIGINT'), once(process, 'SIGTERM')])
await api.close()
await Promise.all([list.close(), mailer.close()])
await working
await log.close()
await table.close()

/** Stands in for a mail server. */
async function printMail({ to, subject }: Mail): Promise<void> {
  console.log(`Mail to ${to}: ${subject}`)
}
