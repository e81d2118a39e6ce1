import { setMaxListeners } from 'node:events'
import { Arrivals } from '../../src/arrivals'
import { measureRate, mustEqual } from '../../src/measure'
import { batchSize } from '../../src/payloads'
import type { Run, Sample, Scenario } from '../../src/scenario'
import { mixedLog, plainAndTagged, taggedTopic } from '../data-sets'
import { taggedBatches } from '../tagged-events'
import { scan } from './scan'

const readers = 100
const warmUpBatches = 5
const live = 'Goethe, live readers with a query'
const unfiltered = 'Goethe, scan of all events'

/**
 * Readers that wait for new events, of which each gets 1 in 1,000. The next append starts once all
 * of them have got theirs. The rate counts the events that the readers have passed, as if each had
 * got all of them.
 */
export const liveReadersScenario: Scenario = {
  name: 'live-readers',
  title: `${readers} live readers that match 1 event in 1,000`,
  unit: 'events/s',
  data: plainAndTagged,
  contestants: [{ name: live, run: measure }, scan(unfiltered, mixedLog, taggedTopic)],
  goals: [{ ours: live, theirs: unfiltered, atLeast: 0.5 }],
}

async function measure({ directory, scale }: Run): Promise<Sample> {
  const { openLog } = await import('../../src/stores/goethe')
  const { log, close } = await openLog(directory, 'os')
  // Each batch has one event of each customer.
  const batches = taggedBatches({ customers: batchSize })
  const measured = scale.events(200_000) / batchSize
  const stop = new AbortController()
  setMaxListeners(readers, stop.signal)
  const arrivals = new Arrivals()

  const seen = Array.from({ length: readers }, async (_, customer) => {
    const tag = `customer:${customer}`
    let count = 0
    const options = { match: { tags: [tag] }, follow: true, signal: stop.signal }
    try {
      for await (const event of log.read(taggedTopic, options)) {
        if (!event.tags.includes(tag)) throw new Error(`Event ${event.id} does not match`)
        count++
        arrivals.add()
      }
    } catch (error) {
      if (!stop.signal.aborted) arrivals.fail(error)
    }
    return count
  })
  async function deliver(first: number, count: number) {
    for (let index = first; index < first + count; index++) {
      const arrived = arrivals.expect(readers)
      await log.append(taggedTopic, batches[index % batches.length]!)
      await arrived
    }
  }

  await deliver(0, warmUpBatches)
  const passed = measured * batchSize * readers
  const sample = await measureRate(passed, () => deliver(warmUpBatches, measured))
  stop.abort()
  for (const count of await Promise.all(seen)) {
    mustEqual('Events of a reader', count, warmUpBatches + measured)
  }
  await close()
  return sample
}
