/** Metrics and the console list the cursors all the time, so a cursor that is behind must cost the list little. */
import { EventLog } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { type Counts, countReads } from '../tests-support/read-counts.js'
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

/** The reads of a list, in a log with two rounds of events in ten topics for each tenant, and a cursor between the rounds. */
async function listReads(tenants: number, prefixOf: (tenant: number) => string): Promise<Counts> {
  await using folder = await tempFolder()
  const level = logDatabase(folder.path)
  await using log = await EventLog.open(level, { clock: manualClock(), durability: 'os' })
  const topics = Array.from({ length: 10 * tenants }, (_, n) => `tenant-${n % tenants}/${n}`)
  for (const topic of topics) await log.append(topic, 'first')
  for (let tenant = 0; tenant < tenants; tenant++)
    await log.cursor({ prefix: prefixOf(tenant) }, `reader-${tenant}`).seek('end')
  for (const topic of topics) await log.append(topic, 'second')
  const cursors = await log.cursors()
  expect(cursors).toHaveLength(tenants)
  const lag = topics.filter((topic) => topic.startsWith(prefixOf(0))).length
  for (const cursor of cursors) expect(cursor).toMatchObject({ lag, waiting: lag })
  return await countReads(level)(() => log.cursors())
}

it('the entries that a list reads for a cursor do not grow with the topics of other prefixes', async () => {
  const own = (tenant: number): string => `tenant-${tenant}/`
  const [few, many] = [await listReads(40, own), await listReads(80, own)]
  expect(many.entries / 80).toBeLessThan((1.1 * few.entries) / 40)
})

it('cursors of the same topics at the same position share the search in each topic', async () => {
  const { iterators } = await listReads(10, () => 'tenant-')
  expect(iterators).toBeLessThan(2 * 100)
})
