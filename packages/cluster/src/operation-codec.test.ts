import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { checking } from '../../core/tests-support/seeds.js'
import { type Operation, decodeOperations, encodeOperations } from './operation-codec.js'

const bytes = fc.uint8Array({ maxLength: 300 })
const put = { type: fc.constant('put' as const), key: bytes, value: bytes }
const operation: fc.Arbitrary<Operation> = fc.oneof(
  fc.record(put),
  fc.record({ ...put, replaces: fc.constant(true) }),
  fc.record({ type: fc.constant('del' as const), key: bytes }),
)
const operations = fc.array(operation, { maxLength: 20 }).filter((some) => {
  // A put behind a deletion of its key is decoded as one that replaces a value.
  return !some.some(({ type, key }, at) => {
    const next = some[at + 1]
    return type === 'del' && next?.type === 'put' && Buffer.compare(key, next.key) === 0
  })
})

const corrupt = expect.objectContaining({ code: 'GOETHE_CORRUPT' })

describe('encoded operations', () => {
  it('are decoded as they were encoded', async () => {
    await fc.assert(
      fc.property(operations, (some) => {
        expect(decodeOperations(encodeOperations(some))).toEqual(some)
      }),
      checking(200),
    )
  })

  it('have the documented format', () => {
    const value = new Uint8Array(130).fill(7)
    const encoded = encodeOperations([
      { type: 'put', key: Uint8Array.of(1, 2), value },
      { type: 'del', key: Uint8Array.of(3) },
    ])
    expect([...encoded]).toEqual([1, 2, 1, 2, 0x82, 0x01, ...value, 2, 1, 3])
  })

  it('delete a key before a put that replaces its value', () => {
    const replacing = {
      type: 'put',
      key: Uint8Array.of(3),
      value: Uint8Array.of(4),
      replaces: true,
    }
    const encoded = encodeOperations([replacing as Operation])
    expect([...encoded]).toEqual([2, 1, 3, 1, 1, 3, 1, 4])
    expect(decodeOperations(encoded)).toEqual([replacing])
  })

  it('are GOETHE_CORRUPT if they end within an operation', async () => {
    await fc.assert(
      fc.property(operations, fc.nat(), (some, at) => {
        const encoded = encodeOperations(some)
        const ends = some.flatMap((one, index) => {
          const before = encodeOperations(some.slice(0, index)).length
          // Between the deletion and the put of an operation that replaces a value.
          const deleted = encodeOperations([{ type: 'del', key: one.key }]).length
          return [
            before,
            ...(one.type === 'put' && one.replaces === true ? [before + deleted] : []),
          ]
        })
        const cut = at % Math.max(encoded.length, 1)
        if (encoded.length === 0 || ends.includes(cut)) return
        expect(() => decodeOperations(encoded.subarray(0, cut))).toThrow(corrupt)
      }),
      checking(200),
    )
  })

  it('are decoded or GOETHE_CORRUPT, whatever their bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 100 }), (noise) => {
        try {
          const decoded = decodeOperations(noise)
          expect(decodeOperations(encodeOperations(decoded))).toEqual(decoded)
        } catch (error) {
          expect(error).toEqual(corrupt)
        }
      }),
      checking(500),
    )
  })

  it('are GOETHE_CORRUPT with a length that does not end', () => {
    expect(() => decodeOperations(new Uint8Array(20).fill(0xff, 1).fill(1, 0, 1))).toThrow(corrupt)
  })
})
