import { MemoryLevel } from 'memory-level'
import { MemoryLevel as MemoryLevel1 } from 'memory-level-1'
import { expect, it } from 'vitest'
import { type AnyDatabase, EventLog } from '../../index.js'

function permanent(database: AnyDatabase): AnyDatabase {
  Object.assign(database.supports, { permanence: true })
  return database
}

it.each([
  ['1', () => new MemoryLevel1()],
  ['3', () => new MemoryLevel()],
])(
  'a store of abstract-level %s without a lock opens only for a sole writer, or for reading',
  async (_, create) => {
    const database = permanent(create())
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
  },
)
