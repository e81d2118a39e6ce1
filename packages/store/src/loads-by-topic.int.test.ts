import { setImmediate as nextTurn } from 'node:timers/promises'
import { EventLog } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { logDatabase } from './index.js'

// The store reads at once only while that is fast.
beforeEach(() => void vi.spyOn(performance, 'now').mockReturnValue(0))
afterEach(() => void vi.restoreAllMocks())

const texts = Array.from({ length: 10 }, (_, step) => `step ${step}`)
const under = (name: string) => ({ gt: Buffer.from(`!${name}!`), lt: Buffer.from(`!${name}"`) })

async function stored(
  path: string,
  change?: (log: EventLog, level: ReturnType<typeof logDatabase>) => Promise<unknown>,
) {
  const level = logDatabase(path)
  const clock = manualClock()
  await using first = await EventLog.open(level, { clock })
  for (const text of texts) await first.append('order', text)
  await change?.(first, level)
  return async function command() {
    await using log = await EventLog.open(level, { clock })
    using getNow = vi.spyOn(level, 'getNow')
    using iterator = vi.spyOn(level, 'iterator')
    const events = await log.read('order').toArray()
    await log.append('order', 'paid', { expect: events.at(-1)!.sequence })
    return {
      texts: events.map((event) => event.text()),
      keys: getNow.mock.calls.flatMap(([keys]) => keys).length,
      scans: iterator.mock.calls.filter(([{ gte }]) =>
        Buffer.from(gte as Uint8Array).includes('order'),
      ).length,
    }
  }
}

it('a command reads the record, the index entry and each block by key', async () => {
  await using folder = await tempFolder()
  const command = await stored(folder.path)
  expect(await command()).toEqual({ texts, keys: 12, scans: 0 })
  expect(await command()).toEqual({ texts: [...texts, 'paid'], keys: 13, scans: 0 })
})

it('a load leaves out blocks that were trimmed', async () => {
  await using folder = await tempFolder()
  const command = await stored(folder.path, (log) => log.trim('order', { before: 4 }))
  expect(await command()).toMatchObject({ texts: texts.slice(3), scans: 0 })
})

it.for([70, 600])('a load of %i blocks with several events each misses none', async (count) => {
  await using folder = await tempFolder()
  const level = logDatabase(folder.path)
  await using log = await EventLog.open(level, { clock: manualClock(), durability: 'os' })
  const all = Array.from({ length: count }, (_, at) =>
    at < 100 ? [`${at}a`, `${at}b`] : [`${at}`],
  )
  for (const some of all) await log.append('order', some)
  const iterator = vi.spyOn(level, 'iterator')
  expect((await log.read('order').toArray()).map((event) => event.text())).toEqual(all.flat())
  expect(iterator).not.toHaveBeenCalled()
})

it('a load finds the first events of a merged block behind the postings of its parts', async () => {
  await using folder = await tempFolder()
  const level = logDatabase(folder.path)
  await using log = await EventLog.open(level, { clock: manualClock(), durability: 'os' })
  for (let step = 0; step < 300; step++) await log.append('order', `${step}`)
  // The checkpoint puts the postings into a run.
  await level.compactRange(Buffer.from('~'), Buffer.from('~~'), { erases: false })
  for (let step = 0; step < 1800; step++) await log.append('other', `${step}`)
  await expect.poll(() => level.has(Buffer.from('!meta!merged'))).toBe(true)
  expect(await log.read('order').toArray()).toHaveLength(300)
})

it.for([0, 4, 9])('a load notices that block %i is missing', async (index) => {
  await using folder = await tempFolder()
  const command = await stored(folder.path, async (_, level) =>
    level.del((await level.keys(under('events')).all())[index]!),
  )
  await expect(command()).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
})

it('topics that rest need no scan, and new ones neither', async () => {
  await using folder = await tempFolder()
  const level = logDatabase(folder.path)
  const options = { clock: manualClock(), durability: 'os' } as const
  const topics = Array.from({ length: 3 }, (_, number) => `order-${number}`)
  const appendLater = (log: EventLog, some: string[], text: string) => {
    options.clock.advance(5 * 3_600_000)
    return Promise.all(some.map((topic) => log.append(topic, text)))
  }
  const first = await EventLog.open(level, options)
  for (const text of ['placed', 'paid']) await appendLater(first, topics, text)
  await appendLater(first, ['order-2'], 'shipped')
  await appendLater(first, ['other'], 'placed')
  await first.close()
  await using log = await EventLog.open(level, options)
  const load = async (topic: string) => (await log.read(topic).toArray()).map((one) => one.text())
  const [getNow, iterator] = [vi.spyOn(level, 'getNow'), vi.spyOn(level, 'iterator')]
  expect(await load('order-1')).toEqual(['placed', 'paid'])
  expect(await load('order-2')).toEqual(['placed', 'paid', 'shipped'])
  expect(getNow.mock.calls.flatMap(([keys]) => keys)).toHaveLength(4 + 5)
  expect(await load('order-3')).toEqual([])
  expect(iterator).not.toHaveBeenCalled()
})

it('many loads at once give the event loop its turns, and none needs a scan', async () => {
  await using folder = await tempFolder()
  const level = logDatabase(folder.path)
  await using log = await EventLog.open(level, { clock: manualClock(), durability: 'os' })
  const topics = Array.from({ length: 40 }, (_, number) => `order-${number}`)
  for (const text of texts) await Promise.all(topics.map((topic) => log.append(topic, text)))
  // Each load takes a millisecond.
  const getNow = vi.spyOn(level, 'getNow')
  vi.mocked(performance.now).mockImplementation(() => getNow.mock.calls.length)
  const iterator = vi.spyOn(level, 'iterator')
  await nextTurn()
  const loadsInFirstTurn = nextTurn().then(() => getNow.mock.calls.length)
  const loaded = await Promise.all(topics.map((topic) => log.read(topic).toArray()))
  expect(loaded.map((events) => events.map((event) => event.text()))).toEqual(
    topics.map(() => texts),
  )
  expect(await loadsInFirstTurn).toBe(12)
  expect(iterator).not.toHaveBeenCalled()
})
