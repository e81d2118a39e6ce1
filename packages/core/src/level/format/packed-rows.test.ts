import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { RecordError, RecordWriter } from '../../contract/format/record.js'
import { decodePart, encodePart, rangeMark } from '../labels/label-records.js'
import { packRows, unpackRows } from './packed-rows.js'

it('any rows come back as they were packed, and only with their number', async () => {
  const step = [0, 1, 0]
  await fc.assert(
    fc.property(fc.uint32Array({ minLength: 3 }), (given) => {
      const count = Math.floor(given.length / 3)
      const words = given.slice(0, 3 * count)
      const bytes = packRows(words, step)
      expect(unpackRows(bytes, count, step)).toEqual(words)
      expect(() => unpackRows(bytes, count + 1, step)).toThrow(RecordError)
    }),
  )
})

it('a compact part of the label index keeps its stored bytes', () => {
  const part = {
    hashes: Uint32Array.of(7, 8, 9),
    ids: BigUint64Array.of(64n, 64n, 63n | rangeMark),
  }
  const ids = Uint8Array.of(1, 0x80, 1, 0, 3, 1, 0xff, 0xff, 0xff, 0xff, 0x0f)
  const stored = new RecordWriter().number(0).words(part.hashes).bytes(ids).seal()
  expect(encodePart(part, true)).toEqual(stored)
  expect(decodePart(stored)).toEqual(part)
})
