import { create, fromBinary, toBinary } from '@bufbuild/protobuf'
import * as fc from 'fast-check'
import { expect, it, vi } from 'vitest'
import { among, unknownFields } from '../../tests-support/unknown-fields.js'
import {
  PageRequestSchema,
  ReadPagesRequestSchema,
  ReadRequestSchema,
  ShortCallSchema,
} from '../gen/goethe/v1/read_pb.js'
import { decodePageRequests, encodePageRequests } from './page-request-codec.js'

vi.mock('@bufbuild/protobuf', { spy: true })

const text = fc.string({ unit: 'grapheme' })
const texts = fc.array(text, { maxLength: 3 })
const uint64 = fc.bigInt(0n, 2n ** 64n - 1n)

const safe = fc.oneof(fc.constant(0n), fc.maxSafeNat().map(BigInt))

const usualPosition = fc.oneof(
  fc.record({ case: fc.constant('edge'), value: fc.nat(2) }),
  fc.record({ case: fc.constant('id'), value: uint64 }),
  fc.record({ case: fc.constant('after'), value: uint64 }),
  fc.record({ case: fc.constant('sequence'), value: safe }),
)

const otherPosition = fc.oneof(
  fc.record({ case: fc.constant('edge'), value: fc.integer() }),
  fc.record({ case: fc.constant('sequence'), value: uint64 }),
  fc.record({ case: fc.constant('cursor'), value: text }),
  fc.constant({ case: undefined }),
)

const topicRead = fc.record({
  from: fc.option(
    usualPosition.map((at) => ({ at: { ...at } })),
    { nil: undefined },
  ),
  limit: fc.option(safe, { nil: undefined }),
  reverse: fc.boolean(),
  topics: text.map((value) => ({ topics: { case: 'topic' as const, value } })),
  match: fc.array(fc.record({ types: texts, tags: texts }), { maxLength: 3 }),
  consistency: fc.nat(2),
  attributes: fc.boolean(),
  mergedBlocks: fc.boolean(),
  keyTags: fc.boolean(),
})

const otherFields = fc.oneof(
  fc.record({ topics: text.map((value) => ({ topics: { case: 'prefix' as const, value } })) }),
  fc.record({ from: otherPosition.map((at) => ({ at: { ...at } })) }),
  fc.record({ to: uint64 }),
  fc.record({ limit: uint64 }),
  fc.record({ point: text }),
  fc.record(
    { since: uint64, until: uint64, afterTime: uint64, logOrder: fc.boolean() },
    { requiredKeys: [] },
  ),
  fc.constantFrom({ follow: true }, {}),
)

const anyRead = fc.tuple(topicRead, otherFields).map(([read, more]) => ({ ...read, ...more }))

const topicReads = fc
  .array(fc.record({ number: fc.maxSafeNat().map(BigInt), read: topicRead, load: fc.boolean() }))
  .map((pages) => create(ReadPagesRequestSchema, { pages }))

const anyReads = fc
  .array(fc.record({ number: fc.oneof(safe, uint64), read: anyRead, load: fc.boolean() }), {
    maxLength: 2,
  })
  .map((pages) => create(ReadPagesRequestSchema, { pages }))

const call = fc.record({ method: text, request: fc.uint8Array({ maxLength: 200, size: 'medium' }) })

const calls = fc
  .array(fc.record({ number: safe, call }))
  .map((pages) => create(ReadPagesRequestSchema, { pages }))

const mixed = fc
  .array(
    fc.record(
      { number: fc.oneof(safe, uint64), read: topicRead, load: fc.boolean(), call },
      { requiredKeys: [] },
    ),
    { maxLength: 2 },
  )
  .map((pages) => create(ReadPagesRequestSchema, { pages }))

it('writes and reads what protobuf-es does', async () => {
  await fc.assert(
    fc.property(fc.oneof(topicReads, anyReads, calls, mixed), unknownFields, (request, unknown) => {
      const bytes = toBinary(ReadPagesRequestSchema, request)
      expect(encodePageRequests(request)).toEqual(bytes)
      for (const message of [bytes, among(unknown, bytes)]) {
        expect(decodePageRequests(message)).toEqual(fromBinary(ReadPagesRequestSchema, message))
      }
    }),
  )
})

it('needs no generated codec for loads and pages of one topic, or for short calls', async () => {
  vi.clearAllMocks()
  await fc.assert(
    fc.property(fc.oneof(topicReads, calls), (request) => {
      expect(decodePageRequests(encodePageRequests(request))).toEqual(request)
    }),
  )
  expect(toBinary).not.toHaveBeenCalled()
  expect(fromBinary).not.toHaveBeenCalled()
})

it('knows every field of a request', () => {
  const names = [PageRequestSchema, ReadRequestSchema, ShortCallSchema].map(({ fields }) =>
    fields.map(({ name }) => name).join(' '),
  )
  expect(names).toEqual([
    'number read load call',
    'topics from to reverse limit follow consistency match attributes merged_blocks key_tags point since until after_time since_ms until_ms after_time_ms early_times log_order places dead_letters expired refuse_gaps',
    'method request',
  ])
})
