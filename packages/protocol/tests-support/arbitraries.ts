/** Values that go over the wire, for property tests. */
import {
  type Durability,
  GoetheError,
  type GoetheErrorCode,
  type GoetheErrorDetails,
  type Receipt,
} from '@goethe/core'
import { EventAttributes } from '@goethe/core/internal/api'
import { errorCodes } from '@goethe/core/internal/basics'
import {
  Block,
  BlockRange,
  blockHeaderBytes,
  encodeAttributes,
  encodeBlock,
  payloadBytesInBlock,
} from '@goethe/core/internal/format'
import { create, toBinary } from '@bufbuild/protobuf'
import { crc32 } from 'node:zlib'
import * as fc from 'fast-check'
import type { SentAppend, StreamedAppend } from '../src/codecs/append-codec.js'
import type { SentConflict } from '../src/codecs/conflict-codec.js'
import type { ConsumeCommand, ConsumeReport } from '../src/codecs/consume-codec.js'
import { ConsumeOpenSchema } from '../src/gen/goethe/v1/consume_pb.js'
import { EventBlockSchema } from '../src/gen/goethe/v1/read_pb.js'
import type { StreamedReceipt } from '../src/codecs/outcome-codec.js'
import type { ReadMessage } from '../src/codecs/read-codec.js'

/** Any text that UTF-8 can carry, with what decoders like to swallow. */
export const text: fc.Arbitrary<string> = fc.oneof(
  fc.string({ maxLength: 12 }),
  fc.string({ unit: 'binary', maxLength: 40 }),
  fc.constantFrom('\ufeffmark', 'ä'.repeat(30), 'a'.repeat(255)),
)

/** Numbers as they are everywhere but on the wire. */
export const number: fc.Arbitrary<number> = fc.oneof(
  fc.nat(300),
  fc.nat(2 ** 31 - 1),
  fc.maxSafeNat(),
  fc.constantFrom(0, 127, 128, 2 ** 31, 2 ** 32 - 1, 2 ** 32, 2 ** 35, Number.MAX_SAFE_INTEGER),
)

/** Numbers of 32 bits. */
export const small: fc.Arbitrary<number> = fc.oneof(
  fc.nat(300),
  fc.integer({ min: 0, max: 2 ** 32 - 1 }),
)

export const id: fc.Arbitrary<bigint> = fc.oneof(
  fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
  fc.constantFrom(0n, 1n, 1_767_225_600_000_000_000n, 2n ** 64n - 2n),
)

export const payload: fc.Arbitrary<Uint8Array> = fc.oneof(
  fc.uint8Array({ maxLength: 20 }),
  fc.uint8Array({ minLength: 120, maxLength: 300 }),
)

/** A text of at least one character. */
const label = text.filter((value) => value !== '')

/** The attributes of an event that has some. */
const attributes: fc.Arbitrary<EventAttributes> = fc
  .record({
    type: fc.option(label, { nil: undefined }),
    tags: fc.array(text, { maxLength: 4 }),
    metadata: fc.option(label, { nil: undefined }),
  })
  .filter(({ type, tags, metadata }) => (type ?? metadata) !== undefined || tags.length > 0)
  .map(({ type, tags, metadata }) => new EventAttributes(type, tags, metadata))

/** The same as fields of the messages of single events. */
export function fieldsOf(own: EventAttributes | undefined) {
  const { type = '', tags = [], metadataJson: metadata = '' } = own ?? {}
  return { type, tags: [...tags], metadata }
}

const labels = fc.array(text, { minLength: 1, maxLength: 3 })

/** The topics of a condition; `topic: '*'` in a message means all, as `'*'` does. */
const selector = fc.oneof(
  fc.constantFrom(undefined, '*' as const),
  text,
  label.map((prefix) => ({ prefix })),
)

const conflict: fc.Arbitrary<SentConflict> = fc.record({
  match: fc.option(
    fc.array(fc.record({ types: labels, tags: labels }, { requiredKeys: [] }), {
      minLength: 1,
      maxLength: 3,
    }),
    { nil: undefined },
  ),
  in: selector,
  after: id,
})

const plainPart: fc.Arbitrary<SentAppend> = fc.record({
  topic: text,
  payloads: fc.array(payload, { maxLength: 6 }),
  expect: fc.oneof(fc.constantFrom(undefined, 'empty' as const, 'exists' as const), id, number),
  producer: fc.option(
    fc.record({ id: text, sequence: number, forgetEarlier: fc.constantFrom(true, undefined) }),
    { nil: undefined },
  ),
  time: fc.option(id, { nil: undefined }),
})

