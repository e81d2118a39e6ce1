import { Cron } from 'croner'
import { expect, test, vi } from 'vitest'
import { Calendar } from './calendar.js'

const berlin = 'Europe/Berlin'

// Successive occurrences of 2027, in UTC.
test.for([
  ['30 2 * * *', berlin, '03-27T01:30 03-28T01:00 03-29T00:30'],
  ['30 2 * * *', berlin, '10-30T00:30 10-31T00:30 11-01T01:30'],
  ['30 2,14 * * *', berlin, '03-27T13:30 03-28T01:00 03-28T12:30'],
  ['30 2,14 * * *', berlin, '10-31T00:30 10-31T13:30'],
  ['0,30 2-3 * * *', berlin, '03-27T02:30 03-28T01:00 03-28T01:30 03-29T00:00'],
  ['*/30 * * * *', berlin, '03-28T00:30 03-28T01:00 03-28T01:30'],
  ['*/30 * * * *', berlin, '10-31T00:00 10-31T00:30 10-31T01:00 10-31T01:30 10-31T02:00'],
  ['@hourly', berlin, '10-31T00:00 10-31T01:00 10-31T02:00'],
  ['@daily', 'America/Santiago', '09-04T04:00 09-05T04:00 09-06T03:00'],
  ['45 1 * * *', 'Australia/Lord_Howe', '04-02T14:45 04-03T14:45 04-04T15:15'],
  ['30 23 * * *', 'America/Nuuk', '03-27T01:30 03-28T01:00 03-29T00:30'],
  ['0 0 L * *', 'UTC', '01-31T00:00 02-28T00:00 03-31T00:00'],
] as const)('%s in %s comes at %s, whenever the log asks', ([cron, timeZone, text]) => {
  const times = text.split(' ').map((time) => Date.parse(`2027-${time}Z`))
  for (const [index, nextMs] of times.slice(1).entries()) {
    const lastMs = times[index]!
    for (const nowMs of [lastMs, lastMs + 1, lastMs + 2_400_000, nextMs - 1000, nextMs - 1]) {
      if (nowMs >= nextMs) continue
      const calendar = new Calendar()
      expect(calendar.next({ cron, timeZone }, nowMs)).toBe(nextMs)
      expect(calendar.last({ cron, timeZone }, nowMs, times[0]!)).toBe(lastMs)
    }
  }
})

test.for([{ cron: '* * * * * *', timeZone: berlin }, { everyMs: 1000 }])(
  'finds the last of billions of occurrences of %o',
  (recurrence) => {
    const lastMs = Date.UTC(2400, 0)
    expect(new Calendar().last(recurrence, lastMs + 999, 0)).toBe(lastMs)
  },
)

test.for([
  '2030-01-01T00:00:00',
  '0 0 0 1 1 * 2030',
  '0 0 1 * +1#5',
  '@reboot',
  '*/0 * * * *',
  ' ',
])("refuses the pattern '%s'", (cron) => {
  expect(() => new Calendar().next({ cron, timeZone: 'UTC' }, 0)).toThrow(
    "'cron' must be a pattern",
  )
})

test('events with one pattern share the search for the end of a pause', () => {
  const calendar = new Calendar()
  const last = (untilMs: number) =>
    calendar.last({ cron: '* * * * *', timeZone: berlin }, untilMs, 0)
  for (let count = 0; count < 3; count++) last(630_000)
  using nextRun = vi.spyOn(Cron.prototype, 'nextRun')
  expect([last(630_001), nextRun.mock.calls.length, last(130_000)]).toEqual([600_000, 0, 120_000])
})

test.for([
  ['* * 2 * 3 0L', undefined],
  ['0 0 31W 2,4 *', undefined],
  ['* * 2 28 3 *', Date.parse('2028-03-28T00:00Z')],
  ['* * 2 * 3 0#4', Date.parse('2030-03-24T01:00Z')],
  ['0 0 * 2 1#5', Date.parse('2044-02-28T23:00Z')],
] as const)("the search for '%s' takes few steps", ([cron, nextMs]) => {
  using dates = vi.spyOn(Date, 'UTC')
  expect(new Calendar().next({ cron, timeZone: berlin }, Date.UTC(2027, 0))).toBe(nextMs)
  expect(dates.mock.calls.length).toBeLessThan(10_000)
})
