/** Recurring events, and scheduled events that run before their time. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { WaitingEvent } from '../src/contract/api/waiting-event.js'
import { assert, assertArgumentError, assertEqual } from './assert.js'
import { appended, settle } from './schedule-waits.js'
import type { Suite } from './suite.js'
import { assertSound, eventsOf, range, texts } from './support.js'

const everyMs = 3_600_000
const hourly = { key: 'k', everyMs }
const leapDays = { cron: '30 2 29 2 *', timeZone: 'Asia/Tokyo' }

const yearMs = 365 * 24 * everyMs

async function waiting(log: EventLogApi): Promise<WaitingEvent> {
  return (await log.scheduled('a', { consistency: 'linearizable' }))[0]!
}

export function recurrenceTests({ test }: Suite): void {
  test(
    'appends each occurrence once, and one for all of a pause',
    { needs: ['clock'] },
    async ({ log, clock }) => {
      await log.schedule('a', { type: 'Due', metadata: { by: 1 } }, hourly)
      const { at, recurrence } = await waiting(log)
      assertEqual(recurrence, { everyMs })
      const hour = (count: number): string => new Date(at.getTime() + count * everyMs).toJSON()
      clock.advance(everyMs)
      await appended(log, 'a', 1)
      clock.advance(3.5 * everyMs)
      await settle(log)
      assertEqual(
        (await eventsOf(log, 'a')).map(({ metadata }) => metadata),
        [
          { by: 1, occurrence: { key: 'k', at: hour(0), lastAt: hour(0) } },
          { by: 1, occurrence: { key: 'k', at: hour(1), lastAt: hour(3) } },
        ],
      )
      assertEqual((await waiting(log)).at.toJSON(), hour(4))
      await assertSound(log)
    },
  )

  test('the same recurrence keeps the next time, whatever the content', async ({ log }) => {
    await log.schedule('a', 'old', { key: 'k', ...leapDays })
    const first = await waiting(log)
    assertEqual([first.recurrence, first.at.toJSON().slice(5, 16)], [leapDays, '02-28T17:30'])
    await log.runScheduled('a', first.position)
    const { position } = await waiting(log)
    const schedule = [{ topic: 'a', key: 'k', event: 'new', ...leapDays }]
    await Promise.all([1, 2].map(() => log.append('b', 'started', { schedule })))
    const kept = await waiting(log)
    assertEqual([kept.position, kept.text()], [position, 'new'])
    await log.append('a', [], { schedule, unschedule: [{ key: 'k' }] })
    assertEqual((await waiting(log)).at.toJSON(), first.at.toJSON())
    await log.schedule('a', 'new', { key: 'k', cron: leapDays.cron })
    assertEqual((await waiting(log)).at.toJSON().slice(5, 16), '02-29T02:30')
  })

  for (const isFirstStart of [true, false]) {
    test(
      `a recurrence starts anew after ${isFirstStart ? 'its first' : 'a later'} start with a clock that was ahead`,
      { needs: ['clock'] },
      async ({ log, clock }) => {
        const start = clock.now()
        const nextHour = async (): Promise<number> => {
          await log.schedule('a', 'due', hourly)
          return ((await waiting(log)).at.getTime() - Number(start / 1_000_000n)) / everyMs
        }
        if (!isFirstStart) await nextHour()
        clock.advance(yearMs)
        await nextHour()
        if (!isFirstStart) await appended(log, 'a', 1)
        clock.set(start)
        assertEqual(await nextHour(), 1)
        // The trace of the wrong clock stays, but later starts keep the time again.
        for (const _ of [1, 2, 3]) await log.runScheduled('a', (await waiting(log)).position)
        assertEqual(await nextHour(), 4)
        const { length } = await eventsOf(log, 'a')
        clock.advance(4 * everyMs)
        await appended(log, 'a', length + 1)
      },
    )
  }

  test('an abbreviation of a time zone is refused, unless it has one meaning', async ({ log }) => {
    const schedule = (timeZone: string): Promise<void> =>
      log.schedule('a', 'due', { key: 'k', cron: '0 9 29 2 *', timeZone })
    await assertArgumentError(() => schedule('BST'))
    await assertArgumentError(() => log.histogram('a', { timeZone: 'BST' }))
    for (const timeZone of ['CET', 'Europe/Berlin', '+01:00']) {
      await schedule(timeZone)
      assertEqual((await waiting(log)).at.toJSON().slice(11, 16), '08:00')
    }
  })

  test('an unless on other topics keeps the next time, but not the position', async ({ log }) => {
    await log.schedule('a', 'due', { ...hourly, unless: { in: 'b' } })
    const { at, position } = await waiting(log)
    await log.schedule('a', 'due', { ...hourly, unless: { in: 'c' } })
    assertEqual(await log.runScheduled('a', position), 'gone')
    assertEqual((await waiting(log)).at.getTime(), at.getTime())
  })

  test('unless skips occurrences, and the schedule stays', async ({ log }) => {
    const { lastId } = await log.append('b', 'paused')
    await log.schedule('a', 'due', { ...hourly, unless: { in: 'b' } })
    const run = async () => log.runScheduled('a', (await waiting(log)).position)
    assertEqual([await run(), await run()], ['skipped', 'skipped'])
    await log.schedule('a', 'due', { ...hourly, unless: { in: 'b', after: lastId } })
    assertEqual([await run(), texts(await eventsOf(log, 'a'))], ['appended', ['due']])
  })

  test('a redaction and a deletion end a recurring event', async ({ log }) => {
    for (const topic of ['a', 'b']) await log.schedule(topic, { tags: [topic] }, hourly)
    await log.runScheduled('a', (await waiting(log)).position)
    await log.redact('*', { match: { tags: ['a'] }, reason: 'asked', keepTags: [] })
    await log.deleteTopic('b')
    assertEqual(await log.scheduled('*', { consistency: 'linearizable' }), [])
  })

  test('refuses a wrong recurrence with its append, and keeps the other calls in order', async ({
    log,
  }) => {
    const wrong = [
      { everyMs: 999 },
      { everyMs, delayMs: 0 },
      { everyMs, cron: '@daily' },
      { everyMs, timeZone: 'UTC' },
      { cron: '@daily', timeZone: 'Europe/Weimar' },
      { cron: '61 * * * *' },
      { cron: '0 0 30 2 *' },
    ]
    const many = range(0, 100).map((at) => ({
      key: `${at}`,
      event: '',
      cron: `${at % 60} ${at % 23} 29 2 *`,
    }))
    await Promise.all([
      log.schedule('a', '', { key: 'undone', delayMs: everyMs }),
      ...wrong.map((rule) =>
        assertArgumentError(() => log.schedule('a', '', { key: 'k', ...rule })),
      ),
      ...many.map(({ key, cron }) => log.schedule('a', '', { key, cron })),
      log.unschedule('a', 'undone'),
      assertArgumentError(() => log.append('a', 'refused', { schedule: many })),
      assertArgumentError(() => log.schedule('a', { metadata: { a: 'a'.repeat(65_000) } }, hourly)),
    ])
    assertEqual((await log.scheduled('a', { consistency: 'linearizable' })).length, many.length)
    assertEqual(await eventsOf(log, 'a'), [])
  })
}

export function runTests({ test }: Suite): void {
  test('runs a scheduled event now, once however often it is asked', async ({ log }) => {
    for (const options of [{ key: 'k', delayMs: everyMs }, hourly]) {
      await log.schedule('a', 'due', options)
      const { position, at } = await waiting(log)
      await assertArgumentError(() => log.runScheduled('b', position))
      await assertArgumentError(() => log.runScheduled('a', 'k'))
      const outcomes = await Promise.all([1, 2].map(() => log.runScheduled('a', position)))
      assertEqual(outcomes.sort(), ['appended', 'gone'])
      assert((await eventsOf(log, 'a')).at(-1)!.time < at, 'the event has an id in the future')
      assertEqual(
        (await waiting(log))?.at.getTime(),
        options === hourly ? at.getTime() + everyMs : undefined,
      )
    }
    assertEqual(texts(await eventsOf(log, 'a')), ['due', 'due'])
    await assertSound(log)
  })
}
