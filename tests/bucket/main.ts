/** Kills a writer with `durability: 'bucket'` and empties its disk, round after round, on a real MinIO. */
import { parseArgs } from 'node:util'
import { killAndCheck } from './kills.js'
import { work } from './worker.js'

const { values } = parseArgs({
  options: {
    rounds: { type: 'string', default: '100' },
    minio: { type: 'string', default: 'minio' },
    cluster: { type: 'boolean' },
    worker: { type: 'boolean' },
  },
})
if (values.worker) process.once('message', (job) => void work(job as Parameters<typeof work>[0]))
else if (values.cluster) {
  // Only this proof needs etcd and a build.
  const { loseCluster } = await import('./cluster.js')
  for (const leader of [undefined, 'goethe-0']) console.log(await loseCluster(values.minio, leader))
} else if (/^\d+$/.test(values.rounds))
  console.log(await killAndCheck(values.minio, Number(values.rounds)))
else throw new Error(`--rounds must be a whole number, not '${values.rounds}'.`)
