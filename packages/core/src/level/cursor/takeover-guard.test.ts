import { MemoryLevel } from 'memory-level'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { EventReference, ReadTopics } from '../../index.js'
import { checkCursorTopics } from '../../contract/arguments/cursor-topics.js'
import { EventLog } from '../event-log.js'
import { lineageOf } from '../../contract/history/lineage.js'
import { manualClock } from '../../testing.js'
import { removedRangesMax } from './tuning.js'
import { TakeoverGuard } from './takeover-guard.js'

const notFound = { code: 'GOETHE_EVENT_NOT_FOUND' }
const lostAfter = (event: EventReference) => ({ ...event, id: event.id + 1n })

async function writer(more: object = { whenReplaced() {} }, clock = manualClock()) {
  const log = await EventLog.open(Object.assign(new MemoryLevel(), more), { clock })
  onTestFinished(() => log.close())
  const append = async (topic: string): Promise<EventReference> => {
    clock.advance(1)
    const { lastId, lastSequence } = await log.append(topic, 'event')
    return { id: lastId, sequence: lastSequence }
  }
  return { log, clock, append }
}

describe.each<[ReadTopics]>([['*'], [{ prefix: 'order-' }], [['order-a', 'order-b']]])(
  'a cursor of %j',
  (topics) => {
    it('commits a lost event only if that skips nothing', async () => {
      const { log, append } = await writer()
      const [shipped, earlier] = [await append('order-a'), await append('order-a')]
      await append('order-b')
      const cursor = log.cursor(topics, 'reader')
      await expect(cursor.commit(lostAfter(shipped))).rejects.toMatchObject(notFound)
      await cursor.commit(shipped)
      await cursor.commit(lostAfter(shipped))
      await expect(cursor.commit(lostAfter(earlier))).rejects.toMatchObject(notFound)
      expect(await cursor.lag()).toBe(2)
    })

    it.each(['trim', 'deletion'])('tells a lost event from those of a %s', async (removal) => {
      const { log, append } = await writer()
      await append('order-a')
      const [removed] = [await append('order-b'), await append('order-b')]
      if (removal === 'trim') await log.trim('order-b', { before: 'end' })
      else await log.deleteTopic('order-b')
      const cursor = log.cursor(topics, 'reader')
      await expect(cursor.commit(lostAfter(removed))).rejects.toMatchObject(notFound)
      await cursor.commit(removed)
      expect(await cursor.lag()).toBe(0)
    })

    it('commits any id of a log that no writer can replace', async () => {
      const { log, append } = await writer({ bucket: {} })
      const [first] = [await append('order-a'), await append('order-a')]
      await log.cursor(topics, 'reader').commit(lostAfter(first))
      expect(await log.cursor(topics, 'reader').lag()).toBe(1)
    })
  },
)

it('a cursor of one topic refuses a trimmed id with a later sequence', async () => {
  const { log, append } = await writer({})
  const [first] = [await append('orders'), await append('orders'), await append('orders')]
  await log.trim('orders', { before: 2 })
  const cursor = log.cursor('orders', 'reader')
  await expect(cursor.commit({ ...first, sequence: 2 })).rejects.toMatchObject(notFound)
  await cursor.commit(first)
  expect(await cursor.lag()).toBe(2)
})

it.each(['begin', 'seek', 'commit'] as const)(
  "the session of another writer's %s is fenced",
  async (way) => {
    const clock = manualClock()
    const takeOver = async () => {
      const { log, append } = await writer(undefined, clock)
      const [event, cursor] = [await append('orders'), log.cursor('orders', 'reader')]
      await cursor[way]({ begin: undefined, seek: 'start', commit: event }[way] as never)
      return { log, event, session: cursor.session }
    }
    const [{ session }, { log, event }] = [await takeOver(), await takeOver()]
    await expect(log.cursor('orders', 'reader', { session }).commit(event)).rejects.toMatchObject({
      code: 'GOETHE_FENCED',
    })
  },
)

it('accepts forgotten ranges, but not the rest of a partly trimmed block', async () => {
  const guard = new TakeoverGuard({
    isReplaceable: () => true,
    now: () => 0n,
    lastId: () => 1_000_000n,
    lineage: () => lineageOf([], 1_000_000n),
    nextId: async () => 1n,
    committedId: async () => 0n,
  })
  const ids = Array.from({ length: removedRangesMax }, (_, at) => BigInt(10 + 2 * at))
  guard.noteRemoved(
    ids.map((id) => ({ firstId: id, lastId: id })),
    ids.at(-1)!,
  )
  guard.noteRemoved([{ firstId: 500_000n, lastId: 600_000n }], 500_001n)
  const commit = (id: bigint) => guard.checkCommit(checkCursorTopics('*'), 'reader', id)
  await Promise.all([commit(10n), commit(12n), commit(500_001n)])
  for (const id of [11n, 500_002n]) await expect(commit(id)).rejects.toMatchObject(notFound)
})
