import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { encodeDelta, headOf, withDeltas } from './cursor-deltas.js'
import { type CursorRecord, newCursorRecord } from '../../contract/format/cursor-record.js'
import type { StoredSpan } from '../../contract/format/work-ahead.js'

/** Few keys and values, so that successive records share rows. */
const rows = <Row>(rowOf: (key: number, value: number) => Row): fc.Arbitrary<Row[]> =>
  fc
    .array(fc.option(fc.nat(7)), { maxLength: 12 })
    .map((values) => values.flatMap((value, at) => (value === null ? [] : [rowOf(at + 1, value)])))

const spans = rows((key, value): StoredSpan => {
  const span = { to: BigInt(key), attempts: 1 + (value % 2), acknowledged: 0, delayMs: 0 }
  if (value < 2) return { ...span, attempts: undefined, acknowledged: value }
  if (value === 2) return span
  return value === 3 ? { ...span, isOverdue: true } : { ...span, delayMs: value - 3 }
})
const ahead = fc.record({ storedAt: fc.bigInt(0n, 9n), open: fc.nat(9), spans })
const replays = fc
  .tuple(fc.subarray(['one', 'two']), ahead, ahead)
  .map(([topics, ...all]) => topics.map((topic, at) => ({ topic, firstId: 1n, ahead: all[at]! })))

const record = fc
  .record({
    acknowledged: rows((key, value) => ({
      from: 9 * key,
      to: 9 * key + (value % 2),
      toId: BigInt(value >> 1),
    })),
    attempts: rows((key, value) => [key, value] as const).map((all) => new Map(all.toReversed())),
    postponed: rows((key, value) => ({
      from: 9 * key,
      to: 9 * key + (value % 2),
      delayMs: value >> 1,
    })).map((ranges) =>
      ranges.length === 0 ? undefined : { storedAt: BigInt(ranges.length), ranges },
    ),
    ahead: fc.option(ahead, { nil: undefined }),
    replays: fc.option(replays, { nil: undefined }),
  })
  .map((lists): CursorRecord => ({ ...newCursorRecord, ...lists }))

it('the deltas add up to each record of a series', async () => {
  await fc.assert(
    fc.property(fc.array(record, { maxLength: 6 }), (records) => {
      const deltas = records.map((after, at) => encodeDelta(records[at - 1], after))
      for (const [at, one] of records.entries())
        expect(withDeltas(headOf(one, at + 1, 0), deltas.slice(0, at + 1))).toEqual(one)
    }),
  )
})

it('the passing of time changes no row, also beside events that are due or delayed again', () => {
  const at = (passedMs: number, firstMs: number): CursorRecord => {
    const ranges = Array.from({ length: 500 }, (_, index) => {
      const delayMs = index === 0 ? firstMs : Math.max((index % 50) * 100 - passedMs, 0)
      return { from: 2 * index, to: 2 * index, delayMs }
    })
    return { ...newCursorRecord, postponed: { storedAt: 1n, ranges } }
  }
  expect(encodeDelta(at(0, 50), at(250, 30)).length).toBeLessThan(30)
})
