import { durationInWords, formatDuration } from '@goethe/core/internal/text'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseAge, parseDuration, parsePositiveDuration } from './duration.js'

test.each([
  ['500ms', 500],
  ['30s', 30_000],
  ['1.5h', 5_400_000],
  ['1h30m', 5_400_000],
  ['7d', 604_800_000],
  ['2w', 1_209_600_000],
  ['0s', 0],
])('%s is %i ms', (text, ms) => {
  expect(parseDuration(text)).toBe(ms)
})

test.each(['', '5', 'h', '-5m', '1h30'])('%j is no duration', (text) => {
  expect(() => parseDuration(text)).toThrow('a number with a unit')
})

test('zero is refused where a duration is needed', () => {
  expect(() => parsePositiveDuration('0s')).toThrow('longer than zero')
})

test.each([
  [0, '0 ms'],
  [999, '999 ms'],
  [65_000, '1m 5s'],
  [3_600_000, '1h'],
  [2_678_400_000, '31d'],
  [90_061_000, '1d 1h'],
])('%i ms are shown as %s', (ms, text) => {
  expect(formatDuration(ms)).toBe(text)
})

test('a duration in words can be parsed again', async () => {
  expect(durationInWords(5_400_000)).toBe('1 hour 30 minutes')
  const ages = fc.integer({ min: 1, max: 10 ** 13 })
  await fc.assert(fc.property(ages, (ms) => parseAge(durationInWords(ms)) === ms))
})
