/** Kills `expireTopics` beside a writer, and checks that it loses no young event and leaves no old one. */
import { parseArgs } from 'node:util'
import { countOf, waysOf } from '../options.js'
import { killAndCheck } from './kills.js'
import { ways } from './ways.js'
import { type Job, work } from './worker.js'

const { values } = parseArgs({
  options: {
    way: { type: 'string', multiple: true },
    rounds: { type: 'string', default: '30' },
    worker: { type: 'string' },
  },
})
if (values.worker !== undefined) await work(JSON.parse(values.worker) as Job)
else {
  for (const way of waysOf(ways, values.way))
    console.log(await killAndCheck(way, countOf('rounds', values.rounds, 1)))
}
