import { once } from 'node:events'
import { openLog } from 'goethe'
import { connect } from 'goethe/client'
import { createApi } from './api.js'
import { withEvents } from './events.js'
import { startStandingOrders } from './standing-orders.js'
import { startWebhooks } from './webhooks.js'

const { GOETHE_SERVER, WEBHOOK_URL, PORT = '3000' } = process.env

const log = withEvents(
  GOETHE_SERVER ? connect(GOETHE_SERVER) : await openLog('ledger-data', { shared: true }),
)
const api = createApi(log)
const workers = [
  startStandingOrders(log),
  ...(WEBHOOK_URL ? [startWebhooks(log, WEBHOOK_URL)] : []),
]
const working = Promise.all(workers.map(({ running }) => running))
console.log(`The ledger is open at ${await api.listen({ port: Number(PORT) })}`)

// Runs until somebody stops it, or until an error that a retry does not help.
await Promise.race([working, once(process, 'SIGINT'), once(process, 'SIGTERM')])
await api.close()
await Promise.all(workers.map(({ consumer }) => consumer.close()))
await working
await log.close()
