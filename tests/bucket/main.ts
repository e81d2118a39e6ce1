/** The command line of the trials on a real MinIO. */
import { parseArgs } from 'node:util'
import { countIdleRequests } from './idle.js'
import { killAndCheck } from './kills.js'
import { outlastOutage } from './outage.js'
import { work } from './worker.js'

const { values } = parseArgs({
  options: {
    rounds: { type: 'string', default: '100' },
    minio: { type: 'string', default: 'minio' },
    cluster: { type: 'boolean' },
    idle: { type: 'string' },
    outage: { type: 'string' },
    worker: { type: 'boolean' },
  },
})
if (values.worker) process.once('message', (job) => void work(job as Parameters<typeof work>[0]))
else if (values.cluster) {
  // Only this proof needs etcd and a build.
  const { loseCluster } = await import('./cluster.js')
  for (const leader of [undefined, 'goethe-0']) console.log(await loseCluster(values.minio, leader))
} else if (values.idle !== undefined)
  console.log(await countIdleRequests(values.minio, countOf('idle')))
else if (values.outage !== undefined)
  console.log(await outlastOutage(values.minio, countOf('outage')))
else console.log(await killAndCheck(values.minio, countOf('rounds')))

function countOf(name: 'rounds' | 'idle' | 'outage'): number {
  if (/^[1-9]\d*$/.test(values[name]!)) return Number(values[name])
  throw new Error(`--${name} must be a whole number from 1 on, not '${values[name]}'.`)
}
