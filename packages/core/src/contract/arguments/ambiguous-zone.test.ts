import { expect, test } from 'vitest'
import { checkUnambiguousZone } from './ambiguous-zone.js'

test.each(['BST', 'IST', 'CST', 'EST', 'PST', 'art'])('%s is refused', (name) => {
  expect(() => checkUnambiguousZone(name)).toThrow("such as 'Europe/London', or an offset")
})

test.each([
  'UTC',
  'gmt',
  'CET',
  'JST',
  'PRC',
  'Iran',
  'EST5EDT',
  'Etc/GMT+2',
  '+01',
  'Europe/London',
])('%s has one meaning', (name) => {
  expect(() => checkUnambiguousZone(name)).not.toThrow()
})
