/** Scans one topic while retention trims another one. */
import type { EventLog } from '@goethe/core'
import { eachInFlight } from '../events/in-flight'
import { EventChecker } from '../src/event-checker'
import { measureLaps } from '../src/laps'
import { mustEqual } from '../src/measure'
import { batchSize, payloadBatches } from '../src/payloads'
import type { Run, Sample } from '../src/scenario'
import type { Open } from './stores'

/** The log frees space a second after a trim, and a lap should be long enough to meet that. */
const scansPerLap = 12

/** The scan sets the pace of the trims, so that both versions do the same work. */
const eventsPerTrim = 100_000

export async function scanBesideRetention(open: Open, run: Run): Promise<Sample[]> {
  const events = run.scale.events(1_000_000)
  const batches = payloadBatches(100)
  const append = (log: EventLog, topic: string, index: number): Promise<unknown> =>
    log.append(topic, batches[index % batches.length]!)
  const written = await open('os')
  await eachInFlight(events / batchSize, 1, (index) => append(written, 'orders', index))
  await written.close()
  const log = await open('os')
  await log.setRetention('samples', { count: batchSize })
  let seen = 0
  async function lap(): Promise<void> {
    let trims = Promise.resolve()
    for (let scan = 0; scan < scansPerLap; scan++) {
      const checker = new EventChecker()
      for await (const event of log.read('orders')) {
        checker.see(event)
        if (seen++ % eventsPerTrim === 0)
          trims = trims.then(() => append(log, 'samples', scan)).then(() => log.enforceRetention())
      }
      checker.mustHaveSeen(events)
    }
    await trims
  }
  await lap()
  const samples = await measureLaps(run, scansPerLap * events, lap)
  mustEqual('Events that retention keeps', (await log.describe('samples')).count, batchSize)
  await log.close()
  return samples
}
