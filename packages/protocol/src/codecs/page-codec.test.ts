import { create, fromBinary, toBinary } from '@bufbuild/protobuf'
import { LogEvent } from '@goethe/core'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { id, number as sequence, payload, readMessage } from '../../tests-support/arbitraries.js'
import { among, unknownFields } from '../../tests-support/unknown-fields.js'
import { ErrorSchema } from '../gen/goethe/v1/error_pb.js'
import { ReadPagesResponseSchema } from '../gen/goethe/v1/read_pb.js'
import { decodePages, encodePages } from './page-codec.js'
import { encodeRead } from './read-codec.js'

const page = fc.record({
  number: fc.maxSafeNat(),
  read: readMessage,
  more: fc.boolean(),
})

/** Blocks and ranges compare by their bytes. */
function comparable(pages: ReturnType<typeof decodePages>) {
  return pages.map(({ number, read, more }) => ({ number, read: encodeRead(read), more }))
}

it('pages are read as they were written, whatever else is in the message', async () => {
  await fc.assert(
    fc.property(fc.array(page, { maxLength: 4 }), unknownFields, (pages, unknown) => {
      const bytes = encodePages(pages)
      expect(comparable(decodePages(bytes))).toEqual(comparable(pages))
      expect(comparable(decodePages(among(unknown, bytes)))).toEqual(comparable(pages))
    }),
  )
})

it('protobuf-es finds the same fields', async () => {
  await fc.assert(
    fc.property(page, (given) => {
      const { pages } = fromBinary(ReadPagesResponseSchema, encodePages([given]))
      const { number, more, read } = pages[0]!
      expect([Number(number), more]).toEqual([given.number, given.more])
      expect(read!.blocks).toHaveLength(given.read.ranges.length)
    }),
  )
})

it('loaded events keep their ids and sequences, also for protobuf-es', async () => {
  const event = fc
    .tuple(id, sequence, payload)
    .map(([own, at, bytes]) => new LogEvent(own, at, 'orders', bytes))
  await fc.assert(
    fc.property(fc.array(event, { minLength: 1 }), (loaded) => {
      const bytes = encodePages([
        { number: 1, read: { ranges: [], beganAfter: undefined }, more: false, loaded },
      ])
      expect(decodePages(bytes)[0]!.loaded).toEqual(loaded)
      expect(fromBinary(ReadPagesResponseSchema, bytes).pages[0]!.loaded).toMatchObject({
        topic: 'orders',
        block: { count: loaded.length },
        ids: loaded.map((one) => one.id),
        sequences: loaded.map((one) => BigInt(one.sequence)),
      })
    }),
  )
})

it('the outcomes of short calls have the bytes of protobuf-es, also an empty response', async () => {
  const outcomes = fc.oneof(
    fc.constant({ response: new Uint8Array() }),
    fc.uint8Array({ maxLength: 300, size: 'max' }).map((response) => ({ response })),
    fc
      .record({ code: fc.string(), message: fc.string({ unit: 'grapheme' }), lastId: id })
      .map((fields) => ({ error: create(ErrorSchema, fields) })),
  )
  await fc.assert(
    fc.property(fc.maxSafeNat(), outcomes, (number, outcome) => {
      const given = { number, read: { ranges: [], beganAfter: undefined }, more: false, ...outcome }
      const pages = [{ number: BigInt(number), ...outcome }]
      const bytes = toBinary(ReadPagesResponseSchema, create(ReadPagesResponseSchema, { pages }))
      expect(encodePages([given])).toEqual(bytes)
      expect(decodePages(bytes)).toEqual([given])
    }),
  )
})
