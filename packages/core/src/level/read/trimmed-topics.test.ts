import { MemoryLevel } from 'memory-level'
import { expect, it, vi } from 'vitest'
import { EventLog } from '../../index.js'
import { Store } from '../store/store.js'
import { TrimmedTopics } from './trimmed-topics.js'
import { knownTrimsMax } from './tuning.js'

it('lists trimmed topics without a second scan, and follows trims and deletions', async () => {
  const level = new MemoryLevel()
  const first = await EventLog.open(level)
  const receipts = await first.appendAll(
    ['a/1', 'a/2', 'a/3', 'b'].map((topic) => ({ topic, payloads: 'event' })),
  )
  await first.trim('a/3', { before: 'end' })
  await first.close()
  await level.open()
  await using log = await EventLog.open(level)
  const list = (options = {}) =>
    log.topics({ prefix: 'a/', trimmedAfter: 0n, limit: 5, ...options })
  expect(await list()).toEqual(['a/3'])
  for (const topic of ['b', 'a/2', 'a/1']) await log.trim(topic, { before: 'end' })
  await log.deleteTopic('a/2')
  using scan = vi.spyOn(Store.prototype, 'scan')
  using getMany = vi.spyOn(Store.prototype, 'getMany')
  expect(await list()).toEqual(['a/1', 'a/3'])
  expect(getMany.mock.calls.flatMap(([keys]) => keys)).toHaveLength(2)
  expect(await list({ limit: 1 })).toEqual(['a/1'])
  expect(await list({ after: 'a/1', limit: 1 })).toEqual(['a/3'])
  expect(await list({ trimmedAfter: receipts[0]!.lastId })).toEqual(['a/3'])
  expect(scan).not.toHaveBeenCalled()
})

it('finds a trimmed topic that it has forgotten for many later ones', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  using note = vi.spyOn(TrimmedTopics.prototype, 'note')
  const { lastId } = await log.append('old', 'event')
  await log.trim('old', { before: 'end' })
  expect(await log.topics({ trimmedAfter: 0n })).toEqual(['old'])
  const trimmed = note.mock.contexts[0] as TrimmedTopics
  for (let at = 1; at <= knownTrimsMax; at++) trimmed.note(`deleted-${at}`, lastId + BigInt(at))
  expect(await log.topics({ trimmedAfter: 0n })).toEqual(['old'])
  expect(await log.topics({ trimmedAfter: lastId })).toEqual([])
})
