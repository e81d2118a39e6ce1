/** What scheduled events do after a clock that was ahead has been corrected. */
import type { EventLogApi } from '../src/contract/api/api.js'
import { silenceWarnings } from '../src/contract/warnings/warn.js'
import { assertEqual } from './assert.js'
import type { Subject, Suite, TestBody } from './suite.js'
import { assertSound, eventsOf } from './support.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs
const nightly = { key: 'nightly', cron: '0 3 * * *' }
const needs = ['clock', 'inProcess'] as const

export function wrongClockTests({ group, test }: Suite): void {
  group('schedule: after a wrong clock', () => {
    test(
      'recurring events go on from the corrected time',
      { needs },
      silently(async (s) => {
        await s.log.schedule('a', 'night', nightly)
        await s.log.schedule('b', 'hour', { key: 'hourly', everyMs: hourMs })
        await showTime(s, '2027-01-01')
        await showTime(s, '2026-01-01T00:05Z')
        assertEqual(await dueTimes(s.log), ['2026-01-01T01:05', '2026-01-01T03:00'])
        await showTime(s, '2026-01-01T03:00Z')
        assertEqual((await eventsOf(s.log, 'a')).length, 2)
        assertEqual(await dueTimes(s.log), ['2026-01-01T03:05', '2026-01-02T03:00'])
        await assertSound(s.log)
      }),
    )

    test(
      'they do so after a restart',
      { needs: [...needs, 'reopen'] },
      silently(async (s) => {
        await s.log.schedule('a', 'night', nightly)
        await showTime(s, '2027-01-01')
        await s.log.close()
        s.clock.set(new Date('2026-01-01T00:05Z'))
        await s.reopen()
        await s.inProcess.appendDue()
        assertEqual(await dueTimes(s.log), ['2026-01-01T03:00'])
      }),
    )

    test('they do so if their condition has skipped the wrong time', { needs }, async (s) => {
      await s.log.append('b', 'paused')
      await s.log.schedule('a', 'night', { ...nightly, unless: { in: 'b' } })
      await showTime(s, '2027-01-01')
      await showTime(s, '2026-01-01T00:05Z')
      assertEqual(await dueTimes(s.log), ['2026-01-01T03:00'])
    })

    test(
      'no occurrence comes twice after an error of less than a day',
      { needs },
      silently(async (s) => {
        await s.log.schedule('a', 'night', nightly)
        await showTime(s, '2026-01-01T23:00Z')
        await showTime(s, '2026-01-01T00:05Z')
        await showTime(s, '2026-01-01T04:00Z')
        assertEqual((await eventsOf(s.log, 'a')).length, 1)
        assertEqual(await dueTimes(s.log), ['2026-01-02T03:00'])
      }),
    )

    test(
      'an event keeps its time if the wrong clock has not reached it',
      { needs },
      silently(async (s) => {
        await s.log.schedule('a', 'year', { key: 'yearly', cron: '0 0 1 6 *' })
        await s.log.runScheduled('a', (await s.log.scheduled('a'))[0]!.position)
        await s.log.schedule('b', 'quarter', { key: 'quarterly', everyMs: 90 * dayMs })
        await showTime(s, '2026-02-01')
        await showTime(s, '2026-01-01T00:05Z')
        assertEqual(await dueTimes(s.log), ['2026-04-01T00:00', '2027-06-01T00:00'])
      }),
    )

    test(
      'an event that comes once never comes early',
      { needs },
      silently(async (s) => {
        await s.log.schedule('a', 'deadline', { key: 'once', delayMs: 30 * dayMs })
        await showTime(s, '2020-01-01')
        await showTime(s, '2026-01-01T00:05Z')
        assertEqual(await dueTimes(s.log), ['2026-01-31T00:00'])
      }),
    )
  })
}

function silently(body: TestBody): TestBody {
  return async (subject) => {
    const undo = silenceWarnings('GOETHE_CLOCK_BEHIND')
    await body(subject).finally(undo)
  }
}

/** Sets the clock, and lets the log see that time. */
async function showTime({ clock, inProcess }: Subject, time: string): Promise<void> {
  clock.set(new Date(time))
  await inProcess.appendDue()
}

async function dueTimes(log: EventLogApi): Promise<string[]> {
  return (await log.scheduled('*')).map(({ at }) => at.toISOString().slice(0, 16))
}
