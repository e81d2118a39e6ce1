import type { EventLog } from '@goethe/core'
import { setTimeout } from 'node:timers/promises'
import { Latencies, p50, p99 } from '../server/latencies'
import type { Contestant, Scenario } from '../src/scenario'
import { openLog } from '../src/stores/goethe'
import { appendBatches, payload, topic } from './fill'

const alone = contestant('alone', () => setTimeout(3000))
const others = [
  contestant('beside a trim', (log, count) => log.trim(topic, { before: count })),
  contestant('beside a deletion', (log) => log.deleteTopic(topic)),
]

/** Appends one event after the other while the events of another topic are removed. */
export const besideScenario: Scenario = {
  name: 'beside',
  title: 'appends with fsync while 10 million events of another topic are removed',
  unit: 'appends/s',
  charted: [p50, p99],
  contestants: [alone, ...others],
  goals: others.map(({ name }) => ({ ours: name, theirs: alone.name, metric: p99, atMost: 2 })),
}

function contestant(
  name: string,
  remove: (log: EventLog, count: number) => Promise<unknown>,
): Contestant {
  return {
    name,
    async run({ directory, scale }) {
      const count = scale.events(10_000_000)
      const filled = await openLog(directory, 'os')
      await appendBatches(filled.log, count)
      await filled.close()
      const { log, close } = await openLog(directory, 'fsync')
      for (let at = 0; at < 5000; at++) await log.append('other', payload)
      const latencies = new Latencies()
      const begun = performance.now()
      let appends = 0
      let isDone = false
      const removing = remove(log, count).finally(() => (isDone = true))
      for (; !isDone; appends++) {
        const start = performance.now()
        await log.append('other', payload)
        latencies.add(start)
      }
      const seconds = (performance.now() - begun) / 1000
      await removing
      await close()
      return { rate: appends / seconds, metrics: { ...latencies.metrics(), seconds } }
    },
  }
}
