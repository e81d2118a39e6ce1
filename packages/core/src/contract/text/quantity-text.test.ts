import { expect, test } from 'vitest'
import { formatSize, plural } from './quantity-text.js'

test.each([
  [0, '0 B'],
  [999, '999 B'],
  [1000, '1.0 kB'],
  [17_123_456, '17.1 MB'],
  [999_600, '1.0 MB'],
])('%i bytes are shown as %s', (bytes, text) => {
  expect(formatSize(bytes)).toBe(text)
})

test('only one is singular', () => {
  expect([plural(1, 'event'), plural(2000, 'event')]).toEqual(['1 event', '2,000 events'])
})
