import { create, fromBinary, toBinary } from '@bufbuild/protobuf'
import { checkAppend } from '@goethe/core/internal/append'
import { expect, it } from 'vitest'
import { cutsOf, expectDecision } from '../../tests-support/damage.js'
import { appendToSend, decodeAppend, encodeAppend } from './append-codec.js'
import { AppendRequestSchema } from '../gen/goethe/v1/append_pb.js'
import { MessageError } from '../fields/message-reader.js'

const payload = Uint8Array.of(1)

const sent = appendToSend(
  checkAppend('a', payload, {
    schedule: [
      { key: 'ä', event: { type: 'Due', tags: ['t'], payload }, at: new Date(0) },
      {
        topic: 'b',
        key: 'k',
        event: payload,
        delayMs: 2 ** 40,
        unless: { match: { tags: ['t'] }, after: 7n },
      },
      { key: 'c', event: payload, cron: '@daily' },
      { key: 'e', event: payload, everyMs: 2 ** 40 },
    ],
    unschedule: [{ key: 'old' }],
  }),
)

const message = create(AppendRequestSchema, {
  topic: 'a',
  eventsWithSchedule: [{ payload }],
  schedule: [
    {
      topic: 'a',
      key: 'ä',
      event: { type: 'Due', tags: ['t'], payload },
      time: { case: 'atMs', value: 0n },
    },
    {
      topic: 'b',
      key: 'k',
      event: { payload },
      time: { case: 'delayMs', value: 2n ** 40n },
      unless: {
        match: [{ tags: ['t'] }],
        topics: { topics: { case: 'topic', value: 'b' } },
        after: 7n,
      },
    },
    { topic: 'a', key: 'c', event: { payload }, recurrence: { cron: '@daily', timeZone: 'UTC' } },
    { topic: 'a', key: 'e', event: { payload }, recurrence: { everyMs: 2n ** 40n } },
  ],
  unschedule: [{ topic: 'a', key: 'old' }],
})

it('an append that schedules is the same by hand and with protobuf-es', () => {
  const bytes = encodeAppend(sent)
  expect(fromBinary(AppendRequestSchema, bytes)).toEqual(message)
  expect(decodeAppend(toBinary(AppendRequestSchema, message))).toEqual(sent)
  for (const length of cutsOf(bytes)) expectDecision(decodeAppend, bytes.subarray(0, length))
})

it('such an append is refused if its events are outside of `events_with_schedule`', () => {
  for (const events of [{ payloads: [payload] }, { events: message.eventsWithSchedule }]) {
    const bytes = toBinary(AppendRequestSchema, { ...message, eventsWithSchedule: [], ...events })
    expect(() => decodeAppend(bytes)).toThrow(MessageError)
  }
})
