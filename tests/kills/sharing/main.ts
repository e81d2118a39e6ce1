/** Kills processes that share a directory, and checks that nothing is lost or doubled. */
import { parseArgs } from 'node:util'
import { countOf } from '../options.js'
import { killAndCheck } from './kills.js'
import { type Job, work } from './worker.js'

const { values } = parseArgs({
  options: {
    kills: { type: 'string', default: '200' },
    worker: { type: 'string' },
  },
})
if (values.worker !== undefined) await work(JSON.parse(values.worker) as Job)
else console.log(await killAndCheck(countOf('kills', values.kills)))
