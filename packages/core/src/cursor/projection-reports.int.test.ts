import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { range } from '../../conformance/support.js'
import { EventLog } from '../event-log.js'
import { countedEventsMax, errorTextMax, projectionsMax } from '../limits.js'

const ok = { version: 1, state: 'ok' } as const

test('the log refuses a projection beyond its limit, also among reports that arrive together', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const reports = range(0, projectionsMax).map((name) => log.reportProjection('a', `${name}`, ok))
  const refused = (await Promise.allSettled(reports)).filter(({ status }) => status === 'rejected')
  expect(refused).toMatchObject([{ reason: { code: 'GOETHE_LIMIT' } }])
  await log.reportProjection('a', '1', ok)
  await log.reportProjection('a', '1', null)
  await log.reportProjection('a', 'another', ok)
})

test('the lag of a projection with a query is partial beyond the limit, and a long message is cut', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append(
    'a',
    range(0, countedEventsMax).map(() => ({ type: 'Paid' })),
  )
  const error = { message: 'x'.repeat(errorTextMax + 1), attempts: 1 }
  await log.reportProjection('a', 'all', ok)
  await log.reportProjection('a', 'paid', { ...ok, match: { types: ['Paid'] }, error })
  expect(await log.projections()).toMatchObject([
    { lag: countedEventsMax + 1, isLagPartial: false },
    { lag: countedEventsMax, isLagPartial: true, lastError: { message: 'x'.repeat(errorTextMax) } },
  ])
})
