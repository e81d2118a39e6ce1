import { join } from 'node:path'
import { EventLog } from '@goethe/core'
import { ClassicLevel } from 'classic-level'
import { beforeEach, expect, it } from 'vitest'
import { problemsOf } from '../../core/tests-support/problems.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { filesWith } from '../tests-support/files-with.js'
import { openLog, repairLog } from './index.js'

const secret = 'Gretchen'
const event = { tags: ['person:4'], payload: secret.repeat(500) }
const later = new Date('2400-01-01')

let directory: string
beforeEach(async () => {
  const folder = await tempFolder()
  directory = join(folder.path, 'log')
  return () => folder[Symbol.asyncDispose]()
})

const stores = {
  segments: () => openLog(directory, { durability: 'os' }),
  ClassicLevel: () => EventLog.open(new ClassicLevel(directory), { durability: 'os' }),
}

it.for([
  ['redact', 'segments'],
  ['redact', 'ClassicLevel'],
  ['deleteTopic', 'segments'],
] as const)('%s erases what waits or has waited from the files of %s', async ([call, store]) => {
  const first = await stores[store]()
  await first.schedule('people', event, { key: 'appended', delayMs: 0 })
  for (const key of ['waiting', 'replaced', 'removed'])
    await first.schedule('people', event, { key, at: later })
  await first.schedule('people', 'other', { key: 'replaced', at: later })
  await first.unschedule('people', 'removed')
  await first.appendDue()
  await first.close()
  await using log = await stores[store]()
  expect(filesWith(directory, secret)).not.toEqual([])
  if (call === 'deleteTopic') await log.deleteTopic('people')
  else await log.redact('*', { match: { tags: event.tags }, reason: 'asked', keepTags: [] })
  await log.waitForErasure()
  expect(filesWith(directory, secret)).toEqual([])
})

it('deleteTopic erases what has waited in a topic that never had an event', async () => {
  await using log = await stores.segments()
  await log.schedule('people', event, { key: 'removed', at: later })
  await log.unschedule('people', 'removed')
  await expect(log.deleteTopic('people')).rejects.toMatchObject({ code: 'GOETHE_TOPIC_NOT_FOUND' })
  await log.waitForErasure()
  expect(filesWith(directory, secret)).toEqual([])
})

it('a repair keeps scheduled events with their order, and reports a damaged one', async () => {
  const first = await stores.ClassicLevel()
  const schedule = ['c', 'b', 'a'].map((key) => ({ event: key, key, at: later }))
  await first.append('people', 'stored', { schedule })
  await first.close()
  const database = new ClassicLevel(directory)
  await database.put('!meta!waiting:people:b', 'damaged')
  await database.clear({ gte: '!meta!due:', lt: '!meta!due;' })
  await database.close()
  const to = `${directory}-repaired`
  const { unknown } = await repairLog(directory, { to })
  expect(unknown).toEqual([{ topic: 'people', message: "The scheduled event 'b' is lost" }])
  await using log = await openLog(to)
  expect((await log.scheduled('*')).map(({ key }) => key)).toEqual(['c', 'a'])
  expect(await problemsOf(log)).toEqual([])
})
