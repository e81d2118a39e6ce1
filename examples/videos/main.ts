import { once } from 'node:events'
import { openLog } from 'goethe'
import { connect } from 'goethe/client'
import { createApi } from './api.js'
import { withEvents } from './events.js'
import { simulatedServices } from './services.js'
import { startWorkers } from './workers.js'

const { GOETHE_SERVER, PORT = '3000', STOP_TIMEOUT_MS = '5000' } = process.env

const log = withEvents(
  GOETHE_SERVER ? connect(GOETHE_SERVER) : await openLog('videos-data', { shared: true }),
)
const api = createApi(log)
const workers = startWorkers(log, simulatedServices)
const working = Promise.all(workers.map(({ running }) => running))
console.log(`The video service is open at ${await api.listen({ port: Number(PORT) })}`)

await Promise.race([working, once(process, 'SIGINT'), once(process, 'SIGTERM')])
await api.close()
// Jobs that need longer are aborted. They start again in the next process, and lose no attempt.
const timeoutMs = Number(STOP_TIMEOUT_MS)
await Promise.all(workers.map(({ consumer }) => consumer.close({ timeoutMs })))
await working
await log.close()
