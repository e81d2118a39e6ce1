import { expect, test } from 'vitest'
import { parseCount, parseSize } from './quantity.js'

test.each([
  ['512', 512],
  ['512B', 512],
  ['1.5kB', 1500],
  ['10GB', 10_000_000_000],
  ['10gb', 10_000_000_000],
  ['10G', 10_000_000_000],
  ['64KiB', 65_536],
  ['2GiB', 2_147_483_648],
])('%s is %i bytes', (text, bytes) => {
  expect(parseSize(text)).toBe(bytes)
})

test.each(['', 'GB', '-1GB', '0', '1EB', 'ten'])('%j is no size', (text) => {
  expect(() => parseSize(text)).toThrow('a size such as')
})

test.each(['0', '-1', '1.5', 'all', ''])('%j is no count', (text) => {
  expect(() => parseCount(text)).toThrow('a whole number from 1')
})
