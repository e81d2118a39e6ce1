import { type MessageInitShape, create, fromBinary, toBinary } from '@bufbuild/protobuf'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { runCount } from '../../../core/tests-support/seeds.js'
import { fieldsOf, part, streamedPart } from '../../tests-support/arbitraries.js'
import { anyBytes, cutsOf, expectDecision } from '../../tests-support/damage.js'
import { among, unknownFields } from '../../tests-support/unknown-fields.js'
import {
  type SentAppend,
  type StreamedAppend,
  appendRequestSize,
  decodeAppend,
  decodeAppends,
  encodeAppend,
  encodeAppends,
} from './append-codec.js'
import type { SentConflict } from './conflict-codec.js'
import { selectorToMessage } from '../convert/selectors.js'
import {
  type AppendRequest,
  AppendRequestSchema,
  AppendStreamRequestSchema,
} from '../gen/goethe/v1/append_pb.js'
import { MessageError } from '../fields/message-reader.js'

const parts = fc.array(streamedPart, { maxLength: 4 })

describe('requests of appends', () => {
  it('are read by protobuf-es as they were written by hand', async () => {
    await fc.assert(
      fc.property(parts, (given) => {
        const message = fromBinary(AppendStreamRequestSchema, encodeAppends(given))
        expect(message).toEqual(
          create(AppendStreamRequestSchema, { appends: given.map(messageOf) }),
        )
      }),
    )
  })

  it('are read by hand as protobuf-es wrote them, whatever else is in the message', async () => {
    await fc.assert(
      fc.property(parts, unknownFields, (given, unknown) => {
        const bytes = toBinary(
          AppendStreamRequestSchema,
          create(AppendStreamRequestSchema, { appends: given.map(messageOf) }),
        )
        expect(decodeAppends(bytes)).toEqual(given)
        expect(decodeAppends(among(unknown, bytes))).toEqual(given)
      }),
    )
  })

  it('are alike one by one', async () => {
    await fc.assert(
      fc.property(part, unknownFields, (given, unknown) => {
        const bytes = encodeAppend(given)
        expect(fromBinary(AppendRequestSchema, bytes)).toEqual(messageOf(given))
        expect(decodeAppend(among(unknown, bytes))).toEqual(given)
      }),
    )
  })

  it('have the size that was computed before', async () => {
    await fc.assert(
      fc.property(parts, (given) => {
        const size = given.reduce((sum, one) => sum + appendRequestSize(one), 0)
        expect(encodeAppends(given)).toHaveLength(size)
      }),
    )
  })

  it('may have their fields in two pieces, which belong together', () => {
    const bytes = Uint8Array.from([
      ...encodeAppend(partWith({ expect: 7n, producer: { id: 'till', sequence: 0 } })),
      // An empty expectation, and a producer with only its sequence.
      ...[0x1a, 0x00, 0x22, 0x02, 0x10, 0x05],
    ])
    expect(decodeAppend(bytes)).toEqual(
      partWith({ expect: 7n, producer: { id: 'till', sequence: 5 } }),
    )
  })

  it('are refused if only some of their events may have attributes', () => {
    const payload = [0x12, 0x00]
    for (const other of [
      [0x3a, 0x00],
      [0x42, 0x00],
    ]) {
      expect(() => decodeAppend(Uint8Array.from([...payload, ...other]))).toThrow(MessageError)
      expect(() => decodeAppend(Uint8Array.from([...other, ...payload]))).toThrow(MessageError)
    }
  })

  it.each<[MessageInitShape<typeof AppendRequestSchema>, string]>([
    [{ topic: 't', events: [{ key: 'a' }] }, 'topic_with_own_fields'],
    [{ idempotency: { topic: 't', key: 'k' }, events: [{ timeMs: 0n }] }, 'topic_with_own_fields'],
    [{ topicWithOwnFields: 't', events: [{}, { key: 'a' }] }, 'or none'],
    [{ topic: 't', schedule: [{ key: 'k', event: { key: 'a' } }] }, 'A scheduled event'],
  ])('are refused if a server could lose a time or a key: case %#', (request, message) => {
    const bytes = toBinary(AppendRequestSchema, create(AppendRequestSchema, request))
    expect(() => decodeAppend(bytes)).toThrow(message)
  })

  it('go no deeper than to what is appended along', () => {
    const one = (bytes: number[]): number[] => [0x32, bytes.length, ...bytes]
    expect(() => decodeAppends(framed(one(one([]))))).toThrow(MessageError)
    expect(() => decodeAppend(Uint8Array.from(one([])))).toThrow(MessageError)
    expect(decodeAppends(framed(one([])))[0]?.also).toHaveLength(1)
  })

  it('are refused or read, wherever they are cut off', async () => {
    await fc.assert(
      fc.property(parts, (given) => {
        const bytes = encodeAppends(given)
        for (const length of cutsOf(bytes)) {
          expectDecision(decodeAppends, bytes.subarray(0, length))
        }
      }),
      { numRuns: runCount(20) },
    )
  })

  it('are refused or read, whatever their bytes are', async () => {
    await fc.assert(
      fc.property(anyBytes, (bytes) => {
        expectDecision(decodeAppends, bytes)
        expectDecision(decodeAppend, bytes)
      }),
      { numRuns: runCount(1000) },
    )
  })
})

/** Encodes an AppendStreamRequest with one append. */
function framed(request: number[]): Uint8Array {
  return Uint8Array.from([0x0a, request.length, ...request])
}

function partWith(fields: Partial<SentAppend>): SentAppend {
  return {
    topic: '',
    payloads: [],
    expect: undefined,
    producer: undefined,
    time: undefined,
    ...fields,
  }
}

function messageOf(given: StreamedAppend): AppendRequest {
  const { topic, payloads, attributes, expect: state, unless, producer, time, also = [] } = given
  const { times, keys } = given
  const isPlain = (attributes ?? unless ?? times ?? keys) === undefined
  const events = payloads.map((payload, index) => ({
    payload,
    ...fieldsOf(attributes?.[index]),
    ...keys?.[index],
    ...(times?.[index] !== undefined && { timeMs: times[index] / 1_000_000n }),
  }))
  return create(AppendRequestSchema, {
    ...((times ?? keys) === undefined ? { topic } : { topicWithOwnFields: topic }),
    ...(isPlain ? { payloads: [...payloads] } : { events }),
    ...(unless !== undefined && { unless: conflictOf(unless) }),
    ...(state !== undefined && {
      expect: { topic: expectationOf(state), exists: state === 'exists' },
    }),
    ...(producer && {
      producer: {
        id: producer.id,
        sequence: BigInt(producer.sequence),
        forgetEarlier: producer.forgetEarlier ?? false,
      },
    }),
    ...(time !== undefined && { time }),
    also: also.map(messageOf),
  })
}

function conflictOf({ match = [], in: topics, after = 0n }: SentConflict) {
  return {
    match: match.map(({ types = [], tags = [] }) => ({ types: [...types], tags: [...tags] })),
    ...(topics !== undefined && { topics: selectorToMessage(topics) }),
    after,
  }
}

function expectationOf(state: NonNullable<SentAppend['expect']>) {
  if (state === 'empty') return { case: 'empty', value: true } as const
  if (state === 'exists') return { case: 'lastId', value: 0n } as const
  if (typeof state === 'bigint') return { case: 'lastId', value: state } as const
  return { case: 'lastSequence', value: BigInt(state) } as const
}
