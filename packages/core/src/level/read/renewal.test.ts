import { MemoryLevel } from 'memory-level'
import { expect, it, onTestFinished, vi } from 'vitest'
import { FaultyLevel } from '../../../tests-support/faulty-level.js'
import { mergedBlockCount } from '../../../tests-support/stored-blocks.js'
import { EventLog, type LogEvent, type ReadOptions, type ReadTopics } from '../../index.js'
import { manualClock } from '../../testing.js'
import { views } from '../store/database.js'
import { leftoversDelayMs } from '../plugins/tuning.js'
import { shortTopicBytesMax } from '../state/tuning.js'
import { LogScan } from './log-scan.js'
import { Readers } from './readers.js'
import { TopicScan } from './topic-scan.js'

const order = { type: 'Placed', payload: 'x'.repeat(20_000) }
const count = 200
const upTo = (last: number): number[] => Array.from({ length: last }, (_, at) => at + 1)

/** A log whose topic `orders` takes several steps to read. A store in memory has no job that would call `renew`. */
async function newLog(
  level: Parameters<typeof EventLog.open>[0] = new MemoryLevel(),
  orders = count,
) {
  const clock = manualClock()
  const log = await EventLog.open(level, { clock })
  onTestFinished(() => log.close())
  const spy = vi.spyOn(Readers.prototype, 'readChecked')
  log.read('orders')
  const readers = spy.mock.contexts[0] as Readers
  spy.mockRestore()
  for (let at = 0; at < orders; at++) await log.append('orders', order)
  return { clock, log, renew: () => readers.renew('all') }
}

/** Calls `between` after each event, with the number of events so far. */
async function sequencesOf(
  reader: AsyncIterable<LogEvent>,
  between: (seen: number) => Promise<unknown>,
): Promise<number[]> {
  const sequences: number[] = []
  for await (const { sequence } of reader) await between(sequences.push(sequence))
  return sequences
}

const reads: [ReadTopics, ReadOptions][] = [
  ['orders', {}],
  ['orders', { reverse: true }],
  ['orders', { match: { types: ['Placed'] } }],
  ['*', {}],
  ['*', { reverse: true }],
  [['orders', 'mails'], {}],
]

it.for(reads)('a renewed read of %s with %o keeps its end', async ([topics, options]) => {
  const { log, renew } = await newLog()
  const sequences = await sequencesOf(log.read(topics, options), async (seen) => {
    if (seen < 10) await log.append('orders', order)
    await renew()
  })
  expect(sequences).toEqual(options.reverse ? upTo(count).reverse() : upTo(count))
})

// Such a scan would never end beside a fast writer.
it.for([
  ['orders', TopicScan],
  ['*', LogScan],
] as const)('further renewals do not move the end of a scan of %s', async ([topics, Scan]) => {
  const { log } = await newLog()
  const next = vi.spyOn(Scan.prototype, 'next')
  onTestFinished(() => next.mockRestore())
  let endId = (await log.seek('orders', 'end'))!.id
  const sequences = await sequencesOf(log.read(topics), async (seen) => {
    const scan = next.mock.contexts[0] as TopicScan | LogScan
    await scan.renew({ endId, skipsTrimmed: false, onKept: () => undefined })
    if (seen <= count) endId = (await log.append('orders', order)).lastId
  })
  expect(sequences).toEqual(upTo(count))
})

it.for(['orders', '*'])('a renewed live read of %s gets the later events', async (topics) => {
  const { log, renew } = await newLog()
  const reader = log.read(topics, { follow: true, limit: count + 10 })
  const sequences = await sequencesOf(reader, async (seen) => {
    if (seen <= 10) await log.append('orders', order)
    // The next step must wait for it.
    void renew()
  })
  expect(sequences).toEqual(upTo(count + 10))
})

it('a renewal waits for the step in progress', async () => {
  const { log, renew } = await newLog()
  const batches = log.read('orders').batches()
  const sequences: number[] = []
  for (;;) {
    const [{ done, value }] = await Promise.all([batches.next(), Promise.resolve().then(renew)])
    if (done) break
    for (const { sequence } of value) sequences.push(sequence)
  }
  expect(sequences).toEqual(upTo(count))
})

it.for(['behind', 'ahead of'])('a loop that trims %s itself gets each event', async (where) => {
  const { log, renew } = await newLog()
  const sequences = await sequencesOf(log.read('orders'), async (seen) => {
    await renew()
    if (seen % 50 === 1) await log.trim('orders', { before: where === 'behind' ? seen : count })
    await renew()
  })
  expect(sequences).toEqual(upTo(count))
})

it.for(['before', 'after'])(
  'a trim %s a renewal takes no event from a reader near its end',
  async (when) => {
    for (const orders of [1, 2, 3]) {
      const { log, renew } = await newLog(new MemoryLevel(), 0)
      // The first step would read all of a short topic. Here it reads only one event.
      for (const _ of upTo(orders)) await log.append('orders', 'x'.repeat(shortTopicBytesMax))
      const sequences = await sequencesOf(log.read('orders'), async (seen) => {
        if (seen > 1) return
        if (when === 'after') await renew()
        await log.trim('orders', { before: orders + 1 })
        await renew()
      })
      expect(sequences).toEqual(upTo(orders))
    }
  },
)

it('a renewal loses nothing to a trim that the store has not reported yet', async () => {
  const level = new FaultyLevel(new MemoryLevel())
  const { log, renew } = await newLog(level)
  level.faults.write = async (operations, write) => {
    await write(operations)
    await renew()
  }
  const sequences = await sequencesOf(log.read('orders'), async (seen) => {
    if (seen === 1) await log.trim('orders', { before: count })
  })
  expect(sequences).toEqual(upTo(count))
})

it('renewed reads go on within blocks that were merged meanwhile', async () => {
  const database = new MemoryLevel<Uint8Array, Uint8Array>(views)
  const { clock, log, renew } = await newLog(database, 0)
  const append = async (events: number): Promise<void> => {
    for (let at = 0; at < events; at++)
      await log.append('orders', { type: 'Placed', payload: 'x'.repeat(100) })
  }
  await append(800)
  let merge!: () => void
  const mergeLater = async (): Promise<void> => {
    await new Promise<void>((resolve) => (merge = resolve))
    await append(1400)
    clock.advance(leftoversDelayMs)
    await expect.poll(() => mergedBlockCount(database)).toBeGreaterThan(0)
    await renew()
  }
  const merged = mergeLater()
  let waiting = 0
  await Promise.all(
    reads.map(async ([topics, options]) => {
      const sequences = await sequencesOf(log.read(topics, options), () => {
        if (++waiting === reads.length) merge()
        return merged
      })
      expect(sequences).toEqual(options.reverse ? upTo(800).reverse() : upTo(800))
    }),
  )
})
