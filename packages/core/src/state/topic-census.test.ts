import { MemoryLevel } from 'memory-level'
import { expect, it, vi } from 'vitest'
import { EventLog } from '../index.js'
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

it('never excludes a topic that is stored, or created while it reads', async () => {
  const topics = names('bücher', 1100)
  const store = await Store.open(await levelWith(topics), 'os')
  const census = new TopicCensus(store)
  for (let count = 0; count < 128; count++) await census.noteSearch()
  for (const topic of names('a', 3)) {
    expect(census.excludes('new')).toBe(false)
    census.noteTopic(topic)
    topics.push(topic)
    await census.noteSearch()
  }
  expect(census.excludes('new')).toBe(true)
  expect(topics.filter((topic) => census.excludes(topic))).toEqual([])
  await store.close()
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
