import { expect, test } from 'vitest'
import { countText, durationInWords, exactSizeText, plural, sizeText } from './quantity.js'
import { positionText, typedAge, typedCount, typedPosition, typedSize } from './typed-values.js'

const berlin = 'Europe/Berlin'

test.each([
  ['2027-07', '2027-06-30T22:00:00Z'],
  [' 2027-01-31 ', '2027-01-30T23:00:00Z'],
  ['2026/04/20', '2026-04-19T22:00:00Z'],
  ['2026/4/20 9:30', '2026-04-20T07:30:00Z'],
  ['Sat Jan 31 12:30:15 2026', '2026-01-31T11:30:15Z'],
  ['2027-01-31 12:00:05.123456789', '2027-01-31T11:00:05.123456789Z'],
  ['20270131T1200', '2027-01-31T11:00:00Z'],
  ['2027-03-28 02:30', '2027-03-28T01:00:00Z'],
  ['2027-03-28 03:00', '2027-03-28T01:00:00Z'],
  ['2027-10-31 02:30', '2027-10-31T00:30:00Z'],
  ['2027-10-31 03:00', '2027-10-31T02:00:00Z'],
  ['#42', 'seq:42'],
  ['#2024', 'seq:2024'],
  ['1,000', 'seq:1000'],
  ['after #2', 'seq:3'],
  ['5 minutes ago', '-5 minutes'],
])('in Berlin, %s is the position %s', (typed, position) => {
  expect(typedPosition(typed, berlin)).toBe(position)
})

test.each([
  '',
  '-1h',
  '42',
  '1,00',
  '20270131',
  '2027-02-30',
  '2027-01-31T12:00Z',
  '2027-01-31 12:00-05',
])("'%s' stays as it is", (typed) => {
  expect(typedPosition(typed, berlin)).toBe(typed)
})

test.each([
  ['2026-04-19T22:00:00Z', '2026-04-20 00:00:00'],
  ['2027-01-31T11:00:05.120Z', '2027-01-31 12:00:05.120'],
  ['2027-10-31T00:30:00Z', '2027-10-31 02:30:00'],
  ['2027-10-31T01:30:00Z', '2027-10-31 02:30:00+01:00'],
  ['seq:42', 'seq:42'],
  ['-1h', '-1h'],
])('in Berlin, a field shows %s as %s', (position, text) => {
  expect(positionText(position, berlin)).toBe(text)
})

test('the quantities that the console prints can be typed', () => {
  for (const value of [1, 512, 1500, 300_000, 86_400_000, 1_234_567]) {
    expect(typedCount(countText(value))).toEqual({ value })
    expect(typedCount(plural(value, 'event'))).toEqual({ value })
    expect(typedAge(durationInWords(value))).toEqual({ value })
    expect(typedSize(exactSizeText(value))).toEqual({ value })
  }
  expect(typedSize(sizeText(1500))).toEqual({ value: 1500 })
})

test.each([
  [typedAge, ['30', '6m', '0s', '1,5h']],
  [typedSize, ['10', '1,000', '0 B', '1,5 GB']],
  [typedCount, ['0', '1.000', '1,00', '1e3', '0x10']],
])('a doubtful quantity is refused (%#)', (parse, texts) => {
  expect(texts.filter((text) => 'value' in parse(text))).toEqual([])
})
