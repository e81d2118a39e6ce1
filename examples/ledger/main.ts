import { once } from 'node:events'
import { type EventLogApi, openLog } from 'goethe'
import { connect } from 'goethe/client'
import { openPostgresLog } from 'goethe/postgres'
import type { ServableLog } from 'goethe/server'
import { createApi } from './api.ts'
import { mountConsole } from './console.ts'
import { withEvents } from './events.ts'
import { startStandingOrders } from './standing-orders.ts'
import { startWebhooks } from './webhooks.ts'

const { GOETHE_POSTGRES, GOETHE_SERVER, CONSOLE_PASSWORD, WEBHOOK_URL, PORT = '3000' } = process.env

async function open(): Promise<EventLogApi> {
  if (GOETHE_POSTGRES) return await openPostgresLog(GOETHE_POSTGRES)
  if (GOETHE_SERVER) return connect(GOETHE_SERVER)
  // Only a process that has the directory to itself can serve it.
  if (CONSOLE_PASSWORD) return await openLog('ledger-data')
  return await openLog('ledger-data', { shared: true })
}

const plainLog = await open()
const log = withEvents(plainLog)
const api = createApi(log)
if (CONSOLE_PASSWORD) await mountConsole(api, plainLog as ServableLog, CONSOLE_PASSWORD)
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
