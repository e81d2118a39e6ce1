/** The command line of the trials on a real MinIO. */
import { parseArgs } from 'node:util'
import { countOf } from '../options.js'
import { countIdleRequests } from './idle.js'
import { killAndCheck } from './kills.js'
import { outlastOutage } from './outage.js'
import { type Job, work } from './worker.js'

const { values } = parseArgs({
  options: {
    rounds: { type: 'string', default: '100' },
    minio: { type: 'string', default: 'minio' },
    cluster: { type: 'boolean' },
    idle: { type: 'string' },
    outage: { type: 'string' },
    worker: { type: 'string' },
  },
})
if (values.worker !== undefined) await work(JSON.parse(values.worker) as Job)
else if (values.cluster) {
  // Only this proof needs etcd and a build.
  const { loseCluster } = await import('./cluster.js')
  for (const leader of [undefined, 'goethe-0']) console.log(await loseCluster(values.minio, leader))
} else if (values.idle !== undefined)
  console.log(await countIdleRequests(values.minio, countOf('idle', values.idle, 1)))
else if (values.outage !== undefined)
  console.log(await outlastOutage(values.minio, countOf('outage', values.outage, 1)))
else console.log(await killAndCheck(values.minio, countOf('rounds', values.rounds, 1)))
