/** Kills and pauses the processes of a log in PostgreSQL, crashes the database, and checks that the log is whole. */
import { parseArgs } from 'node:util'
import { killAndCheck } from './kills.js'
import { work } from './worker.js'

const { values } = parseArgs({
  options: {
    rounds: { type: 'string', default: '100' },
    worker: { type: 'string' },
    address: { type: 'string' },
  },
})
if (values.worker !== undefined) await work(values.worker, values.address!)
else if (/^\d+$/.test(values.rounds)) console.log(await killAndCheck(Number(values.rounds)))
else throw new Error(`--rounds must be a whole number, not '${values.rounds}'.`)
