import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { EventLog } from '../../event-log.js'
import { deletesPerBatch } from '../tuning.js'

it('a trim respects a cursor that begins to keep events meanwhile', async () => {
  const database = new MemoryLevel()
  await using log = await EventLog.open(database)
  const count = 5 * deletesPerBatch
  for (let at = 0; at < count; at++) await log.append('orders', new Uint8Array(1))
  const [kept] = await log.read('orders', { from: 3 * deletesPerBatch, limit: 1 }).toArray()
  let committed: Promise<unknown> | undefined
  database.on('write', () => {
    // After the first step of the trim.
    committed ??= log.cursor('orders', 'late', { hold: true }).commit(kept!)
  })
  const result = await log.trim('orders', { before: count })
  await committed
  expect(result).toMatchObject({ throughSequence: kept!.sequence, heldBy: 'late' })
  const [first] = await log.read('orders', { limit: 1 }).toArray()
  expect(first!.sequence).toBe(kept!.sequence + 1)
})
