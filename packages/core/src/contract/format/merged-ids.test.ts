import { expect, it } from 'vitest'
import { decodeIds, encodeIds } from './merged-ids.js'

it('decodes gaps of each length', () => {
  for (let bits = 0; bits < 51; bits++) {
    const distances = [0, 2 ** bits, 2 * 2 ** bits + 1]
    expect(decodeIds(encodeIds(distances.map(BigInt)), 3)).toEqual(distances)
  }
})

it('refuses too few and too many bytes', () => {
  const bytes = encodeIds([0n, 2n ** 40n])
  for (let end = 0; end < bytes.length; end++)
    expect(() => decodeIds(bytes.subarray(0, end), 2)).toThrow('its ids end before its events')
  expect(() => decodeIds(bytes, 1)).toThrow('it has more ids than events')
})
