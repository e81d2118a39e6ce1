import { MemoryLevel } from 'memory-level'
import { expect, it, vi } from 'vitest'
import { EventLog } from '../index.js'
import { appendId } from '../store/keyspace.js'
import { Store } from '../store/store.js'
import { manualClock } from '../testing.js'
import { TopicCensus } from './topic-census.js'

const names = (prefix: string, length: number): string[] =>
  Array.from({ length }, (_, number) => `${prefix}-${number}`)

async function levelWith(topics: string[]): Promise<MemoryLevel> {
  const level = new MemoryLevel()
  const log = await EventLog.open(level, { clock: manualClock() })
  await Promise.all(topics.map((topic) => log.append(topic, 'Faust')))
  await log.close()
  await level.open()
  return level
}

const hourNs = 3_600_000_000_000n

/** A census of a log that ends in the hour 100,000, and the hours in which its topics have entries. */
async function censusOf(hoursOf: Record<string, number[]>) {
  const store = await Store.open(new MemoryLevel(), 'os')
  const prefixOf = (topic: string) => store.keyspaces.index.topicPrefix(topic)
  const keyOf = (topic: string, hour: number) => appendId(prefixOf(topic), BigInt(hour) * hourNs)
  await store.write(
    Object.entries(hoursOf).flatMap(([topic, hours]) =>
      hours.map((hour) => ({ type: 'put', key: keyOf(topic, hour), value: new Uint8Array(1) })),
    ),
  )
  const census = new TopicCensus(store, { intervalNs: hourNs, lastId: () => 100_000n * hourNs })
  return {
    async search(times: number) {
      for (let count = 0; count < times; count++) await census.noteSearch()
    },
    write: (topic: string, hour: number) => census.noteEntry(keyOf(topic, hour)),
    excludes: (topic: string) => census.excludes(prefixOf(topic)),
    lastHour(topic: string) {
      const start = census.lastInterval(prefixOf(topic))
      return start === undefined ? undefined : Number(start / hourNs)
    },
    [Symbol.asyncDispose]: () => store.close(),
  }
}

it('knows the last interval of each topic that is stored, or written while it reads', async () => {
  const topics = names('bücher', 400)
  const long = Array.from({ length: 2000 }, (_, hour) => 90_000 + hour)
  await using census = await censusOf({
    ...Object.fromEntries(topics.map((topic, at) => [topic, [80_000, 85_000, 99_000 + at]])),
    bücher: long,
  })
  await census.search(128)
  for (const topic of ['a', 'z']) {
    expect([census.excludes('new'), census.lastHour('bücher-9')]).toEqual([false, undefined])
    census.write(topic, 100_001)
    await census.search(1)
  }
  await census.search(2)
  expect(['new', 'a', 'bücher'].map(census.excludes)).toEqual([true, false, false])
  expect(topics.map(census.lastHour)).toEqual(topics.map((_, at) => 99_000 + at))
  expect(['a', 'z', 'bücher'].map(census.lastHour)).toEqual([100_001, 100_001, 91_999])
  census.write('bücher', 100_002)
  expect(census.lastHour('bücher')).toBe(100_002)
})

it('names no interval that is too far for its cells', async () => {
  await using census = await censusOf({ old: [10], late: [99_000] })
  await census.search(129)
  census.write('late', 200_000)
  expect(['old', 'late'].map(census.lastHour)).toEqual([undefined, undefined])
  expect(['old', 'late'].map(census.excludes)).toEqual([false, false])
})

it('lets the log create topics without a search, and still notice a lost record', async () => {
  const level = await levelWith(['old'])
  await level.del('!topics!old')
  await using log = await EventLog.open(level, { clock: manualClock() })
  for (const topic of names('order', 130)) await log.append(topic, 'Faust')
  const iterator = vi.spyOn(level, 'iterator')
  await log.append('new', 'Egmont')
  expect(iterator).not.toHaveBeenCalled()
  await expect(log.append('old', 'Tasso')).rejects.toThrow('its topic record is missing')
})
