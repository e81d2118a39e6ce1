/** When the log renews the scans of waiting readers. The client's `disk-space.int.test.ts` tests that this frees the disk. */
import { setImmediate } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { expect, it, onTestFinished, vi } from 'vitest'
import { EventLog } from '../../../../index.js'
import { manualClock } from '../../../../testing.js'
import { TopicScan } from '../../../read/topic-scan.js'
import { compactionBytesMin } from '../tuning.js'
import { leftoversDelayMs } from '../../tuning.js'

/** A log with a waiting reader of `news`, on a store whose ranges all have the size that the test sets. */
async function newScene() {
  const listeners = new Set<() => void>()
  const store = Object.assign(new MemoryLevel(), {
    approximateSize: vi.fn<() => Promise<number>>(async () => 0),
    compactRange: vi.fn<() => Promise<void>>(async () => undefined),
    onKeptSpace(listener: () => void) {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
  })
  const clock = manualClock()
  const log = await EventLog.open(store, { clock })
  const renew = vi.spyOn(TopicScan.prototype, 'renew')
  onTestFinished(() => log.close().finally(() => renew.mockRestore()))
  const startReader = async (topic: string): Promise<void> => {
    for (let at = 0; at < 100; at++) await log.append(topic, 'x'.repeat(20_000))
    await log.read(topic).batches().next()
  }
  /** Trims an event from these topics in each of 20 seconds. Returns how often the log has renewed each scan. */
  const renewalsBeside = async (...topics: string[]): Promise<number[]> => {
    renew.mockClear()
    for (let second = 0; second < 20; second++) {
      for (const topic of topics)
        await log.trim(topic, { before: (await log.append(topic, 't')).lastSequence + 1 })
      clock.advance(1000)
      for (let turn = 0; turn < 20; turn++) await setImmediate()
    }
    const { contexts } = renew.mock
    return [...new Set(contexts)].map((scan) => contexts.filter((one) => one === scan).length)
  }
  clock.advance(leftoversDelayMs)
  await renewalsBeside()
  await startReader('news')
  return { log, store, listeners, startReader, renewalsBeside }
}

it('renewals come to rest after a compaction, even beside tiny trims', async () => {
  const { log, store, renewalsBeside } = await newScene()
  store.approximateSize.mockResolvedValueOnce(compactionBytesMin)
  await log.trim('news', { before: 2 })
  expect(await renewalsBeside()).toEqual([3])
  expect(await renewalsBeside('ticks')).toEqual([])
})

it('a reader that keeps its snapshot causes no further renewals of the others', async () => {
  const { log, store, startReader, renewalsBeside } = await newScene()
  await startReader('mails')
  store.approximateSize.mockResolvedValueOnce(compactionBytesMin)
  await log.trim('mails', { before: 100 })
  expect(await renewalsBeside()).toHaveLength(2)
  expect(await renewalsBeside('ticks')).toHaveLength(1)
})

it('small trims that never pause cause one renewal when they have added up', async () => {
  const { store, renewalsBeside } = await newScene()
  store.approximateSize.mockResolvedValue(compactionBytesMin / 4)
  expect(await renewalsBeside('a', 'b')).toEqual([])
  expect(await renewalsBeside('a', 'b', 'c', 'd')).toEqual([1])
  expect(store.compactRange).not.toHaveBeenCalled()
})

it('a segment that waits for readers causes one renewal, without any recent trim', async () => {
  const { log, listeners, renewalsBeside } = await newScene()
  for (const listener of listeners) listener()
  expect(await renewalsBeside()).toEqual([1])
  await log.close()
  expect(listeners.size).toBe(0)
})