/** One element for each payload; undefined if no event has attributes. */
function attributesOf(count: number): fc.Arbitrary<SentAppend['attributes']> {
  return fc
    .array(fc.option(attributes, { nil: undefined }), { minLength: count, maxLength: count })
    .map((own) => (own.some((value) => value !== undefined) ? own : undefined))
}

const describedPart: fc.Arbitrary<SentAppend> = plainPart.chain((given) =>
  fc
    .record({
      attributes: attributesOf(given.payloads.length),
      unless: fc.option(conflict, { nil: undefined }),
    })
    .map((more) => ({ ...given, ...more })),
)

/** Whole milliseconds from the year 1 on, in nanoseconds. */
const eventTime = fc
  .oneof(fc.constant(0n), fc.bigInt({ min: -62_135_596_800_000n, max: 2n ** 44n }))
  .map((ms) => ms * 1_000_000n)

const givenKey = fc.record({ key: label, fingerprint: fc.option(label, { nil: undefined }) })

const partWithOwnFields: fc.Arbitrary<SentAppend> = describedPart
  .filter(({ payloads }) => payloads.length > 0)
  .chain((given) => {
    const each = { minLength: given.payloads.length, maxLength: given.payloads.length }
    const times = fc
      .array(fc.option(eventTime, { nil: undefined }), each)
      .filter((own) => own.some((time) => time !== undefined))
    return fc
      .record({ times, keys: fc.array(givenKey, each) }, { requiredKeys: [] })
      .map((more) => ({ ...given, ...more }))
  })

export const part: fc.Arbitrary<SentAppend> = fc.oneof(plainPart, describedPart, partWithOwnFields)

/** An append to several topics. */
export const streamedPart: fc.Arbitrary<StreamedAppend> = fc
  .tuple(part, fc.array(part, { maxLength: 3 }))
  .map(([first, also]) => (also.length === 0 ? first : { ...first, also }))

const durability = fc.constantFrom<Durability>('memory', 'os', 'fsync')

export const receipt: fc.Arbitrary<Receipt> = fc
  .record({
    topic: text,
    firstId: fc.bigInt({ min: 0n, max: 2n ** 63n }),
    firstSequence: fc.oneof(fc.nat(300), fc.nat(2 ** 53 - 2 ** 33)),
    count: fc.integer({ min: 1, max: 2 ** 32 - 1 }),
    durability,
    repeated: fc.boolean(),
  })
  .map((fields) => ({
    ...fields,
    lastId: fields.firstId + BigInt(fields.count) - 1n,
    lastSequence: fields.firstSequence + fields.count - 1,
  }))

/** As answers of a stream have it: without topics, perhaps with others along. */
export const streamedReceipt: fc.Arbitrary<StreamedReceipt> = fc
  .tuple(receipt, fc.array(receipt, { maxLength: 3 }))
  .map(([first, others]) => {
    const also = others.map((other) => ({ ...other, topic: '' }))
    return { ...first, topic: '', ...(also.length > 0 && { also }) }
  })

const details: fc.Arbitrary<GoetheErrorDetails> = fc.record(
  {
    topic: text,
    consumer: text,
    lastId: id,
    lastSequence: number,
    expectedSequence: number,
    retryDelayMs: number,
    leader: text,
    leaderUrl: text,
    isOvertaken: fc.constant(true),
  },
  { requiredKeys: [] },
)

export const error: fc.Arbitrary<GoetheError> = fc
  .record({
    code: fc.constantFrom(...(Object.keys(errorCodes) as GoetheErrorCode[])),
    message: text,
    details,
  })
  .map(({ code, message, details: facts }) => new GoetheError(code, message, { details: facts }))

/** What of an error goes over the wire; a text that is empty is none. */
export function factsOf({ code, message, details: facts }: GoetheError): object {
  const said = Object.entries(facts).filter(([, value]) => value !== undefined && value !== '')
  return { code, message, details: Object.fromEntries(said) }
}

