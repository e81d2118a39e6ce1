import { expect, test } from 'vitest'
import { offsetOf, positionOfOffset } from './stream-position.js'

const positions = [
  { id: 0n, sequence: 0 },
  { id: 999n, sequence: 7 },
  { id: 1_766_216_000_123_456_789n, sequence: 8 },
  { id: 1_766_216_000_123_456_790n, sequence: 1 },
  { id: 10_000_000_000_000_000_000n, sequence: Number.MAX_SAFE_INTEGER },
]

test('offsets have the order of their positions', () => {
  const offsets = positions.map(offsetOf)
  expect(offsets.toSorted()).toEqual(offsets)
  expect(offsets.map(positionOfOffset)).toEqual(positions)
})

test.each(['', '0', 'now', '0_0', '0000000000000000', `${offsetOf(positions[1]!)} `])(
  '%j is no offset',
  (text) => {
    expect(positionOfOffset(text)).toBeUndefined()
  },
)
