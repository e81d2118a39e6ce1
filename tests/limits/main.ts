/** Kills processes whose workers share limits, and checks that the limits hold and are used. */
import { parseArgs } from 'node:util'
import { killAndCheck } from './kills.js'
import { work } from './worker.js'

const { values } = parseArgs({
  options: {
    way: { type: 'string', multiple: true, default: ['shared', 'postgres'] },
    kills: { type: 'string', default: '10' },
    untimed: { type: 'boolean', default: false },
    worker: { type: 'string' },
    address: { type: 'string' },
  },
})
if (!/^\d+$/.test(values.kills))
  throw new Error(`--kills must be a whole number, not '${values.kills}'.`)
if (values.worker !== undefined) await work(values.worker, values.address!)
else {
  for (const way of values.way) {
    if (way !== 'shared' && way !== 'postgres')
      throw new Error(`--way must be shared or postgres, not '${way}'.`)
    console.log(await killAndCheck(way, Number(values.kills), !values.untimed))
  }
}
