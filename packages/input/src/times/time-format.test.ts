import * as fc from 'fast-check'
import { describe, expect, test, vi } from 'vitest'
import { FieldTimes, type TimeOptions, dateText } from './field-time.js'
import { InputError } from '../input-error.js'

const timesWith = (options: TimeOptions = {}) => new FieldTimes(() => undefined, options)

function read(text: string, options: TimeOptions | FieldTimes): string {
  const time = (options instanceof FieldTimes ? options : timesWith(options)).of(text)
  return 'value' in time ? dateText(time.value) : `expected ${time.expected}`
}

describe('a format', () => {
  test.each([
    ['%d.%m.%y', '22.02.18', '2018-02-22T00:00'],
    ['%d.%m.%y', '1.2.70', '1970-02-01T00:00'],
    ['%d.%m.%y', '1.2.68', '2068-02-01T00:00'],
    ['%m/%d/%Y %H:%M', ' 4/3/2024  9:05\t', '2024-04-03T09:05'],
    ['%Y%m%d', '20240304', '2024-03-04T00:00'],
    ['%Y%m%d%H%M%S', '20240304090507', '2024-03-04T09:05:07'],
    ['%d%b%Y', '4MAR2024', '2024-03-04T00:00'],
    ['%A, %B %e, %Y %I:%M %p', 'Monday, March 4, 2024 12:05\u202fAM', '2024-03-04T00:05'],
    ['%b %d %Y %I:%M%p', 'Jul 4 2024 12:05pm', '2024-07-04T12:05'],
    ['%b %d %Y %I:%M%p', 'Jun 4 2024 1:05pm', '2024-06-04T13:05'],
    ['[%d/%b/%Y:%H:%M:%S %z]', '[04/Mar/2024:09:05:07 -0330]', '2024-03-04T12:35:07'],
    ['%d.%m.%Y %H:%M:%S,%f', '04.03.2024 09:05:07,25', '2024-03-04T09:05:07.250'],
    ['%Y年%m月%d日', '2024年3月4日', '2024-03-04T00:00'],
    ['%b %Y', 'Mar 2024', '2024-03-01T00:00'],
    ['%Y', '2024', '2024-01-01T00:00'],
    ['%F %T.%f %Z', '2024-06-03 10:00:00.250 CEST', '2024-06-03T08:00:00.250'],
    ['%a %h %e %T %Z %Y', 'Mon Mar  4 09:05:07 ACDT 2024', '2024-03-03T22:35:07'],
    ['%F %T %z %Z', '2024-03-04 09:05:07 +0800 CST', '2024-03-04T01:05:07'],
    ['%D %R %Z', '03/24/23 09:05 +03', '2023-03-24T06:05'],
    ['%d.%m.%Y %H:%M %z', '04.07.2024 18:30 GMT+2', '2024-07-04T16:30'],
    ['%d.%m.%Y %H:%M %Z', '04.07.2024 18:30 UTC+5:30', '2024-07-04T13:00'],
    ['%d.%m.%Y %H:%M (%z)', '04.07.2024 18:30 (UTC-02:00)', '2024-07-04T20:30'],
    ['%d.%m.%Y %H:%M%Z', '04.07.2024 18:30CEST', '2024-07-04T16:30'],
    ['%y%m%d%H%M%S', '230324183000', '2023-03-24T18:30'],
    ['%y%m%d%H%M%S%f', '230324183000250', '2023-03-24T18:30:00.250'],
    ['filetime', '133241562000000000', '2023-03-24T18:30'],
    ['ticks', '638152794000000000', '2023-03-24T18:30'],
    ['unix-ms', '991231120000', '2001-05-30T13:58:40'],
  ])('%s reads %j, and a refusal proposes one that does', (timeFormat, text, time) => {
    expect(read(text, { timeFormat })).toContain(time)
    const proposed = [
      ...timesWith()
        .adviceOn(text)
        .matchAll(/--time-format '(.*?)'/g),
    ]
    expect(proposed.map(([, one]) => read(text, { timeFormat: one! })).join()).toContain(time)
  })

  test.each([
    ['%Y %j %H%M', '2024 60 1830', '2024-02-29T18:30'],
    ['%Y%j', '2024366', '2024-12-31'],
    ['%s', '20240304', '1970-08-23'],
    ['%s', '-86400.5', '1969-12-30T23:59:59.500'],
    ['%d/%m/%y', '31/12/69', '1969-12-31'],
    ['%Y %j', '0050 032', '0050-02-01'],
    ['%s', '1.7E+09', '2023-11-14T22:13:20'],
    ['%F %T +00:00', '2024-03-04 09:05:07 +00:00', '2024-03-04T09:05:07'],
    ['%F %R Etc/UTC', '2024-03-04 09:05 Etc/UTC', '2024-03-04T09:05'],
    ['%F %T GMT', '2024-03-04 09:05:07 GMT', '2024-03-04T09:05:07'],
  ])('%s reads %j', (timeFormat, text, time) => {
    expect(read(text, { timeFormat })).toContain(time)
  })

  test('keeps nanoseconds, and reads a percent sign', () => {
    const times = timesWith({ timeFormat: '%Y%%%m%d %H%M%S.%f' })
    expect(times.of('1970%0101 000001.123456789')).toEqual({ value: 1_123_456_789n })
  })

  test.each([
    ['%m/%d/%Y', '24/03/2022'],
    ['%d/%m/%Y', '29/02/2023'],
    ['%d/%m/%Y', '1/0/2023'],
    ['%d/%m/%Y', '24/03/22'],
    ['%d/%m/%y', '24/03/2022'],
    ['%d/%m/%Y', '31/12/0000'],
    ['%d.%m.%Y', '24/03/2022'],
    ['%d/%m/%Y', '24/03/2022 10:00'],
    ['%d/%m/%Y', '1700000000'],
    ['%Y%m%d', '2024111'],
    ['%Y %j', '2023 366'],
    ['%Y %j', '2023 0'],
    ['%Y%j%H', '20246012'],
    ['%F %R %Z', '2024-03-04 09:05 CST'],
    ['%F %R %Z', '2024-03-04 09:05 XYZT'],
    ['unix-s', '2024-03-04'],
    ['%d/%m/%Y %H:%M', '24/03/2022 24:00'],
    ['%d/%m/%Y %I:%M %p', '24/03/2022 13:00 AM'],
    ['%a %d/%m/%Y', 'Fri 24/03/2022'],
  ])('%s refuses %s', (timeFormat, text) => {
    expect(read(text, { timeFormat })).toMatch(/^expected/)
  })

  test.each([
    ['dd.MM.yyyy', 'has no year'],
    ['%d.%M.%Y', 'has no month'],
    ['%d.%m.%Y %H:%m', 'has the month twice'],
    ['%d.%m.%Y %I:%M', 'both %I and %p'],
    ['%d.%m.%Y %H:%M %p', 'both %I and %p'],
    ['%Y %U', 'unknown directive %U'],
    ['%Y %m %j', 'has the month twice'],
    ['%F %T CEST', 'has the zone CEST as fixed text'],
    ['%F %RCEST', 'has the zone CEST as fixed text'],
    ['%F %R GMT+2', 'has the zone +2 as fixed text'],
    ['%F (UTC-03:30) %R', 'has the zone -03:30 as fixed text'],
    ['%F %R Europe/Berlin', 'has the zone Europe/Berlin as fixed text'],
    ['%F %T +02:00', 'has the zone +02:00 as fixed text'],
  ])('%s is refused', (timeFormat, message) => {
    expect(() => timesWith({ timeFormat })).toThrow(message)
  })

  test('is proposed for each meaning of a date, but not for an unknown month', () => {
    expect(
      timesWith()
        .adviceOn('24/03/2022')
        .match(/--time-format/g),
    ).toHaveLength(1)
    expect(timesWith().adviceOn('04/03/2024')).toContain(
      "'%d/%m/%Y' if it means 4 March 2024 (day first), or --time-format '%m/%d/%Y' if it means 3 April 2024",
    )
    for (const date of ['4. Mär 2024', '04-OKT-2024']) {
      expect(timesWith().adviceOn(date)).not.toContain('if it means')
    }
  })
})

