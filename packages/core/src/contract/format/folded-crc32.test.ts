import { crc32 as zlibCrc32 } from 'node:zlib'
import * as fc from 'fast-check'
import { afterEach, expect, it, vi } from 'vitest'
import { checking } from '../../../tests-support/seeds.js'
import { crc32, tableCrc32 } from './crc32.js'
import { foldedBytesMin, foldedCrc32 } from './folded-crc32.js'

afterEach(() => void vi.unstubAllGlobals())

const noise = new Uint8Array(400_000)
for (let at = 0, state = 1; at < noise.length; at++) {
  state = Math.imul(state, 1_103_515_245) + 12_345
  noise[at] = state >>> 24
}

const nearBounds = fc
  .tuple(fc.constantFrom(0, 128 * 1024, 256 * 1024), fc.nat(2), fc.integer({ min: -17, max: 17 }))
  .map(([steps, times, more]) => Math.max(steps + times * foldedBytesMin + more, 1))

it('is the CRC-32 of zlib for any length, offset and seed', async () => {
  const length = fc.oneof(nearBounds, fc.integer({ min: 1, max: 390_000 }))
  const seeds = fc.integer({ min: 0, max: 2 ** 32 - 1 })
  await fc.assert(
    fc.property(fc.nat(10_000), length, seeds, (from, count, seed) => {
      const bytes = noise.subarray(from, from + count)
      expect(crc32(bytes, seed)).toBe(zlibCrc32(bytes, seed))
    }),
    checking(300),
  )
})

it('leaves 608 bytes of a full block to the other CRC-32', () => {
  const table = tableCrc32()
  let read = 0
  const folded = foldedCrc32((bytes, seed) => {
    read += bytes.length
    return table(bytes, seed)
  })!
  const block = noise.subarray(0, 128 * 1024)
  expect(folded(block, 0)).toBe(zlibCrc32(block))
  expect(read).toBe(608)
})

it('is missing in a runtime without WebAssembly', () => {
  vi.stubGlobal('WebAssembly', undefined)
  expect(foldedCrc32(zlibCrc32)).toBeUndefined()
})
