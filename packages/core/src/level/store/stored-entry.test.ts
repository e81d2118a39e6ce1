/**
 * A damaged table can make LevelDB return a small block in place of the merged one that has its key now. The background
 * jobs must not copy that block, because their result would hide the missing events after a repair of the table.
 */
import { MemoryLevel } from 'memory-level'
import { expect, it, onTestFinished } from 'vitest'
import { mergedBlockCount, storedBlocks } from '../../../tests-support/stored-blocks.js'
import { withoutMerges } from '../../../tests-support/without-features.js'
import { EventLog } from '../../index.js'
import { manualClock } from '../../testing.js'
import { rebuiltLabels } from '../labels/rebuilt-labels.js'
import { leftoversDelayMs } from '../plugins/tuning.js'
import { mergedBlocksMax, mergedBlocksMin, unmergedBlocks } from '../plugins/merges/tuning.js'
import { blocksToPack, firstStretch } from '../plugins/merges/pack-plan.js'
import { views } from './database.js'
import { appendId } from './keyspace.js'
import { Store } from './store.js'

/** One topic has a merged block, and many have a single event. `hideMerge` puts the small block back. */
async function mergedLog() {
  const database = new MemoryLevel<Uint8Array, Uint8Array>(views)
  const clock = manualClock()
  {
    await using log = await EventLog.open(database, { clock, ...withoutMerges })
    for (let at = 0; at < mergedBlocksMin; at++) await log.append('orders', { type: `Step${at}` })
    for (let at = 0; at < mergedBlocksMax + unmergedBlocks; at += 32)
      await Promise.all(Array.from({ length: 32 }, (_, n) => log.append(`order-${at + n}`, 'x')))
  }
  await database.open()
  const small = (await storedBlocks(database)).findLast(({ topic }) => topic === 'orders')!
  {
    await using log = await EventLog.open(database, { clock })
    await log.append('others', 'allows merges')
    clock.advance(leftoversDelayMs)
    await expect.poll(() => mergedBlockCount(database)).toBe(1)
  }
  const store = await Store.open(database, 'os')
  onTestFinished(() => database.close())
  const key = appendId(store.keyspaces.events.topicPrefix('orders'), small.lastId)
  const stretch = await firstStretch(store, { firstId: 1n, lastId: small.lastId + 1000n })
  return { store, stretch, hideMerge: () => database.put(key, small.bytes) }
}

it('a pack never takes a small block for the merged one', async () => {
  const { store, stretch, hideMerge } = await mergedLog()
  expect((await blocksToPack(store, stretch))?.[0]).toMatchObject({ count: mergedBlocksMin })
  await hideMerge()
  expect(await blocksToPack(store, stretch)).toBeUndefined()
})

it('labels are never rebuilt from a small block in place of the merged one', async () => {
  const { store, stretch, hideMerge } = await mergedLog()
  const rebuild = () => rebuiltLabels(store, 0n, stretch.lastId, () => true)
  expect((await rebuild())?.all().hashes).toHaveLength(mergedBlocksMin)
  await hideMerge()
  await expect(rebuild()).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
})
