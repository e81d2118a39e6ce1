/** Metrics and the console list the cursors all the time, so a cursor that is behind must cost the list little. */
import { EventLog } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { countReads } from '../tests-support/read-counts.js'
import { logDatabase } from './index.js'

// The store reads at once only while that is fast.
beforeEach(() => void vi.spyOn(performance, 'now').mockReturnValue(0))
afterEach(() => void vi.restoreAllMocks())

it('a list opens no iterator for each cursor, and leaves out redacted events', async () => {
  await using folder = await tempFolder()
  const [level, clock] = [logDatabase(folder.path), manualClock()]
  await using log = await EventLog.open(level, { clock, durability: 'os', cacheBytesMax: 0 })
  const times: Date[] = []
  for (let batch = 0; batch < 20; batch++) {
    clock.advance(1000)
    const events = new Array(100).fill({ tags: [`batch:${batch}`], payload: 'x'.repeat(100) })
    await log.append('orders', events)
    times.push((await log.seek('orders', 100 * batch + 1))!.time)
  }
  const countsOf = countReads(level)
  const iteratorsWith = async (count: number): Promise<number> => {
    for (let at = 0; at < count; at++)
      await log.cursor('orders', `reader-${10 + at}`).seek(100 * at + 50)
    return (await countsOf(() => log.cursors())).iterators
  }
  const few = await iteratorsWith(2)
  expect(await iteratorsWith(20)).toBe(few)
  expect(await log.cursors()).toMatchObject(
    times.map((oldestWaitingAt, at) => ({ waiting: 1951 - 100 * at, oldestWaitingAt })),
  )

  await log.redact('orders', { match: { tags: ['batch:0'] }, reason: 'Cancelled', keepTags: [] })
  expect((await log.cursors())[0]).toMatchObject({ waiting: 1900, oldestWaitingAt: times[1] })
})
