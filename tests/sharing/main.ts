/** Kills processes that share a directory, and checks that nothing is lost or doubled. */
import { parseArgs } from 'node:util'
import { killAndCheck } from './kills.js'
import { work } from './worker.js'

const { values } = parseArgs({
  options: {
    kills: { type: 'string', default: '200' },
    worker: { type: 'string' },
    data: { type: 'string' },
  },
})
if (values.worker !== undefined) await work(values.worker, values.data!)
else if (/^\d+$/.test(values.kills)) console.log(await killAndCheck(Number(values.kills)))
else throw new Error(`--kills must be a whole number, not '${values.kills}'.`)
