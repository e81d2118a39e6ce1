import {
  type CursorDescription,
  type EventPlace,
  LogEvent,
  type Position,
  type TopicDescription,
  type VerifyStep,
} from '@goethe/core'
import { dateOf } from '@goethe/core/internal/basics'
import {
  type DescMessage,
  type MessageShape,
  create,
  fromBinary,
  toBinary,
} from '@bufbuild/protobuf'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { id, number, payload, receipt, text } from '../../tests-support/arbitraries.js'
import { consistencyFromMessage, consistencyToMessage } from './consistency.js'
import {
  cursorFromMessage,
  cursorPositionFromMessage,
  cursorPositionToMessage,
  cursorToMessage,
} from './cursors.js'
import { eventFromMessage, eventToMessage } from './events.js'
import {
  idOf,
  nearestFromMessage,
  nearestToMessage,
  positionFromMessage,
  positionToMessage,
} from './positions.js'
import {
  progressFromMessage,
  progressToMessage,
  verifyFromMessage,
  verifyToMessage,
} from './progress.js'
import { durabilityFromMessage, receiptFromMessage, receiptToMessage } from './receipts.js'
import { selectorFromMessage, selectorToMessage } from './selectors.js'
import {
  bucketFromMessage,
  bucketToMessage,
  retentionFromMessage,
  retentionToMessage,
  topicFromMessage,
  topicToMessage,
  trimFromMessage,
  trimToMessage,
} from './topics.js'
import {
  DescribeTopicRequestSchema,
  DescribeTopicResponseSchema,
  HistogramBucketSchema,
  RetentionSchema,
  TrimTopicResponseSchema,
  VerifyResponseSchema,
} from '../gen/goethe/v1/administration_pb.js'
import { Durability, ReceiptSchema } from '../gen/goethe/v1/append_pb.js'
import {
  CursorDescriptionSchema,
  CursorPositionSchema,
  GetCursorRequestSchema,
} from '../gen/goethe/v1/cursors_pb.js'
import {
  Consistency,
  EventSchema,
  Nearest,
  PositionSchema,
  ReadRequestSchema,
  SeekRequestSchema,
  SelectorSchema,
} from '../gen/goethe/v1/read_pb.js'
import { TransferProgressSchema } from '../gen/goethe/v1/transfer_pb.js'

/** Any date from 1970 on. */
const date = fc.date({ min: new Date(0), noInvalidDate: true })
const place: fc.Arbitrary<EventPlace> = fc
  .record({ id, sequence: number })
  .map((fields) => ({ ...fields, time: dateOf(fields.id) }))
const retention = fc.record({ ageMs: number, bytes: number, count: number }, { requiredKeys: [] })
const cursorPosition = fc.record({ id, sequence: number, updatedAt: date })

/** Sends a value as a message, byte by byte. */
function sent<Value, Desc extends DescMessage, Read>(
  desc: Desc,
  toMessage: (value: Value) => MessageShape<Desc>,
  fromMessage: (message: MessageShape<Desc>) => Read,
): (value: Value) => Read {
  return (value) => fromMessage(fromBinary(desc, toBinary(desc, toMessage(value))))
}

async function assertSame<Value>(
  values: fc.Arbitrary<Value>,
  send: (value: Value) => unknown,
): Promise<void> {
  await fc.assert(
    fc.property(values, (value) => {
      expect(send(value)).toEqual(value)
    }),
  )
}

describe('values arrive as they were sent:', () => {
  it('positions', async () => {
    const position: fc.Arbitrary<Position> = fc.oneof(
      fc.constantFrom('start' as const, 'end' as const),
      id,
      number,
      id.map((after) => ({ after })),
      text.map((cursor) => ({ cursor })),
    )
    await assertSame(position, sent(PositionSchema, positionToMessage, positionFromMessage))
  })

  it('selectors', async () => {
    const selector = fc.oneof(
      fc.constant('*'),
      text,
      text.filter((prefix) => prefix !== '').map((prefix) => ({ prefix })),
    )
    await assertSame(selector, sent(SelectorSchema, selectorToMessage, selectorFromMessage))
  })

  it('receipts', async () => {
    await assertSame(receipt, sent(ReceiptSchema, receiptToMessage, receiptFromMessage))
  })

  it('events', async () => {
    const event = fc
      .record({ id, sequence: number, topic: text, payload })
      .map((fields) => new LogEvent(fields.id, fields.sequence, fields.topic, fields.payload))
    await assertSame(event, sent(EventSchema, eventToMessage, eventFromMessage))
  })

  it('positions of cursors', async () => {
    await assertSame(
      cursorPosition,
      sent(CursorPositionSchema, cursorPositionToMessage, cursorPositionFromMessage),
    )
  })

  it('cursors', async () => {
    const cursor: fc.Arbitrary<CursorDescription> = fc
      .tuple(
        cursorPosition,
        fc.record({
          topic: text,
          consumer: text,
          lag: number,
          waiting: number,
          hold: fc.boolean(),
          acknowledgedAhead: number,
        }),
      )
      .map(([position, rest]) => ({ ...position, ...rest }))
    await assertSame(cursor, sent(CursorDescriptionSchema, cursorToMessage, cursorFromMessage))
  })

  it('retentions', async () => {
    await assertSame(
      retention,
      sent(RetentionSchema, (value) => retentionToMessage(value)!, retentionFromMessage),
    )
    expect(retentionToMessage(null)).toBeUndefined()
    expect(retentionFromMessage(undefined)).toBeNull()
  })

  it('topics', async () => {
    const topic: fc.Arbitrary<TopicDescription> = fc
      .record({
        topic: text,
        createdAt: date,
        first: fc.option(place, { nil: undefined }),
        last: place,
        earliestTime: fc.option(date, { nil: undefined }),
        latestTime: fc.option(date, { nil: undefined }),
        count: number,
        bytes: number,
        retention: fc.option(retention),
      })
      .map((fields) => ({
        ...fields,
        lastArrivedAt: new Date(Number(fields.last.id / 1_000_000n)),
      }))
    await assertSame(topic, sent(DescribeTopicResponseSchema, topicToMessage, topicFromMessage))
  })

  it('buckets of histograms', async () => {
    const bucket = fc.record({ start: date, count: number, bytes: number })
    await assertSame(bucket, sent(HistogramBucketSchema, bucketToMessage, bucketFromMessage))
  })

  it('results of trims', async () => {
    const result = fc.record({
      count: number,
      throughSequence: number,
      heldBy: fc.option(
        text.filter((name) => name !== ''),
        { nil: undefined },
      ),
    })
    await assertSame(result, sent(TrimTopicResponseSchema, trimToMessage, trimFromMessage))
  })

  it('steps of verify', async () => {
    const step: fc.Arbitrary<VerifyStep> = fc.oneof(
      fc.record({
        type: fc.constant('progress' as const),
        phase: fc.constantFrom('events' as const, 'commits' as const, 'records' as const),
        checked: number,
      }),
      fc.record({
        type: fc.constant('problem' as const),
        keyspace: fc.constantFrom('events' as const, 'topics' as const, 'meta' as const),
        topic: fc.option(text, { nil: undefined }),
        key: text,
        message: text,
      }),
    )
    await assertSame(step, sent(VerifyResponseSchema, verifyToMessage, verifyFromMessage))
  })

  it('progress of transfers', async () => {
    const progress = fc.record({ events: number, bytes: number, lastId: id })
    await assertSame(progress, sent(TransferProgressSchema, progressToMessage, progressFromMessage))
  })
})

