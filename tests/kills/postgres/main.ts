/** Kills and pauses the processes of a log in PostgreSQL, crashes the database, and checks that the log is whole. */
import { parseArgs } from 'node:util'
import { countOf } from '../options.js'
import { killAndCheck } from './kills.js'
import { type Job, work } from './worker.js'

const { values } = parseArgs({
  options: {
    rounds: { type: 'string', default: '100' },
    worker: { type: 'string' },
  },
})
if (values.worker !== undefined) await work(JSON.parse(values.worker) as Job)
else console.log(await killAndCheck(countOf('rounds', values.rounds)))
