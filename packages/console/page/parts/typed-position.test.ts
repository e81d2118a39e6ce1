import { expect, test } from 'vitest'
import { typedPosition } from './typed-position.js'

test.each([
  ['2027-07', '2027-07-01T00:00+02:00'],
  [' 2027-01-31 ', '2027-01-31T00:00+01:00'],
  ['2027-01-31 12:00:05.123456789', '2027-01-31 12:00:05.123456789+01:00'],
  ['20270131T1200', '20270131T1200+01:00'],
  ['2027-03-28 02:30', '2027-03-28 02:30+01:00'],
  ['2027-03-28 03:00', '2027-03-28 03:00+02:00'],
  ['2027-10-31 02:30', '2027-10-31 02:30+02:00'],
  ['2027-10-31 03:00', '2027-10-31 03:00+01:00'],
])('%s is a time in the chosen zone', (typed, position) => {
  expect(typedPosition(typed, 'Europe/Berlin')).toBe(position)
})

test.each(['', '-1h', '42', '20270131', '2027-02-30', '2027-01-31T12:00Z', '2027-01-31 12:00-05'])(
  "'%s' stays as it is",
  (typed) => {
    expect(typedPosition(typed, 'Europe/Berlin')).toBe(typed)
  },
)
