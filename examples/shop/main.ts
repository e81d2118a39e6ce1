import { once } from 'node:events'
import { connect } from 'goethe/client'
import { openLog } from 'goethe'
import { ClassicLevel } from 'classic-level'
import { createApi } from './api.ts'
import { withEvents } from './events.ts'
import { levelTable } from './level-table.ts'
import { startMailer } from './mailer.ts'
import { type OrderTable, listOrders } from './order-list.ts'
import { postgresTable } from './postgres-table.ts'

const { GOETHE_SERVER, DATABASE_URL, PORT = '3000' } = process.env

// The events are on a server, or in a folder that other programs can open too.
const log = withEvents(
  GOETHE_SERVER ? connect(GOETHE_SERVER) : await openLog('shop-data/log', { shared: true }),
)

// The list of orders is in PostgreSQL, or in a folder.
const table: OrderTable<any> = DATABASE_URL
  ? postgresTable(DATABASE_URL)
  : levelTable(new ClassicLevel('shop-data/orders'))

const list = listOrders(log, table)
const api = createApi(log, table)
const mailer = startMailer(log, ({ to, subject }) => console.log(`Mail to ${to}: ${subject}`))
const working = Promise.all([list.run(), mailer.running])
console.log(`The shop is open at ${await api.listen({ port: Number(PORT) })}`)

// Runs until somebody stops it, or until an error that a retry does not help.
await Promise.race([working, once(process, 'SIGINT'), once(process, 'SIGTERM')])
await api.close()
await Promise.all([list.close(), mailer.consumer.close()])
await working
await log.close()
await table.close()
