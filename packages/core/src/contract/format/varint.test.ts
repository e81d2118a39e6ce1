import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { putVarint, varintBytes, varintEnd, varintOf } from './varint.js'

test('a varint has its lowest bits first', () => {
  const bytes = new Uint8Array(2)
  putVarint(bytes, 0, 300)
  expect([...bytes]).toEqual([0xac, 0x02])
})

test('each safe integer is read as it was written, but not if its last byte is missing', async () => {
  await fc.assert(
    fc.property(fc.maxSafeNat(), fc.nat(53), (number, shift) => {
      const value = Math.floor(number / 2 ** shift)
      const bytes = new Uint8Array(12)
      const end = putVarint(bytes, 2, value)
      expect(end).toBe(2 + varintBytes(value))
      expect(varintEnd(bytes, 2, bytes.length)).toBe(end)
      expect(varintOf(bytes, 2, end)).toBe(value)
      expect(varintEnd(bytes, 2, end - 1)).toBe(-1)
    }),
  )
})
