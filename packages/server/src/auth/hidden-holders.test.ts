import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { authorized } from './authorized-log.js'

test.for([
  ['a', '(hidden)'],
  ['a*', 'audit'],
] as const)('a caller with permissions on %s sees the holder as %s', async ([topics, heldBy]) => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('a', 'held')
  await log.setHold({ prefix: 'a' }, 'audit', true)
  const mine = authorized(log, { name: 'me', grants: [{ topics, rights: ['read', 'admin'] }] })
  expect(await mine.previewRemoval('a', { before: 'end' })).toMatchObject({ heldBy })
  expect(await mine.trim('a', { before: 'end' })).toMatchObject({ heldBy })
  await expect(mine.deleteTopic('a', { ifUnused: true })).rejects.toThrow(`consumer '${heldBy}'`)
})
