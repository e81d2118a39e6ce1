import { EventLog } from '@goethe/core'
import { eventKeysPrefix } from '@goethe/core/internal/level'
import { expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { logDatabase } from '../index.js'
import { EmptySpans } from './empty-spans.js'

it('spans that touch become one, until a block appears in it', () => {
  const spans = new EmptySpans()
  spans.add(10n, 19n)
  spans.add(29n, 20n)
  spans.add(31n, 40n)
  expect([9n, 10n, 29n, 30n].map((id) => spans.skip(id, false))).toEqual([9n, 30n, 30n, 30n])
  expect([41n, 40n, 29n].map((id) => spans.skip(id, true))).toEqual([41n, 30n, 9n])
  spans.noteBlock(15n)
  expect([10n, 31n].map((id) => spans.skip(id, false))).toEqual([10n, 41n])
})

it.for([false, true])(
  'a search of all topics passes the removed blocks only once (reverse: %s)',
  async (reverse) => {
    await using folder = await tempFolder()
    const topics = Array.from({ length: 2000 }, (_, at) => `job-${at}`)
    {
      await using log = await EventLog.open(logDatabase(folder.path), { durability: 'os' })
      await log.appendAll(
        ['first', ...topics, 'last'].map((topic) => ({ topic, payloads: [topic] })),
      )
    }
    const database = logDatabase(folder.path)
    await using log = await EventLog.open(database, { durability: 'os' })
    await Promise.all(topics.map((topic) => log.trim(topic, { before: 2 })))
    const index = database.eventIndex(new TextEncoder().encode(eventKeysPrefix))!
    const walk = async () => {
      const search = { topic: undefined, items: undefined, reverse, limit: 100, withBytes: false }
      const ids: bigint[] = []
      let searches = 0
      for (
        let from: bigint | undefined = reverse ? 2n ** 63n : 0n;
        from !== undefined;
        searches++
      ) {
        const found: Awaited<ReturnType<typeof index.find>> = await index.find({ from, ...search })
        ids.push(...found!.hits.map(({ id }) => id))
        from = found!.next
      }
      return { ids, searches }
    }
    const [first, second] = [await walk(), await walk()]
    const events = await log.read('*', { reverse, limit: 10 }).toArray()
    expect(events.map(({ topic }) => topic).sort()).toEqual(['first', 'last'])
    expect(first.ids).toEqual(events.map(({ id }) => id))
    expect(second.ids).toEqual(first.ids)
    expect(second.searches).toBeLessThanOrEqual(3)
  },
)
