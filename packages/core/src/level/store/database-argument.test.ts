import { expect, it } from 'vitest'
import { type AnyDatabase, EventLog } from '../../index.js'

it.each([
  [':memory:', 'new MemoryLevel()'],
  ['./data', 'call openLog'],
  [null, 'got null'],
  [{ supports: { bufferKeys: true } }, 'Replace levelup'],
])('EventLog.open(%j) names the remedy', async (database, advice) => {
  await expect(EventLog.open(database as unknown as AnyDatabase)).rejects.toMatchObject({
    name: 'ArgumentError',
    message: expect.stringContaining(advice) as string,
  })
})
