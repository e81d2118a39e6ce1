/**
 * How memory and time grow with the log. Each restore reads what the contestant before it has shipped. The logs
 * get 500,000 and 5 million events in batches. The memory is the peak of the whole process.
 */
import { orderEvent } from '../everyday/order-events'
import { mustEqual } from '../src/measure'
import type { Contestant, Sample, Scale, Scenario } from '../src/scenario'
import { placeOf } from './distant-bucket'

const memory = 'peak MB'
const eventsOf = (scale: Scale, times: number) => scale.events(500_000) * times

export const tenfoldScenario: Scenario = {
  name: 'tenfold',
  title: 'ship and restore ten times the log',
  unit: 'events/s',
  contestants: [shipping(1), restoring(1), shipping(10), restoring(10)],
  goals: [
    { ours: 'ship 10 x', theirs: 'ship 1 x', metric: memory, atMost: 1.3 },
    { ours: 'restore 10 x', theirs: 'restore 1 x', metric: memory, atMost: 1.3 },
    { ours: 'restore 10 x', theirs: 'restore 1 x', metric: 'seconds', atMost: 12 },
  ],
}

function shipping(times: number): Contestant {
  return {
    name: `ship ${times} x`,
    once: true,
    async run({ directory, scale }) {
      const { openBucketLog } = await import('@goethe/bucket')
      const count = eventsOf(scale, times)
      const batch = Array.from({ length: 1000 }, (_, order) =>
        Buffer.from(JSON.stringify(orderEvent(order, 0).data)),
      )
      const start = performance.now()
      const log = await openBucketLog(directory, { bucket: placeOf(`times-${times}`) })
      for (let done = 0; done < count; done += batch.length) await log.append('orders', batch)
      await log.bucket.flush()
      await log.close()
      return sampleSince(start, count)
    },
  }
}

function restoring(times: number): Contestant {
  return {
    name: `restore ${times} x`,
    once: true,
    async run({ directory, scale }) {
      const { restoreLog } = await import('@goethe/bucket')
      const { openLog } = await import('@goethe/store')
      const count = eventsOf(scale, times)
      const start = performance.now()
      await restoreLog(placeOf(`times-${times}`), directory)
      const log = await openLog(directory)
      const sample = sampleSince(start, count)
      let found = 0
      for await (const _ of log.read('orders')) found++
      mustEqual('Restored events', found, count)
      await log.close()
      return sample
    },
  }
}

function sampleSince(start: number, count: number): Sample {
  const seconds = (performance.now() - start) / 1000
  const peak = (process.resourceUsage().maxRSS * 1024) / 1e6
  return { rate: count / seconds, metrics: { seconds, [memory]: peak } }
}
