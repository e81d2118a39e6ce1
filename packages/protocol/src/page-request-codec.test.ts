import { create, fromBinary, toBinary } from '@bufbuild/protobuf'
import fc from 'fast-check'
import { expect, it, vi } from 'vitest'
import { among, unknownFields } from '../tests-support/unknown-fields.js'
import {
  PageRequestSchema,
  ReadPagesRequestSchema,
  ReadRequestSchema,
} from './gen/goethe/v1/read_pb.js'
import { decodePageRequests, encodePageRequests } from './page-request-codec.js'

vi.mock('@bufbuild/protobuf', { spy: true })

const text = fc.string({ unit: 'grapheme' })
const texts = fc.array(text, { maxLength: 3 })
const uint64 = fc.bigInt(0n, 2n ** 64n - 1n)

const wholeRead = fc.record({
  topics: text.map((value) => ({ topics: { case: 'topic' as const, value } })),
  match: fc.array(fc.record({ types: texts, tags: texts }), { maxLength: 3 }),
  consistency: fc.nat(2),
  attributes: fc.boolean(),
  mergedBlocks: fc.boolean(),
  keyTags: fc.boolean(),
})

const otherFields = fc.oneof(
  fc.record({ topics: text.map((value) => ({ topics: { case: 'prefix' as const, value } })) }),
  fc.record({ from: uint64.map((value) => ({ at: { case: 'after' as const, value } })) }),
  fc.record({ to: uint64 }),
  fc.record({ limit: uint64 }),
  fc.record({ point: text }),
  fc.constantFrom({ reverse: true }, { follow: true }, {}),
)

const anyRead = fc.tuple(wholeRead, otherFields).map(([read, more]) => ({ ...read, ...more }))

const wholeReads = fc
  .array(fc.record({ number: fc.maxSafeNat().map(BigInt), read: wholeRead, load: fc.boolean() }))
  .map((pages) => create(ReadPagesRequestSchema, { pages }))

const anyReads = fc
  .array(fc.record({ number: uint64, read: anyRead, load: fc.boolean() }), { maxLength: 2 })
  .map((pages) => create(ReadPagesRequestSchema, { pages }))

it('writes and reads what protobuf-es does', () => {
  fc.assert(
    fc.property(fc.oneof(wholeReads, anyReads), unknownFields, (request, unknown) => {
      const bytes = toBinary(ReadPagesRequestSchema, request)
      expect(encodePageRequests(request)).toEqual(bytes)
      for (const message of [bytes, among(unknown, bytes)]) {
        expect(decodePageRequests(message)).toEqual(fromBinary(ReadPagesRequestSchema, message))
      }
    }),
  )
})

it('needs no generated codec for reads of a whole topic', () => {
  vi.clearAllMocks()
  fc.assert(
    fc.property(wholeReads, (request) => {
      expect(decodePageRequests(encodePageRequests(request))).toEqual(request)
    }),
  )
  expect(toBinary).not.toHaveBeenCalled()
  expect(fromBinary).not.toHaveBeenCalled()
})

it('knows every field of a request', () => {
  const names = [PageRequestSchema, ReadRequestSchema].map(({ fields }) =>
    fields.map(({ name }) => name).join(' '),
  )
  expect(names).toEqual([
    'number read load',
    'topics from to reverse limit follow consistency match attributes merged_blocks key_tags point',
  ])
})
