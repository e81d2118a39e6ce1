import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { EventLog } from '../index.js'
import { deletionNoteMs } from '../limits.js'
import { manualClock } from '../testing.js'

it('a deletion drops the notes that have expired', async () => {
  const clock = manualClock()
  await using log = await EventLog.open(new MemoryLevel(), { clock })
  for (const topic of ['a', 'b', 'c']) {
    clock.advance(deletionNoteMs - 1000)
    await log.append(topic, 'one')
    await log.deleteTopic(topic)
  }
  expect(await log.topics({ deletedAfter: 0n })).toEqual(['b', 'c'])
})

it('two deletions of a topic at once leave its note', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('a', 'one')
  await Promise.all([log.deleteTopic('a'), log.deleteTopic('a')])
  expect(await log.topics({ deletedAfter: 0n })).toEqual(['a'])
})
