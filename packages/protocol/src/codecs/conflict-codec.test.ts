import { fromBinary } from '@bufbuild/protobuf'
import { expect, test } from 'vitest'
import { type SentAppend, decodeAppend, encodeAppend } from './append-codec.js'
import { AppendRequestSchema } from '../gen/goethe/v1/append_pb.js'

const unless = { match: undefined, in: ['a', 'b'], after: 0n }
const append: SentAppend = {
  topic: 'c',
  payloads: [Uint8Array.of(1)],
  unless,
  expect: undefined,
  producer: undefined,
  time: undefined,
}

test('a list of topics in a condition means the same to both codecs', () => {
  const bytes = encodeAppend(append)
  expect(decodeAppend(bytes).unless).toEqual(unless)
  expect(fromBinary(AppendRequestSchema, bytes).unless?.topics?.topics).toMatchObject({
    case: 'list',
    value: { topics: ['a', 'b'] },
  })
})

test('a server that skips the list finds an empty topic', () => {
  const bytes = Buffer.from(encodeAppend(append))
  const unknownField = 0x7a
  bytes[bytes.indexOf(Buffer.of(0x1a, 6, 0x0a, 1))] = unknownField
  expect(decodeAppend(bytes).unless?.in).toBe('')
})
