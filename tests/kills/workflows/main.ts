/** Kills the workers of workflows, and checks that no run is lost or stuck, and that nothing is stored twice. */
import { parseArgs } from 'node:util'
import { countOf, waysOf } from '../options.js'
import { killAndCheck } from './kills.js'
import { type Target, ways } from './ways.js'
import { work } from './worker.js'

const { values } = parseArgs({
  options: {
    way: { type: 'string', multiple: true },
    rounds: { type: 'string', default: '30' },
    worker: { type: 'string' },
  },
})
if (values.worker !== undefined) await work(JSON.parse(values.worker) as Target)
else {
  for (const way of waysOf(ways, values.way))
    console.log(await killAndCheck(way, countOf('rounds', values.rounds)))
}
