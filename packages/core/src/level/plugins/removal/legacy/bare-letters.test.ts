import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { EventLog } from '../../../../index.js'

it('does not finish a deletion while a dead letter without an origin is left', async () => {
  const database = new MemoryLevel<string, string>()
  await using log = await EventLog.open(database)
  await log.append('a', 'secret')
  // Release 0.13 stores such a dead letter as a payload, and a note whose record is only a checksum.
  await log.append('dead', 'secret')
  await database.put('!meta!bare:a:dead', '\0\0\0\0')
  await expect(log.deleteTopic('a')).rejects.toThrow("trim 'dead' before sequence 2")
  await log.trim('dead', { before: 2 })
  await log.deleteTopic('a')
  expect((await database.iterator().all()).join()).not.toMatch(/secret|bare:/)
})
