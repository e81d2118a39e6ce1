import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { checking } from '../../../tests-support/seeds.js'
import { readAcknowledged, writeAcknowledged } from './acknowledged-bits.js'
import { RecordReader, RecordWriter } from './record.js'
import { type SequenceRange, SequenceRanges } from './sequence-ranges.js'

function encoded(ranges: readonly SequenceRange[]): Uint8Array {
  const writer = new RecordWriter()
  writeAcknowledged(writer, ranges)
  return writer.seal()
}

/** Ranges after a position, from the lengths of the gaps and of the ranges. */
function rangesAfter(position: number, lengths: readonly (readonly [number, number])[]) {
  let next = position + 1
  return lengths.map(([gap, length]) => {
    const from = next + gap
    next = from + length
    return { from, to: next - 1, toId: 0n }
  })
}

describe('acknowledged events as bits', () => {
  it('are read as they were written', async () => {
    const length = fc.oneof(fc.integer({ min: 1, max: 12 }), fc.integer({ min: 1, max: 300 }))
    await fc.assert(
      fc.property(fc.nat(), fc.array(fc.tuple(length, length)), (position, lengths) => {
        const ranges = rangesAfter(position, lengths)
        const reader = new RecordReader(encoded(ranges))
        expect(readAcknowledged(reader)).toEqual(ranges)
        expect(reader.ended).toBe(true)
      }),
      checking(300),
    )
  })

  it('follow each change, although unchanged pages are not encoded again', async () => {
    const run = fc.tuple(fc.integer({ min: 1, max: 2000 }), fc.nat(100))
    await fc.assert(
      fc.property(fc.array(run, { minLength: 30 }), (runs) => {
        const set = new SequenceRanges()
        for (const [from, more] of runs) {
          set.add({ from, to: from + more, toId: 0n })
          expect(readAcknowledged(new RecordReader(encoded(set.toArray())))).toEqual(set.toArray())
        }
      }),
      checking(30),
    )
  })

  it('take one bit for each event, and next to nothing for many neighbours', () => {
    // They have 36 pages, each with a header.
    const everySecond = rangesAfter(1000, Array<[number, number]>(9000).fill([1, 1]))
    expect(encoded(everySecond).length).toBeLessThan(18_000 / 8 + 36 * 7)
    expect(encoded(rangesAfter(1000, [[1, 50_000_000]])).length).toBeLessThan(20)
    expect(encoded(rangesAfter(1000, [[50_000_000, 1]])).length).toBeLessThan(20)
  })
})
