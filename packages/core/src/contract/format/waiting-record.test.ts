import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { EventAttributes } from '../api/event-attributes.js'
import { BytePool } from './byte-pool.js'
import { decodeWaiting, encodeWaiting } from './waiting-record.js'

const text = fc.oneof(
  fc.string({ unit: 'binary', minLength: 1, maxLength: 60 }),
  fc.constantFrom('€'.repeat(85), 'x'.repeat(127), 'x'.repeat(128)),
)

const records = fc.record({
  atMs: fc.maxSafeNat(),
  order: fc.maxSafeNat(),
  payload: fc.oneof(fc.uint8Array(), fc.constant(new Uint8Array(40_000))),
  attributes: fc.option(
    fc
      .tuple(
        text,
        fc.array(text, { maxLength: 64, size: 'max' }),
        fc.constantFrom(undefined, '€'.repeat(6000)),
      )
      .map((parts) => new EventAttributes(...parts)),
    { nil: undefined },
  ),
  unless: fc.option(
    fc.record({
      match: text.map((tag) => [{ tags: [tag] }]),
      in: text,
      after: fc.bigInt(0n, 2n ** 64n - 1n),
    }),
    { nil: undefined },
  ),
})

test.for([true, false])(
  'records come back as they were written (shared memory: %s)',
  async (shares) => {
    await fc.assert(
      fc.property(fc.array(records, { maxLength: 4 }), (given) => {
        const pool = new BytePool(shares)
        const read = given.map((record) => encodeWaiting(pool, record, record)).map(decodeWaiting)
        const comparable = (all: typeof given) =>
          all.map((one) => ({ ...one, payload: Buffer.from(one.payload).toString('hex') }))
        expect(comparable(read as typeof given)).toEqual(comparable(given))
      }),
      { numRuns: 40 },
    )
  },
)
