import { join } from 'node:path'
import { expireTopics } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { openLog } from '@goethe/store'
import { expect, onTestFinished, test, vi } from 'vitest'
import { temporaryFolder } from '../../tests-support/temporary-folder.js'
import { expiryPlan } from './expiry-plan.js'

test('a dry run of many topics lists the cursors a few times, and finds each kind of hold', async () => {
  const { folder, remove } = await temporaryFolder()
  onTestFinished(remove)
  const clock = manualClock()
  await using log = await openLog(join(folder, 'log'), { durability: 'os', clock })
  const topics = Array.from({ length: 40 }, (_, number) => `s-${number + 10}`)
  await log.appendAll(topics.map((topic) => ({ topic, payloads: ['a', 'b'] })))
  clock.advance(2000)
  await log.setHold('s-29', 'one', true)
  await log.setHold(['s-28', 's-35'], 'list', true)
  await log.setHold({ prefix: 's-4' }, 'prefix', true)
  await log.cursor('*', 'lagging').seek('start')
  const cursors = vi.spyOn(log, 'cursors')
  const options = { ageMs: 1000, clock, deleteEmpty: true }
  const planned = await expireTopics(expiryPlan(log).dryLog, 's-', options)
  expect(cursors.mock.calls.length).toBeLessThan(7)
  expect(planned).toEqual({ events: 54, topics: 27, held: 13 })
  expect(await expireTopics(log, 's-', options)).toEqual(planned)
})