/** A block as a store has it, made by protobuf-es. */
export const block: fc.Arbitrary<Block> = fc
  .record({
    topic: text,
    // Fields that are 0 are left out by the library, which no id, sequence or count is.
    firstId: fc.bigInt({ min: 1n, max: 2n ** 63n }),
    firstSequence: fc.integer({ min: 1, max: 2 ** 52 }),
    payloads: fc.array(payload, { minLength: 1, maxLength: 8 }),
  })
  .map(({ topic, firstId, firstSequence, payloads }) => {
    const bytes = toBinary(
      EventBlockSchema,
      create(EventBlockSchema, {
        firstId,
        firstSequence: BigInt(firstSequence),
        count: payloads.length,
        checksum: 1,
        payloads,
      }),
    )
    const checksum = crc32(bytes.subarray(28), crc32(bytes.subarray(0, 23)))
    new DataView(bytes.buffer, bytes.byteOffset).setUint32(24, checksum, true)
    return Block.decode(topic, bytes)
  })

/** A block whose events may have attributes, as a store has it. */
export const describedBlock: fc.Arbitrary<Block> = block.chain((plain) =>
  attributesOf(plain.count).map((own) => {
    const payloads = plain.events().map((event) => event.payload)
    const size = payloads.reduce((sum, { length }) => sum + payloadBytesInBlock(length), 0)
    const { topic, firstId, firstSequence } = plain
    const encoded = own && encodeAttributes(own).bytes
    const bytes = encodeBlock(firstId, firstSequence, payloads, blockHeaderBytes + size, encoded)
    return new Block(topic, bytes)
  }),
)

export const range: fc.Arbitrary<BlockRange> = fc
  .tuple(block, fc.nat(8), fc.nat(8))
  .map(([whole, one, other]) => {
    const ends = [Math.min(one, whole.count), Math.min(other, whole.count)]
    return new BlockRange(whole, Math.min(...ends), Math.max(...ends))
  })

export const readMessage: fc.Arbitrary<ReadMessage> = fc.record({
  ranges: fc.array(range, { maxLength: 4 }),
  beganAfter: fc.option(id, { nil: undefined }),
  point: fc.option(fc.string(), { nil: undefined }),
})

const numbers = fc.array(number, { maxLength: 8 })

const open = fc
  .record({
    topic: text,
    consumer: text,
    maxInFlight: small,
    ackTimeoutMs: fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
    instance: text,
    received: id,
  })
  .map((fields) => create(ConsumeOpenSchema, fields))

/** Up to which delivery something is so; there is none with the number 0. */
const position = number.filter((value) => value > 0)

export const command: fc.Arbitrary<ConsumeCommand> = fc.record({
  open: fc.option(open, { nil: undefined }),
  credit: small,
  acks: numbers,
  nacks: fc.array(
    fc.record({
      number,
      delayMs: fc.option(number, { nil: undefined }),
      error: fc.option(label, { nil: undefined }),
      stack: fc.option(label, { nil: undefined }),
      postpone: fc.constantFrom(true, undefined),
    }),
    { maxLength: 4 },
  ),
  extends: numbers,
  releases: numbers,
  begun: fc.option(position, { nil: undefined }),
  awaited: fc.option(position, { nil: undefined }),
  busyCount: fc.option(small, { nil: undefined }),
  ping: fc.option(position, { nil: undefined }),
  withdraw: fc.constantFrom(true, undefined),
  busy: fc.option(fc.array(label, { maxLength: 3 }), { nil: undefined }),
})

export const report: fc.Arbitrary<ConsumeReport> = fc.record({
  instance: text,
  deliveries: fc.array(
    fc.record({
      number,
      id,
      sequence: number,
      attempt: small,
      payload,
      attributes: fc.option(attributes, { nil: undefined }),
      topic: fc.option(label, { nil: undefined }),
      mayBeginEarly: fc.constantFrom(true, undefined),
      mustAwaitCount: fc.constantFrom(true, undefined),
    }),
    { maxLength: 4 },
  ),
  settlements: fc.array(fc.record({ numbers, error: fc.option(error, { nil: undefined }) }), {
    maxLength: 4,
  }),
  countsBegun: fc.constantFrom(true, undefined),
  selects: fc.constantFrom(true, undefined),
  knowsLimits: fc.constantFrom(true, undefined),
  pong: fc.option(position, { nil: undefined }),
  counted: fc.option(position, { nil: undefined }),
  recall: fc.constantFrom(true, undefined),
  knownOptions: fc.option(fc.array(label, { minLength: 1, maxLength: 3 }), { nil: undefined }),
})
