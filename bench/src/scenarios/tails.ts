import { setMaxListeners } from 'node:events'
import { Arrivals } from '../arrivals'
import { million } from '../data-sets'
import { EventChecker } from '../event-checker'
import { measureRate, withMetrics } from '../measure'
import { batchSize, payloadBatches } from '../payloads'
import type { Run, Sample, Scenario } from '../scenario'
import { scanOneByOne } from './scan'

const tails = 100
const warmUpBatches = 5

/**
 * Readers of one topic that wait for new events. The next append starts after all readers have the
 * previous batch.
 */
export const tailsScenario: Scenario = {
  name: 'tails',
  title: '100 live tails of one topic, batches of 1,000 100-byte events',
  unit: 'deliveries/s',
  data: million,
  contestants: [
    { name: 'Goethe, live tails', run: measure },
    scanOneByOne('Goethe, scan one by one'),
  ],
  goals: [
    { ours: 'Goethe, live tails', theirs: 'Goethe, scan one by one', atLeast: 0.5 },
    { ours: 'Goethe, live tails', metric: 'store reads per block', atMost: 1 },
  ],
}

async function measure({ directory, scale }: Run): Promise<Sample> {
  const { openLog } = await import('../stores/goethe')
  const { topic } = await import('../stores/raw-level')
  const { log, close } = await openLog(directory, 'os')
  const batches = payloadBatches(100)
  const blocks = scale.events(40_000) / batchSize
  const checkers = Array.from({ length: tails }, () => new EventChecker())
  const stop = new AbortController()
  setMaxListeners(tails, stop.signal)
  const arrivals = new Arrivals()

  const readers = checkers.map(async (checker) => {
    try {
      for await (const event of log.read(topic, { follow: true, signal: stop.signal })) {
        checker.see(event)
        arrivals.add()
      }
    } catch (error) {
      if (!stop.signal.aborted) arrivals.fail(error)
    }
  })
  async function deliver(first: number, count: number) {
    for (let index = first; index < first + count; index++) {
      const arrived = arrivals.expect(tails * batchSize)
      await log.append(topic, batches[index % batches.length]!)
      await arrived
    }
  }

  await deliver(0, warmUpBatches)
  const before = log.status().storeReads
  const sample = await measureRate(blocks * batchSize * tails, () => deliver(warmUpBatches, blocks))
  const reads = log.status().storeReads - before
  stop.abort()
  await Promise.all(readers)
  for (const checker of checkers) checker.mustHaveSeen((warmUpBatches + blocks) * batchSize)
  await close()
  return withMetrics(sample, { 'store reads per block': reads / blocks })
}
