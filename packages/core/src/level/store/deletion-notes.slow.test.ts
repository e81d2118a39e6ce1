import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { problemsOf } from '../../../tests-support/problems.js'
import { EventLog } from '../../index.js'
import { deletionNoteMs } from '../../contract/limits.js'
import { manualClock } from '../../testing.js'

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

it('a restore keeps the notes, of a full backup and of an incremental one', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await using copy = await EventLog.open(new MemoryLevel())
  const topics = Array.from({ length: 1002 }, (_, at) => `order-${1000 + at}`)
  let lastId = 0n
  for (const some of [topics.slice(0, -1), topics.slice(-1)]) {
    for (const topic of some) {
      lastId = (await log.append(topic, 'one')).lastId
      await log.deleteTopic(topic)
    }
    const chunks: Uint8Array[] = []
    await log.exportTo((chunk) => void chunks.push(chunk), { after: copy.status().lastId })
    await copy.importFrom(ReadableStream.from(chunks))
  }
  expect(await copy.topics({ deletedAfter: 0n, limit: 2000 })).toEqual(topics)
  expect(await copy.topics({ deletedAfter: lastId - 1n })).toEqual(['order-2001'])
  expect(await problemsOf(copy)).toEqual([])
})
