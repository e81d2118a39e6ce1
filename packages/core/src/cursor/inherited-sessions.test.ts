import { MemoryLevel } from 'memory-level'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { EventReference, ReadTopics } from '../index.js'
import { EventLog } from '../event-log.js'
import { manualClock } from '../testing.js'

describe.each<[ReadTopics]>([['*'], [{ prefix: 'order-' }], [['order-a', 'order-b']]])(
  'a session over %j from an earlier opening',
  (topics) => {
    async function successor(more: object = { bucket: {} }) {
      const [level, clock] = [Object.assign(new MemoryLevel(), more), manualClock()]
      const former = await EventLog.open(level, { clock })
      await former.cursor(topics, 'reader').begin()
      await former.close()
      await level.open()
      const log = await EventLog.open(level, { clock })
      onTestFinished(() => log.close())
      const append = async (topic: string): Promise<EventReference> => {
        clock.advance(1)
        const { lastId, lastSequence } = await log.append(topic, 'event')
        return { id: lastId, sequence: lastSequence }
      }
      const commit = (event: EventReference, session = 1) =>
        log.cursor(topics, 'reader', { session }).commit(event)
      const lagAfterRemovedEvent = async (session?: number) => {
        await append('order-a')
        const removed = await append('order-b')
        await log.deleteTopic('order-b')
        await commit(removed, session)
        return log.cursor(topics, 'reader').lag()
      }
      return { log, append, commit, lagAfterRemovedEvent }
    }

    it('commits a lost event only if that skips nothing', async () => {
      const { log, append, commit } = await successor()
      const [shipped, earlier] = [await append('order-a'), await append('order-a')]
      await append('order-b')
      await commit(shipped)
      await commit({ ...shipped, id: shipped.id + 1n })
      await expect(commit({ ...earlier, id: earlier.id + 1n })).rejects.toMatchObject({
        code: 'GOETHE_EVENT_NOT_FOUND',
      })
      expect(await log.cursor(topics, 'reader').lag()).toBe(2)
    })

    it('commits a removed event once it has reached new events', async () => {
      const { append, commit, lagAfterRemovedEvent } = await successor()
      await commit(await append('order-a'))
      await commit(await append('order-a'))
      expect(await lagAfterRemovedEvent()).toBe(0)
    })

    it('does not restrict the next session', async () => {
      const { log, lagAfterRemovedEvent } = await successor()
      await log.cursor(topics, 'reader').begin()
      expect(await lagAfterRemovedEvent(2)).toBe(0)
    })

    it('commits a removed event of a log without a bucket', async () => {
      expect(await (await successor({})).lagAfterRemovedEvent()).toBe(0)
    })
  },
)
