import { MemoryLevel } from 'memory-level'
import { expect, onTestFinished, test, vi } from 'vitest'
import { EventLog } from './event-log.js'

test.for<[string, (log: EventLog, topic: string) => Promise<unknown>, string]>([
  ['a retention', (log, topic) => log.setRetention(topic, { count: 1 }), 'of each topic'],
  ['a hold', (log, topic) => log.setHold(topic, 'worker', true), "{ prefix: 'jobs-' }"],
])("%s warns of a missing topic that ends with '*'", async ([, set, remedy]) => {
  const warn = vi.spyOn(console, 'warn')
  onTestFinished(() => warn.mockRestore())
  const first = new Promise((resolve) => warn.mockImplementation(resolve))
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('five*', 'hotel')
  for (const topic of ['five*', 'jobs', 'jobs-*']) await set(log, topic)
  expect(await first).toContain("no topic 'jobs-*'")
  expect(await first).toContain(`${remedy} [GOETHE_NO_WILDCARD]`)
})
