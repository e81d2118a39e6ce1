import { expect, test } from 'vitest'
import { FieldTimes, type TimeOptions, dateText } from './field-time.js'
import { RepeatedHourError } from './repeated-hour.js'

const timesWith = (options: TimeOptions) => new FieldTimes(() => undefined, options)

/** Returns undefined if the rows are refused. */
function instantsOf(clocks: readonly string[], options: TimeOptions): unknown[] | undefined {
  const times = timesWith({ timeZone: 'Europe/Berlin', ...options })
  try {
    const instants = clocks.map((clock) => times.of(`2024-10-27 ${clock}`))
    times.repeatedHour!.order!.turn(false)
    return instants
  } catch (error) {
    if (error instanceof RepeatedHourError) return undefined
    throw error
  }
}

test.for([
  ['order', '01:30 02:00 02:20 02:40 02:00 02:20 02:40 03:00'],
  ['series', '01:30 02:00 02:20 02:40 02:00 02:20 02:40 03:00'],
  ['pairs', '01:30 02:00 02:00 02:20 02:20 02:40 02:40 03:00'],
] as const)('%s gives reversed rows the same instants, or none', ([repeatedHour, night]) => {
  let compared = 0
  for (let choice = 1; choice < 256; choice++) {
    const clocks = night.split(' ').filter((_, at) => (choice >> at) & 1)
    const forwards = instantsOf(clocks, { repeatedHour })
    for (const newestFirst of [true, false]) {
      const backwards = instantsOf(clocks.toReversed(), { repeatedHour, newestFirst })
      if (forwards === undefined || backwards === undefined) continue
      expect([clocks, backwards.reverse()]).toEqual([clocks, forwards])
      compared++
    }
  }
  expect(compared).toBeGreaterThan(30)
})

test.for([
  ['2024-10-27', {}],
  ['27.10.2024', { timeFormat: '%d.%m.%Y' }],
  ['2024/10/27', { repeatedHour: 'later' }],
] as const)('the date %s means the start of a day with two midnights', ([text, options]) => {
  const time = timesWith({ timeZone: 'Atlantic/Azores', ...options }).of(text)
  expect('value' in time && dateText(time.value)).toBe('2024-10-27T00:00:00.000Z')
})
