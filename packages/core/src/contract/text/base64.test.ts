import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { bytesOfBase64 } from './base64.js'

function outcomeOf(decode: () => Uint8Array): Uint8Array | string {
  try {
    return decode()
  } catch (error) {
    return (error as Error).name
  }
}

test('bytes of any length come back from base64', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
      expect(bytesOfBase64(bytes.toBase64())).toEqual(bytes)
    }),
  )
})

test('a malformed text has the same outcome as in Uint8Array.fromBase64', async () => {
  const unit = fc.constantFrom('A', 'Q', '/', '=', ' ', '\n', '-', 'é')
  await fc.assert(
    fc.property(fc.string({ unit, maxLength: 10 }), (text) => {
      expect(outcomeOf(() => bytesOfBase64(text))).toEqual(
        outcomeOf(() => Uint8Array.fromBase64(text)),
      )
    }),
    { numRuns: 5000 },
  )
})
