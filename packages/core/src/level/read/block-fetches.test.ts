import { setImmediate as nextTurn } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { describe, expect, it, vi } from 'vitest'
import { EventLog, type LogEvent } from '../../index.js'
import { manualClock } from '../../testing.js'

const topics = Array.from({ length: 2500 }, (_, number) => `büro-${number}`)

async function filled(level = new MemoryLevel()): Promise<EventLog> {
  const log = await EventLog.open(level, { clock: manualClock() })
  await Promise.all(topics.map((topic) => log.append(topic, { data: 'Faust', tags: [topic] })))
  return log
}

describe('a long read of many topics', () => {
  it('gets each block once, and nothing else by key', async () => {
    const level = new MemoryLevel()
    await (await filled(level)).close()
    await using log = await EventLog.open(level, { clock: manualClock() })
    const getMany = vi.spyOn(level, 'getMany')
    expect((await log.read('*').toArray()).map(({ topic }) => topic)).toEqual(topics)
    expect(getMany.mock.calls.flatMap(([keys]) => keys)).toHaveLength(topics.length)
    const reverse = await log.read('*', { reverse: true }).toArray()
    expect(reverse.reverse().map(({ topic }) => topic)).toEqual(topics)
  })

  it('reads ahead, and leaves no read behind when the reader stops', async () => {
    const level = new MemoryLevel()
    await using log = await filled(level)
    const getMany = level.getMany.bind(level)
    let running = 0
    let queue = Promise.resolve()
    vi.spyOn(level, 'getMany').mockImplementation(async (keys, options) => {
      running++
      await (queue = queue.then(() => nextTurn()))
      running--
      return getMany(keys, options)
    })
    let ahead = 0
    for await (const _ of log.read('*')) if ((ahead = running) > 0) break
    expect({ ahead, running }).toEqual({ ahead: 2, running: 0 })
  })

  it('does not return an event that was erased after the store had found it', async () => {
    await using log = await filled()
    const events: LogEvent[] = []
    for await (const event of log.read('*')) {
      if (events.push(event) === 1900) await log.deleteTopic(topics[2200]!)
    }
    expect(events.map(({ topic }) => topic)).toEqual(topics.filter((_, at) => at !== 2200))
  })
})
