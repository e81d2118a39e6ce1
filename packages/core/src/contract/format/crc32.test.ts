import { crc32 as zlibCrc32 } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { checking } from '../../../tests-support/seeds.js'
import { crc32, crc32WithStart, tableCrc32 } from './crc32.js'

const table = tableCrc32()
const bytes = fc.uint8Array({ maxLength: 200 })

describe('CRC-32', () => {
  it('is 0xcbf43926 of the digits from 1 to 9', () => {
    expect(table(Buffer.from('123456789'))).toBe(0xcbf43926)
    expect(crc32(Buffer.from('123456789'))).toBe(0xcbf43926)
  })

  it('is the same from tables as from zlib, from any seed and offset', async () => {
    await fc.assert(
      fc.property(
        bytes,
        fc.nat(20),
        fc.integer({ min: 0, max: 2 ** 32 - 1 }),
        (all, from, seed) => {
          const part = all.subarray(from)
          const expected = zlibCrc32(part, seed)
          expect(table(part, seed)).toBe(expected)
          expect(crc32(part, seed)).toBe(expected)
        },
      ),
      checking(300),
    )
  })

  it('of a whole is that of its parts, one after the other', async () => {
    await fc.assert(
      fc.property(bytes, bytes, (first, second) => {
        expect(table(second, table(first))).toBe(table(Buffer.concat([first, second])))
      }),
      checking(200),
    )
  })

  it('follows from that of bytes with another start', async () => {
    await fc.assert(
      fc.property(bytes, bytes, fc.uint8Array({ maxLength: 5000 }), (before, after, rest) => {
        const known = crc32(rest, crc32(before))
        const expected = crc32(Buffer.concat([after, rest]))
        expect(crc32WithStart(known, crc32(before), crc32(after), rest.length)).toBe(expected)
      }),
      checking(300),
    )
  })
})
