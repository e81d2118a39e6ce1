import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { EventLog } from '../event-log.js'
import type { TopicState } from '../state/topic-state.js'
import { views } from '../store/database.js'
import { appendId, keyspaces } from '../store/keyspace.js'
import { scannedTopicBytes } from './tuning.js'
import { SearchCost } from './search-cost.js'
import type { BlockScan } from './topic-scan.js'

it('a search goes on until it has wasted as much as a scan costs, and seldom asks', async () => {
  const bytes = 1000 * scannedTopicBytes
  const state = { lastSequence: 3, bytes: 3 * bytes, trimmed: { sequence: 2, bytes: 2 * bytes } }
  let comparisons = 0
  const cost = new SearchCost({
    states: async () => (comparisons++, [state as TopicState]),
    scan: () => ({}) as BlockScan,
  })
  let wasted = 0
  for (; !cost.isDue || (await cost.cheaperScan(0n)) === undefined; wasted += 1024) cost.waste(1024)
  expect(wasted).toBeGreaterThan(bytes)
  expect(wasted).toBeLessThan(2 * bytes)
  expect(comparisons).toBeLessThan(15)
})

it.for([false, true])(
  'a scan in place of a search passes damage that does not match (reverse: %s)',
  async (reverse) => {
    const level = new MemoryLevel<Uint8Array, Uint8Array>(views)
    await using log = await EventLog.open(level)
    const ids: bigint[] = []
    for (const [at, type] of ['Paid', 'Paid', 'Noted', 'Paid', 'Paid'].entries())
      ids.push((await log.append(at % 2 === 0 ? 'one' : 'two', { type })).lastId)
    const [damaged] = ids.splice(2, 1)
    await level.put(appendId(keyspaces('').events.topicPrefix('one'), damaged!), Uint8Array.of(1))
    const read = (type: string) =>
      log.read(['one', 'two'], { match: { types: [type] }, reverse }).toArray()
    expect((await read('Paid')).map(({ id }) => id)).toEqual(reverse ? ids.toReversed() : ids)
    await expect(read('Noted')).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
  },
)
