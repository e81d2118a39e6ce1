/** Kills processes whose workers share limits, and checks that the limits hold and are used. */
import { parseArgs } from 'node:util'
import { countOf, waysOf } from '../options.js'
import { killAndCheck } from './kills.js'
import { type Job, work } from './worker.js'

const { values } = parseArgs({
  options: {
    way: { type: 'string', multiple: true },
    kills: { type: 'string', default: '10' },
    untimed: { type: 'boolean', default: false },
    worker: { type: 'string' },
  },
})
if (values.worker !== undefined) await work(JSON.parse(values.worker) as Job)
else {
  for (const way of waysOf(['shared', 'postgres'], values.way))
    console.log(await killAndCheck(way, countOf('kills', values.kills), !values.untimed))
}
