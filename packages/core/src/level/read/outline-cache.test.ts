/** Writes that the store shows before it reports them. The store's `cached-pages.int.test.ts` tests the other rules. */
import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { FaultyLevel } from '../../../tests-support/faulty-level.js'
import { EventLog } from '../../index.js'

it('a seek does not return an event that another read has seen trimmed', async () => {
  const level = new FaultyLevel(new MemoryLevel())
  await using log = await EventLog.open(level)
  const { firstId } = await log.append('orders', 'one')
  await log.append('orders', 'two')
  await log.seek('orders', firstId)
  const seen: unknown[] = []
  level.faults.write = async (operations, write) => {
    level.faults.write = undefined
    await write(operations)
    seen.push((await log.read('orders').toArray())[0]?.text())
    seen.push((await log.seek('orders', firstId))?.text())
  }
  await log.trim('orders', { before: 2 })
  expect(seen).toEqual(['two', 'two'])
})
