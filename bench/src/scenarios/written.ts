import type { Database } from '@goethe/core'
import { measureRate, mustEqual, withMetrics } from '../measure'
import { backgroundWork } from '../rest'
import { payloadBatches } from '../payloads'
import { diskTraffic } from '../process-usage'
import type { Contestant, Scenario } from '../scenario'

const metric = 'bytes written per byte'
const [topics, batchSize, eventBytes] = [100, 100, 1024]

/** Write amplification, as Linux counts it. */
export const writtenScenario: Scenario = {
  name: 'written',
  title: '10 GB into 100 topics in turn, batches of 100 events of 1 KiB, os',
  unit: 'events/s',
  extra: true,
  charted: [metric],
  contestants: [
    contestant('Goethe', async (directory) =>
      (await import('@goethe/store')).logDatabase(directory),
    ),
    contestant('Goethe on classic-level', async (directory) =>
      (await import('../stores/raw-level')).openRawLevel(directory),
    ),
  ],
  goals: [{ ours: 'Goethe', metric, atMost: 1.2 }],
}

function contestant(name: string, open: (directory: string) => Promise<Database>): Contestant {
  return {
    name,
    once: true,
    async run({ directory, scale }) {
      const { EventLog } = await import('@goethe/core')
      const log = await EventLog.open(await open(directory), { durability: 'os' })
      const payloads = payloadBatches(eventBytes).flat()
      const events = scale.events(10_000_000)
      const before = diskTraffic('write')
      const sample = await measureRate(events, async () => {
        for (let at = 0; at < events; at += batchSize) {
          const from = at % payloads.length
          await log.append(`t${(at / batchSize) % topics}`, payloads.slice(from, from + batchSize))
        }
      })
      mustEqual('Events of a topic', (await log.describe('t0')).count, events / topics)
      await backgroundWork()
      await log.close()
      return withMetrics(sample, {
        [metric]: (diskTraffic('write') - before) / (events * eventBytes),
      })
    },
  }
}
