import { join } from 'node:path'
import { Latencies, p50, p99 } from '../../server/latencies'
import { measureRate, mustEqual, withMetrics } from '../../src/measure'
import type { Contestant, Scenario } from '../../src/scenario'
import { loadIntoPageCache } from '../../src/store-files'
import {
  batchesLog,
  eventsOfOrder,
  orderTag,
  ordersOf,
  plainTopic,
  singlesLog,
  tenMillionTagged,
} from '../data-sets'

const warmUpSearches = 1000
/** The searches go through the orders in steps of this prime number. */
const step = 7919

const singles = find('Goethe, appended one by one', singlesLog)
const batches = find('Goethe, appended in batches of 1,000', batchesLog)

/** Reads the ten events of one order, one search after the other. The files are in the page cache. */
export const findScenario: Scenario = {
  name: 'find',
  title: 'find the 10 events of a tag among 10 million',
  unit: 'searches/s',
  data: tenMillionTagged,
  charted: [p50, p99],
  contestants: [singles, batches],
  goals: [],
}

function find(name: string, directoryIn: (data: string) => string): Contestant {
  return {
    name,
    async run({ data, scale }) {
      const { openLog } = await import('../../src/stores/goethe')
      const { log, close } = await openLog(directoryIn(data), 'os')
      await loadIntoPageCache(join(directoryIn(data), 'segments'))
      const orders = ordersOf(scale)
      async function search(index: number) {
        const match = { tags: [orderTag((index * step) % orders)] }
        const events = await log.read(plainTopic, { match }).toArray()
        mustEqual('Events found', events.length, eventsOfOrder)
      }
      const searches = scale.events(10_000)
      for (let index = 0; index < warmUpSearches; index++) await search(searches + index)
      const latencies = new Latencies()
      const sample = await measureRate(searches, async () => {
        for (let index = 0; index < searches; index++) {
          const start = performance.now()
          await search(index)
          latencies.add(start)
        }
      })
      await close()
      return withMetrics(sample, latencies.metrics())
    },
  }
}
