import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { EventLog } from '../event-log.js'

/** Puts a cursor at each event of three blocks of five, damages the first blocks, and returns the lags. */
async function lagsWithDamage(damagedBlocks: number): Promise<number[]> {
  const level = new MemoryLevel<Uint8Array, Uint8Array>({
    keyEncoding: 'view',
    valueEncoding: 'view',
  })
  await using log = await EventLog.open(level)
  for (let block = 0; block < 3; block++) {
    await log.append('a', ['1', '2', '3', '4', '5'])
    // Leaves a gap in the ids of the topic.
    await log.append('other', ['1', '2', '3', '4', '5'])
  }
  const events = await log.read('a').toArray()
  const cursors = events.map(({ id }) => log.cursor({ prefix: 'a' }, `at-${id}`))
  for (const [at, cursor] of cursors.entries()) await cursor.commit(events[at]!)
  const blocks = { gt: new TextEncoder().encode('!events!'), limit: damagedBlocks }
  for (const key of await level.keys(blocks).all()) await level.put(key, new Uint8Array(0))
  await expect(log.read('a').toArray()).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })

  const lags = await Promise.all(cursors.map((cursor) => cursor.lag()))
  expect((await log.cursors()).map(({ lag }) => lag)).toEqual(lags)
  return lags
}

test('the lag of a cursor within a damaged block is exact', async () => {
  expect(await lagsWithDamage(1)).toEqual([14, 13, 12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0])
})

test('before the last of several damaged blocks, the lag includes all their events', async () => {
  expect(await lagsWithDamage(2)).toEqual([15, 15, 15, 15, 15, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0])
})
