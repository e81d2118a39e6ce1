/** Serves a directory with retention for a long time, and checks that its heap, descriptors and disk level off. */
import { parseArgs } from 'node:util'
import { countOf } from '../options.js'
import { useServer } from './clients.js'
import { serveDirectory } from './server.js'
import { type Job, soak } from './soak.js'

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '30' },
    worker: { type: 'string' },
  },
})
const job = values.worker === undefined ? undefined : (JSON.parse(values.worker) as Job)
if (job === undefined) console.log(await soak(countOf('minutes', values.minutes, 1)))
else if ('directory' in job) await serveDirectory(job.directory)
else await useServer(job)
