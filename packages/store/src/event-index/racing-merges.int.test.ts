import { EventLog } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { expect, it, vi } from 'vitest'
import { mergedBlocks, unmergedBlocks } from '../../../core/src/level/plugins/merges/tuning.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { logDatabase } from '../index.js'

it('a load reports no damage if a merge and then a trim overtake it', async () => {
  await using folder = await tempFolder()
  const level = logDatabase(folder.path)
  await using log = await EventLog.open(level, { clock: manualClock(), durability: 'os' })
  const append = async (count: number) => {
    for (let at = 0; at < count; at++)
      await log.append('orders', { type: 'Seen', tags: at < 20 ? [`part:${count}`] : [] })
  }
  await append(mergedBlocks)
  // Each step runs between a search of the index and the read of its blocks.
  const steps = [
    async () => {
      await append(unmergedBlocks + 1)
      await vi.waitUntil(() => level.has(Buffer.from('!meta!merged')), 60_000)
    },
    () => log.trim('orders', { before: 11 }),
  ]
  const [getNow, getMany] = [level.getNow.bind(level), level.getMany.bind(level)]
  let isInStep = false
  const isDue = ([key]: readonly unknown[]) =>
    !isInStep && steps.length > 0 && Buffer.from(key as Uint8Array).includes('!events!')
  vi.spyOn(level, 'getNow').mockImplementation((keys, ...rest) =>
    isDue(keys) ? undefined : getNow(keys, ...rest),
  )
  vi.spyOn(level, 'getMany').mockImplementation(async (keys, options) => {
    if (isDue(keys)) {
      isInStep = true
      await steps.shift()!()
      isInStep = false
    }
    return getMany(keys, options)
  })
  const events = await log.read('orders', { match: { tags: [`part:${mergedBlocks}`] } }).toArray()
  expect(steps).toEqual([])
  expect(events.map(({ sequence }) => sequence)).toEqual([11, 12, 13, 14, 15, 16, 17, 18, 19, 20])
})
