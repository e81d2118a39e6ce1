import { once } from 'node:events'
import { openLog } from 'goethe'
import { connect } from 'goethe/client'
import { createApi } from './api.ts'
import { startCaptioner } from './captioner.ts'
import { Video, queueOf, withEvents } from './events.ts'
import { simulatedServices as services } from './services.ts'
import { videoFlows } from './video.ts'

const { GOETHE_SERVER, PORT = '3000', STOP_TIMEOUT_MS = '5000' } = process.env

const log = withEvents(
  GOETHE_SERVER ? connect(GOETHE_SERVER) : await openLog('videos-data', { shared: true }),
)
const flows = videoFlows(log, services)
const api = createApi(flows)
const worker = await flows.work({ concurrency: 4 })
for (const plan of Video.shape.plan.options) await log.setRetention(queueOf(plan), { count: 1000 })
const captioners = Video.shape.plan.options.map((plan) =>
  startCaptioner(log, flows, services, plan),
)
const captioning = Promise.all(captioners.map(({ running }) => running))
console.log(`The video service is open at ${await api.listen({ port: Number(PORT) })}`)

await Promise.race([captioning, once(process, 'SIGINT'), once(process, 'SIGTERM')])
await api.close()
// Steps and jobs that need longer are aborted. They start again in the next process, and lose no attempt.
const stop = { timeoutMs: Number(STOP_TIMEOUT_MS) }
await Promise.all([worker.close(stop), ...captioners.map(({ consumer }) => consumer.close(stop))])
await captioning
await log.close()
