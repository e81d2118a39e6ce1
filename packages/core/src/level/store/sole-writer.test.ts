import { MemoryLevel } from 'memory-level'
import { MemoryLevel as MemoryLevel1 } from 'memory-level-1'
import { expect, it, vi } from 'vitest'
import { type AnyDatabase, EventLog } from '../../index.js'

function permanent(database: AnyDatabase): AnyDatabase {
  Object.assign(database.supports, { permanence: true })
  return database
}

it('a store without a lock opens only for a sole writer, or for reading', async () => {
  const database = permanent(new MemoryLevel1())
  await expect(EventLog.open(database)).rejects.toMatchObject({
    code: 'GOETHE_INVALID_STORE',
    message: expect.stringContaining('soleWriter: true') as string,
  })
  expect(database.status).toBe('closed')
  {
    await using log = await EventLog.open(database, { soleWriter: true })
    await log.append('orders', 'Faust')
  }
  await using reader = await EventLog.open(database, { readOnly: true })
  expect(await reader.topics()).toEqual(['orders'])
})

it('a store that release 0.6 opened without a lock gets a warning', async () => {
  using warn = vi.spyOn(console, 'warn').mockReturnValue()
  const database = permanent(new MemoryLevel())
  await (await EventLog.open(database, { soleWriter: true })).close()
  expect(warn).not.toHaveBeenCalled()
  await (await EventLog.open(database)).close()
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('[GOETHE_UNLOCKED_STORE]'))
})
