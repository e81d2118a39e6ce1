import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { printedBy } from '../../../../../conformance/printed-warnings.js'
import { EventLog } from '../../../../index.js'
import { manualClock } from '../../../../testing.js'
import { keyspaces } from '../../../store/keyspace.js'
import { agedEventsMax } from '../tuning.js'

const dayMs = 86_400_000
const time = '2019-05-03'

/** A closed log with a backfill that is too old, and that has arrived two days ago. */
async function withBackfill(count: number) {
  const [database, clock] = [new MemoryLevel(), manualClock()]
  const open = (retentionIntervalMs = 20 * dayMs) =>
    EventLog.open(database, { clock, retentionIntervalMs })
  await using log = await open()
  await log.append('scans', Array<string>(count).fill('old'), { time })
  await log.setRetention('scans', { ageMs: 30 * dayMs })
  clock.advance(2 * dayMs)
  await log.append('scans', 'young')
  return { database, clock, open }
}

async function countAfterRun(log: EventLog): Promise<number> {
  await log.enforceRetention()
  return (await log.describe('scans')).count
}

test('one run removes a backfill that is longer than one search', async () => {
  await using log = await (await withBackfill(agedEventsMax + 2)).open()
  expect(await countAfterRun(log)).toBe(1)
})

test('the run of a short process removes a backfill', async () => {
  const { open } = await withBackfill(2)
  const short = await open(60_000)
  await short.append('other', 'one')
  await short.close()
  await using log = await open()
  expect((await log.describe('scans')).count).toBe(1)
})

test('an upgrade gives a backfill one day, also across a restart, and names its topic', async () => {
  const { database, clock, open } = await withBackfill(1)
  await database.open()
  // The last release does not write this entry.
  await database.del(keyspaces('').meta.key('ages'), { keyEncoding: 'view' })
  const printed = await printedBy(async (text) => {
    await using first = await open()
    expect(await countAfterRun(first)).toBe(2)
    clock.advance(dayMs - 1)
    expect(await countAfterRun(first)).toBe(2)
    expect((await first.describe('scans')).earliestTime).toEqual(new Date(time))
    expect(await text).toMatch(/'scans' .* at 2026-01-04T00:00:00.000Z/)
  })
  expect(printed).toEqual(['GOETHE_EXPIRED_BACKFILL'])
  clock.advance(2)
  await using second = await open()
  expect(await countAfterRun(second)).toBe(1)
})

test('an upgrade names each topic whose late events go more than a day earlier', async () => {
  const [database, clock] = [new MemoryLevel(), manualClock()]
  const open = (retentionIntervalMs: number) =>
    EventLog.open(database, { clock, retentionIntervalMs })
  {
    await using log = await open(90 * dayMs)
    for (const topic of ['steady', 'behind', 'delayed', 'between'])
      await log.setRetention(topic, { ageMs: 30 * dayMs })
    for (let day = 0; day < 30; day++, clock.advance(dayMs)) {
      await log.append('steady', 'a', { time: '-20d' })
      await log.append('delayed', 'a', { time: '-5s' })
      // Retention redacts the second event, which stands between live ones by its id and by its time.
      for (const time of day === 25 ? ['now', '-60h', 'now'] : ['now'])
        await log.append('between', 'a', { time })
      if (day < 20 || day === 25) await log.append('behind', 'a', day === 25 ? { time } : {})
    }
  }
  await database.open()
  await database.del(keyspaces('').meta.key('ages'), { keyEncoding: 'view' })
  // This process runs retention only when it closes.
  const printed = await printedBy(async () => {
    await using log = await open(60_000)
    await log.append('other', 'a')
  })
  expect(printed).toEqual(Array(3).fill('GOETHE_EXPIRED_BACKFILL'))
})
