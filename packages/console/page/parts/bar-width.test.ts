import { expect, it } from 'vitest'
import { barWidth } from './bar-width.js'

it.for([
  [5, 60, '60m'],
  [5, 1, '1m'],
  [5, 1440, '1440m'],
  [1000, 60, '1440m'],
  [20_000, 60, 'month'],
  [20_000, 10_080, '10080m'],
  [100, 7, '21m'],
] as const)('%i hours on an index of %i minutes have bars of %s', ([hours, minutes, width]) => {
  expect(barWidth(hours * 3_600_000, minutes * 60_000)).toBe(width)
})