test.each(['2024-07-04 18:30-18:45', '2024-07-04 00:00-00:15', '24.07.2024 18:30-18:45'])(
  'the end of %s is no offset',
  (text) => {
    const times = timesWith()
    read('2024-07-04 00:00-05:00', times)
    expect(read(text, times)).toMatch(/^expected/)
    expect(times.adviceOn(text)).toBe('Remove the end of each interval')
  },
)

test('an offset that may end an interval counts once an earlier time has had one', () => {
  const times = timesWith()
  expect(['04', '03', '04'].map((hour) => read(`2024-01-04 ${hour}:00-05:00`, times))).toEqual([
    'expected a single time, not an interval',
    '2024-01-04T08:00:00.000Z',
    '2024-01-04T09:00:00.000Z',
  ])
})

describe('a zone', () => {
  test.each([
    ['America/Los_Angeles', '2024-07-04 18:30 PDT', '2024-07-04 18:30 HST', 'calls PDT'],
    ['America/Los_Angeles', '2024-01-04 18:30 PST', '2024-07-04 18:30 HST', 'calls PST'],
    ['Europe/Moscow', '2024-07-04 18:30 MSK', '2024-07-04 18:30 YEKT', 'calls MSK'],
    ['Europe/Moscow', '2010-01-04 18:30 MSK', '2010-07-04 18:30 MSD', '2010-07-04T14:30'],
    ['America/New_York', '2024-01-04 18:30 ET', '2024-07-04 18:30 ET', '2024-07-04T22:30'],
  ])('%s checks an unknown name after %s: %s', (timeZone, first, second, result) => {
    const times = timesWith({ timeZone, timeFormat: '%F %R %Z' })
    read(first, times)
    expect(read(second, times)).toContain(result)
  })

  test.each([
    ['Europe/Berlin', '2024-07-01 00:30', '2024-06-30T22:30', undefined],
    ['Europe/Berlin', '2024-07-01 00:30Z', '2024-07-01T00:30', undefined],
    ['Europe/Berlin', 'Mon Jul  1 00:30:00 UTC 2024', '2024-07-01T00:30', undefined],
    ['Europe/Berlin', '1719793800', '2024-07-01T00:30', undefined],
    ['Europe/Berlin', '2024-10-27 02:00', '2024-10-27T00:00', 'show twice'],
    ['Europe/Berlin', '2024-10-27 03:00', '2024-10-27T02:00', undefined],
    ['Europe/Berlin', '2024-03-31 02:30', '2024-03-31T01:30', 'skip'],
    ['America/New_York', '2024-11-03 01:30', '2024-11-03T05:30', 'show twice'],
    // In the west, a change in the evening comes on the next day in UTC.
    ['America/Sao_Paulo', '2018-02-17 23:30', '2018-02-18T01:30', 'show twice'],
    ['America/Nuuk', '2022-03-26 23:30', '2022-03-27T01:30', undefined],
    // In the east, a change in the morning comes on the day before in UTC.
    ['Pacific/Auckland', '2024-09-29 01:30', '2024-09-28T13:30', undefined],
    ['America/Sao_Paulo', '2017-10-15', '2017-10-15T03:00', 'skip'],
    ['Australia/Lord_Howe', '2024-10-06 02:15', '2024-10-05T15:45', 'skip'],
    ['Pacific/Apia', '2011-12-30 12:00', '2011-12-30T22:00', 'skip'],
    ['Europe/Berlin', '1970-01-01', '1969-12-31T23:00', undefined],
    ['Europe/Vienna', '1850-06-02', '1850-06-01T22:54:39', undefined],
    ['Europe/Berlin', '0001-01-01', 'in the years 1 to 2554', undefined],
  ])('%s reads %s', (timeZone, text, time, note) => {
    const times = timesWith({ timeZone, repeatedHour: 'earlier' })
    expect(read(text, times)).toContain(time)
    read(text, times)
    expect(times.notes).toEqual(note ? [expect.stringMatching(`^2 rows .* ${note}`)] : [])
  })

  test.each([
    ['Europe/Berlin', '%F %R %Z', '2024-10-27 02:30 CEST', '2024-10-27T00:30'],
    ['Europe/Berlin', '%F %R %Z', '2024-10-27 02:30 CET', '2024-10-27T01:30'],
    ['Europe/Berlin', '%F %R %Z', '2024-07-01 12:00 UTC', '2024-07-01T12:00'],
    ['Europe/Berlin', '%F %R %Z', '2024-07-01 12:00 CET', 'did not show CET'],
    ['Europe/Berlin', '%F %R %Z', '2024-07-01 12:00 EDT', 'did not show EDT'],
    ['Europe/Berlin', '%F %R CET', '2024-07-01 12:00 CET', '2024-07-01T10:00'],
    ['Asia/Shanghai', '%F %R %Z', '2024-01-01 12:00 CST', '2024-01-01T04:00'],
    ['America/Chicago', '%F %R %Z', '2024-01-01 12:00 CST', '2024-01-01T18:00'],
    ['Europe/Moscow', '%F %R %Z', '2012-01-01 12:00 MSK', '2012-01-01T08:00'],
    ['Europe/Berlin', 'ticks', '638152794000000000', '2023-03-24T17:30'],
    ['Europe/Berlin', 'filetime', '133241562000000000', '2023-03-24T18:30'],
    ['Europe/Berlin', 'unix-s', '1e99', 'in the years 1 to 2554'],
  ])('%s with %s reads %s', (timeZone, timeFormat, text, time) => {
    expect(read(text, { timeZone, timeFormat })).toContain(time)
  })

  test.each(['Europe/Dublin', 'America/St_Johns', 'Pacific/Auckland'])(
    '%s gives the first instant at which its clocks show a time',
    async (timeZone) => {
      const clock = new Intl.DateTimeFormat('sv', {
        timeZone,
        dateStyle: 'short',
        timeStyle: 'medium',
      })
      const times = timesWith({ timeZone })
      await fc.assert(
        fc.property(fc.integer({ min: 1e8, max: 2e9 }), (seconds) => {
          const shown = clock.format(seconds * 1000)
          const foundMs = Date.parse(read(shown, times))
          expect(clock.format(foundMs)).toBe(shown)
          expect(foundMs).toBeLessThanOrEqual(seconds * 1000)
        }),
      )
    },
  )
})

test('an error works out its advice only when that is read, from what was known at its row', () => {
  const times = timesWith()
  const adviceOn = vi.spyOn(times, 'adviceOn')
  const error = new InputError('No time', { advice: times.lazyAdviceOn('24/03/2022') })
  times.of('2022-03-25')
  expect(adviceOn).not.toHaveBeenCalled()
  expect(error.advice).toMatch(/^Pass --time-format '%d\/%m\/%Y'/)
})
