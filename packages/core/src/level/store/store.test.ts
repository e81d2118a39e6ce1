import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { EventLog } from '../../index.js'

it('a store of an old package is refused with the versions that work, and closed', async () => {
  const database = new MemoryLevel()
  // The features that abstract-level 1 declares; it has no `write` event.
  Object.assign(database.supports, { events: { put: true, del: true, batch: true } })
  await expect(EventLog.open(database)).rejects.toMatchObject({
    code: 'GOETHE_INVALID_STORE',
    message: expect.stringContaining('The package of the store is too old') as string,
  })
  expect(database.status).toBe('closed')
})

it('a store without keys of bytes is refused', async () => {
  const database = new MemoryLevel()
  Object.assign(database.supports, { encodings: { utf8: true } })
  await expect(EventLog.open(database)).rejects.toMatchObject({
    code: 'GOETHE_INVALID_STORE',
    message: 'The store does not support binary keys; use one that does, such as classic-level',
  })
})
