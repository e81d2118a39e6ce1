import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { memoryLog } from '../../../client/tests-support/test-server.js'
import { giveUp } from '../../../core/conformance/give-up.js'
import { letterFindings } from './doctor-letters.js'

test('the doctor names a topic whose first event keeps default dead letters', async () => {
  await using log = await memoryLog({ clock: manualClock(new Date('2020-01-01')) })
  const deadLetter = { topic: 'jobs', id: '1', sequence: 1, consumer: 'mailer', attempts: 1 }
  const earlier = { payload: 'earlier', metadata: { deadLetter } }
  await log.append('jobs/dead-letters', earlier, { keepRecords: true })
  await log.append('jobs', 'bad')
  await giveUp(log, 'jobs', 1)
  expect(await letterFindings(log)).toEqual([])
  await log.trim('jobs', { before: 'end' })
  expect(await letterFindings(log)).toMatchObject([
    { message: expect.stringContaining('originals are gone: jobs/dead-letters.') },
  ])
  await log.setRetention('jobs', { bytes: 1_000_000 })
  expect(await letterFindings(log)).toHaveLength(1)
  await log.setRetention('jobs/dead-letters', null)
  expect(await letterFindings(log)).toEqual([])
})
