import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { mustEqual } from '../src/measure'
import type { DataSet, Run, Sample, Scenario } from '../src/scenario'
import { median } from '../src/statistics'

const opens = 11
const heap = 'heap MB'
const resident = 'resident MB'
const sizes = { '1,000 waiting': 1000, 'a million waiting': 1_000_000 }
const firstAtMs = Date.UTC(2400, 0, 1)

const data: DataSet = {
  name: 'waiting',
  async build(directory, scale) {
    const { openLog } = await import('@goethe/store')
    const event = { type: 'Remind', payload: 'x'.repeat(100) }
    for (const size of Object.values(sizes)) {
      const log = await openLog(join(directory, String(size)), { durability: 'os' })
      for (let from = 0; from < scale.events(size); from += 1000) {
        const schedule = Array.from({ length: 1000 }, (_, index) => {
          return { event, key: `remind-${from + index}`, at: new Date(firstAtMs + from + index) }
        })
        await log.append('reminders', [], { schedule })
      }
      await log.close()
      // LevelDB has work left from the last writes, which the next opening would pay for.
      const settling = await openLog(join(directory, String(size)))
      await delay(size / 500)
      await settling.close()
    }
  },
}

/**
 * An opening lasts until the log has found its first scheduled event. The log has 1,000 or a million of them, and
 * its memory is measured at that moment.
 */
export const millionScenario: Scenario = {
  name: 'million',
  title: 'open a log with scheduled events',
  unit: 'opens/s',
  data,
  contestants: Object.entries(sizes).map(([name, size]) => ({
    name,
    run: (run) => measure(run, size),
  })),
  // The number of events should not matter. The tolerances cover noise.
  goals: [
    { ours: 'a million waiting', theirs: '1,000 waiting', atLeast: 0.8 },
    { ours: 'a million waiting', theirs: '1,000 waiting', metric: heap, atMost: 1.1 },
  ],
}

async function measure({ data: directory }: Run, size: number): Promise<Sample> {
  const { openLog } = await import('@goethe/store')
  const times: number[] = []
  let metrics = {}
  while (times.length < opens) {
    const start = performance.now()
    const log = await openLog(join(directory, String(size)))
    await log.appendDue()
    times.push(performance.now() - start)
    globalThis.gc?.()
    const { heapUsed, arrayBuffers, rss } = process.memoryUsage()
    metrics = { [heap]: (heapUsed + arrayBuffers) / 1e6, [resident]: rss / 1e6 }
    mustEqual('The first key', (await log.scheduled('*', { limit: 1 }))[0]?.key, 'remind-0')
    await log.close()
  }
  return { rate: 1000 / median(times), metrics }
}