describe('times', () => {
  it('become ids that there can be', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.date({ noInvalidDate: true }), fc.bigInt()), (time) => {
        const at = idOf(time)
        expect(at >= 0n && at < 2n ** 64n - 1n).toBe(true)
        const message = positionToMessage(at)
        expect(toBinary(PositionSchema, message)).toHaveLength(9)
      }),
    )
    expect(idOf(new Date('1969-07-20'))).toBe(0n)
    expect(idOf(new Date('2026-01-01'))).toBe(1_767_225_600_000_000_000n)
  })
})

describe('how new a read has to be', () => {
  it.each([
    ['Read', ReadRequestSchema],
    ['Seek', SeekRequestSchema],
    ['DescribeTopic', DescribeTopicRequestSchema],
    ['GetCursor', GetCursorRequestSchema],
  ] as const)('goes over the wire with %s', async (_, schema) => {
    const consistencies = fc.constantFrom('local' as const, 'linearizable' as const)
    const over = sent(
      schema as typeof ReadRequestSchema,
      (asked: 'local' | 'linearizable') =>
        create(schema as typeof ReadRequestSchema, { consistency: consistencyToMessage(asked) }),
      ({ consistency }) => consistencyFromMessage(consistency),
    )
    await fc.assert(
      fc.property(consistencies, (asked) => {
        expect(over(asked)).toBe(asked)
      }),
    )
  })
})

describe('what a message leaves open', () => {
  it('is undefined for positions and selectors', () => {
    expect(positionFromMessage(undefined)).toBeUndefined()
    expect(positionFromMessage(create(PositionSchema))).toBeUndefined()
    const edge = { case: 'edge', value: 0 } as const
    expect(positionFromMessage(create(PositionSchema, { at: edge }))).toBeUndefined()
    expect(selectorFromMessage(undefined)).toBeUndefined()
    expect(selectorFromMessage(create(SelectorSchema))).toBeUndefined()
  })

  it("is 'next' for what is nearest", () => {
    expect(nearestFromMessage(Nearest.UNSPECIFIED)).toBe('next')
    expect(nearestFromMessage(99 as Nearest)).toBe('next')
    for (const nearest of ['next', 'previous', 'closest'] as const) {
      expect(nearestFromMessage(nearestToMessage(nearest))).toBe(nearest)
    }
  })

  it('is a local consistency, and none where it is not known', async () => {
    expect(consistencyFromMessage(Consistency.UNSPECIFIED)).toBe('local')
    expect(consistencyToMessage(undefined)).toBe(Consistency.LOCAL)
    for (const consistency of ['local', 'linearizable'] as const) {
      expect(consistencyFromMessage(consistencyToMessage(consistency))).toBe(consistency)
    }
    // An unknown value may demand a stronger guarantee, so it must be rejected.
    await fc.assert(
      fc.property(fc.integer({ min: 3, max: 2 ** 31 - 1 }), (unknown) => {
        expect(() => consistencyFromMessage(unknown as Consistency)).toThrow(
          expect.objectContaining({ code: 'GOETHE_INVALID_ARGUMENT' }),
        )
      }),
    )
  })

  it('is the weakest durability', () => {
    expect(durabilityFromMessage(Durability.UNSPECIFIED)).toBe('memory')
    expect(durabilityFromMessage(99 as Durability)).toBe('memory')
  })

  it('is no step of verify', () => {
    expect(verifyFromMessage(create(VerifyResponseSchema))).toBeUndefined()
  })
})
