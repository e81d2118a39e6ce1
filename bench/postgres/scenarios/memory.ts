import { EventChecker } from '../../src/event-checker'
import { rateOf } from '../../src/measure'
import { batchSize, payloadBatches } from '../../src/payloads'
import { memory } from '../../src/process-usage'
import type { Goal, Run, Sample } from '../../src/scenario'
import { median } from '../../src/statistics'
import { type Pool, createDatabase, withPool } from '../database'
import { callsOf, numbers } from '../laps'
import type { Workload } from '../scenario'
import { sizesOf } from '../sizes'
import type { Stock } from '../stock'
import { createLog, openLog } from '../stores/goethe'

const topic = 'events'
const megabyte = 1024 * 1024
const [peak, growth] = ['MB above start', 'MB growth']

/** The bounds are those of the embedded log. */
const peakGoal: Goal = { ours: 'Goethe', metric: peak, atMost: 150 }
const growthGoal: Goal = { ours: 'Goethe', metric: growth, atMost: 15 }

const longTopic: Stock = {
  database: 'long_topic',
  events: ({ readEvents }) => readEvents,
  create: createLog,
  async fill(pool, events) {
    const log = await openLog(pool)
    const batches = payloadBatches(100)
    for (const index of numbers(events / batchSize)) {
      await log.append(topic, batches[index % batches.length]!)
    }
    await log.close()
  },
}

export const readMemory: Workload = {
  name: 'read-memory',
  title: 'memory in a read of a million events',
  unit: 'events/s',
  stocks: [longTopic],
  contestants: [
    {
      name: 'Goethe',
      once: true,
      run: (run) => withPool(longTopic.database, (pool) => read(run, pool)),
    },
  ],
  goals: [peakGoal, growthGoal],
}

export const appendMemory: Workload = {
  name: 'append-memory',
  title: 'memory with 1,000 appends in flight',
  unit: 'events/s',
  stocks: [],
  contestants: [
    {
      name: 'Goethe',
      once: true,
      run: async (run) => withPool(await createDatabase(), (pool) => append(run, pool)),
    },
  ],
  // The run is short, so V8 still enlarges its heap in the second half.
  goals: [peakGoal],
}

async function read({ scale }: Run, pool: Pool): Promise<Sample> {
  const { readEvents } = sizesOf(scale)
  const log = await openLog(pool)
  const checker = new EventChecker()
  const watch = watchMemory()
  const rate = await rateOf(readEvents, async () => {
    for await (const event of log.read(topic)) checker.see(event)
  })
  const metrics = watch.end()
  checker.mustHaveSeen(readEvents)
  await log.close()
  return { rate, metrics }
}

/** The callers are always ahead of the database, and a reader follows them. */
async function append({ scale }: Run, pool: Pool): Promise<Sample> {
  const log = await openLog(pool)
  const payloads = payloadBatches(100).flat()
  let sent = 0
  const checker = new EventChecker()
  const watch = watchMemory()
  const following = (async () => {
    for await (const event of log.read(topic, { follow: true })) {
      if (event.type === 'End') return
      checker.see(event)
    }
  })()
  const durationMs = 5 * sizesOf(scale).warmUpMs
  const { count, perSecond } = await callsOf(numbers(1000), durationMs, () =>
    log.append(topic, payloads[sent++ % payloads.length]!),
  )
  await log.append(topic, { type: 'End', data: null })
  await following
  const metrics = watch.end()
  checker.mustHaveSeen(count)
  await log.close()
  return { rate: perSecond, metrics }
}

/** Samples the resident set. The growth is how much more the second half needs than the first. */
function watchMemory(): { end(): Record<string, number> } {
  globalThis.gc?.()
  const start = memory().ownBytes
  const samples = [0]
  const sample = () => samples.push((memory().ownBytes - start) / megabyte)
  const timer = setInterval(sample, 50)
  return {
    end() {
      clearInterval(timer)
      const half = sample() >> 1
      return {
        [peak]: Math.max(...samples),
        [growth]: median(samples.slice(half)) - median(samples.slice(0, half)),
      }
    },
  }
}
