/**
 * Hand-written codec for the requests of Append and AppendStream, because one message may carry thousands of appends. A
 * part is an append to one topic, and `fields` has the protobuf tags of append.proto. A protobuf reader skips fields
 * that it does not know, so the layout makes an older server refuse an append that uses a newer feature, and never
 * store it without that feature.
 */
import { type Expectation, GoetheError, type ProducerSequence } from '@goethe/core'
import type { EventAttributes } from '@goethe/core/internal/api'
import type { AppendPart, GivenKey } from '@goethe/core/internal/append'
import { mapped } from '@goethe/core/internal/support'
import {
  type SentConflict,
  conflictSize,
  conflictToSend,
  readConflict,
  writeConflict,
} from './conflict-codec.js'
import { MessageError, MessageReader } from '../fields/message-reader.js'
import {
  MessageWriter,
  bytesFieldSize,
  textFieldSize,
  varintFieldSize,
  varintSize,
} from '../fields/message-writer.js'
import { newEventSize, readNewEvent, writeNewEvent } from './new-event-codec.js'
import { changeFields, changesSize, readChange, writeChanges } from './schedule-codec.js'
import { idempotencySize, readIdempotency, writeIdempotency } from './idempotency-codec.js'
import {
  type TimeFields,
  earlyMsOf,
  readSigned,
  timeFieldsSize,
  timeOfFields,
  writeTimeFields,
} from '../fields/time-fields.js'

const fields = {
  appends: 0x0a,
  request: {
    topic: 0x0a,
    payloads: 0x12,
    expect: 0x1a,
    producer: 0x22,
    time: 0x29,
    also: 0x32,
    events: 0x3a,
    unless: 0x42,
    keepRecords: 0x48,
    eventsWithSchedule: 0x62,
    idempotency: 0x6a,
    timeMs: 0x70,
    topicWithOwnFields: 0x7a,
  },
  expect: { empty: 0x08, lastId: 0x11, lastSequence: 0x18, exists: 0x20 },
  producer: { id: 0x0a, sequence: 0x10, forgetEarlier: 0x18 },
} as const

/** An append to one topic, as a message carries it. */
export interface SentAppend extends Omit<AppendPart, 'unless'> {
  unless?: SentConflict | undefined
}

/** An append, with optional parts for other topics in the same atomic write. */
export interface StreamedAppend extends SentAppend {
  also?: readonly SentAppend[] | undefined
}

/** Converts a checked append to what a message carries. */
export function appendToSend(part: AppendPart): SentAppend {
  if (part.unless === undefined) return part as SentAppend
  return { ...part, unless: conflictToSend(part.unless) }
}

/** True if the events go into the field `events`. A server that skips it finds no payloads, and so stores nothing. */
function hasNewEvents(part: SentAppend): boolean {
  return (part.attributes ?? part.unless ?? part.changes) !== undefined || hasOwnFields(part)
}

/** True if events have their own times or keys. The topic then goes into a field that release 0.14 skips too. */
export function hasOwnFields({ times, keys }: Pick<AppendPart, 'times' | 'keys'>): boolean {
  return times !== undefined || keys !== undefined
}

/** Size in bytes of an AppendRequest as a field of an AppendStreamRequest. */
export function appendRequestSize(part: StreamedAppend): number {
  return bytesFieldSize(requestSize(part))
}

/** Encodes an AppendStreamRequest. */
export function encodeAppends(parts: readonly StreamedAppend[]): Uint8Array {
  const sizes = mapped(parts, requestSize)
  const writer = new MessageWriter(sizes.reduce((sum, size) => sum + bytesFieldSize(size), 0))
  for (const [index, part] of parts.entries()) {
    writer.varint(fields.appends).varint(sizes[index]!)
    writeRequest(writer, part)
  }
  return writer.bytes
}

/** Encodes an AppendRequest. */
export function encodeAppend(part: SentAppend): Uint8Array {
  const writer = new MessageWriter(requestSize(part))
  writeRequest(writer, part)
  return writer.bytes
}

/**
 * Decodes an AppendStreamRequest, or an AppendAllRequest, whose entries have no `also`. Payloads are
 * views of the message. Throws MessageError or GOETHE_INVALID_ARGUMENT.
 */
export function decodeAppends(bytes: Uint8Array, mayHaveAlso = true): StreamedAppend[] {
  const reader = new MessageReader(bytes)
  const parts: StreamedAppend[] = []
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag !== fields.appends) {
      reader.skip(tag)
      continue
    }
    const outer = reader.enter()
    parts.push(readRequest(reader, mayHaveAlso))
    reader.leave(outer)
  }
  return parts
}

/** Payloads are views of the message. Throws MessageError or GOETHE_INVALID_ARGUMENT. */
export function decodeAppend(bytes: Uint8Array): SentAppend {
  return readRequest(new MessageReader(bytes), false)
}

function requestSize(part: StreamedAppend): number {
  const { payloads, attributes, expect, unless, producer, time, also } = part
  let size = topicSize(part)
  if (hasNewEvents(part)) {
    const { times, keys } = part
    for (let index = 0; index < payloads.length; index++) {
      size += bytesFieldSize(
        newEventSize(payloads[index]!, attributes?.[index], times?.[index], keys?.[index]),
      )
    }
  } else for (const { length } of payloads) size += bytesFieldSize(length)
  if (unless !== undefined) size += bytesFieldSize(conflictSize(unless))
  if (expect !== undefined) size += bytesFieldSize(expectationSize(expect))
  if (producer !== undefined) size += bytesFieldSize(producerSize(producer))
  if (time !== undefined) size += timeFieldsSize(fieldsOfTime(time))
  if (part.keepRecords) size += 2
  if (part.changes !== undefined) size += changesSize(part.changes)
  for (const other of also ?? []) size += bytesFieldSize(requestSize(other))
  return size
}

/** The size of the topic together with the idempotency key, because the topic may be inside the key's message. */
function topicSize(part: SentAppend): number {
  const { topic, idempotency } = part
  if (idempotency === undefined) return textFieldSize(topic)
  if (!hasOwnFields(part)) return bytesFieldSize(idempotencySize(topic, part))
  return textFieldSize(topic) + bytesFieldSize(idempotencySize('', part))
}

function writeTopic(writer: MessageWriter, part: SentAppend): void {
  const usesOwnTopicField = hasOwnFields(part)
  if (usesOwnTopicField) writer.textField(fields.request.topicWithOwnFields, part.topic)
  if (part.idempotency !== undefined) {
    const topic = usesOwnTopicField ? '' : part.topic
    writer.varint(fields.request.idempotency).varint(idempotencySize(topic, part))
    writeIdempotency(writer, topic, part)
  } else if (!usesOwnTopicField) writer.textField(fields.request.topic, part.topic)
}

/** A server that does not know `time_ms` finds a time far in the future, and so refuses the append. */
function fieldsOfTime(time: bigint): TimeFields {
  return time < 0n ? { time: 2n ** 64n - 1n, timeMs: earlyMsOf(time) } : { time }
}

function expectationSize(expect: Expectation): number {
  // A flag takes 2 bytes with its tag, and an id 9. 'exists' has both; see `writeExpectation`.
  if (expect === 'empty') return 2
  if (expect === 'exists') return 11
  return typeof expect === 'bigint' ? 9 : 1 + varintSize(expect)
}

function producerSize({ id, sequence, forgetEarlier }: ProducerSequence): number {
  return textFieldSize(id) + varintFieldSize(sequence) + (forgetEarlier ? 2 : 0)
}

function writeRequest(writer: MessageWriter, part: StreamedAppend): void {
  const { payloads, attributes, expect, unless, producer, time, also } = part
  writeTopic(writer, part)
  if (hasNewEvents(part)) {
    const { times, keys } = part
    const field = part.changes ? fields.request.eventsWithSchedule : fields.request.events
    for (let index = 0; index < payloads.length; index++) {
      const payload = payloads[index]!
      const own = attributes?.[index]
      writer.varint(field).varint(newEventSize(payload, own, times?.[index], keys?.[index]))
      writeNewEvent(writer, payload, own, times?.[index], keys?.[index])
    }
  } else for (const payload of payloads) writer.bytesField(fields.request.payloads, payload)
  if (unless !== undefined) {
    writer.varint(fields.request.unless).varint(conflictSize(unless))
    writeConflict(writer, unless)
  }
  if (expect !== undefined) {
    writer.varint(fields.request.expect).varint(expectationSize(expect))
    writeExpectation(writer, expect)
  }
  if (producer !== undefined) {
    writer.varint(fields.request.producer).varint(producerSize(producer))
    writer.textField(fields.producer.id, producer.id)
    writer.varintField(fields.producer.sequence, producer.sequence)
    if (producer.forgetEarlier) writer.varintField(fields.producer.forgetEarlier, 1)
  }
  if (time !== undefined) writeTimeFields(writer, fields.request, fieldsOfTime(time))
  if (part.keepRecords) writer.varintField(fields.request.keepRecords, 1)
  if (part.changes !== undefined) writeChanges(writer, part.changes)
  for (const other of also ?? []) {
    writer.varint(fields.request.also).varint(requestSize(other))
    writeRequest(writer, other)
  }
}

function writeExpectation(writer: MessageWriter, expect: Expectation): void {
  if (typeof expect === 'number') writer.varint(fields.expect.lastSequence).varint(expect)
  else if (typeof expect === 'bigint') writer.fixed64Field(fields.expect.lastId, expect)
  else if (expect === 'empty') writer.varint(fields.expect.empty).varint(1)
  else {
    // No topic ends at the id 0, so a server that skips `exists` refuses the append.
    writer.fixed64Field(fields.expect.lastId, 0n)
    writer.varint(fields.expect.exists).varint(1)
  }
}

/** Parts in `also` have no `also` themselves, which limits the depth of a message. */
function readRequest(reader: MessageReader, mayHaveAlso: boolean): StreamedAppend {
  const payloads: Uint8Array[] = []
  const also: SentAppend[] = []
  let eventAttributes: (EventAttributes | undefined)[] | undefined
  let times: (bigint | undefined)[] | undefined
  let keys: GivenKey[] | undefined
  let topicApart = ''
  let withSchedule = 0
  let timeMs: bigint | undefined
  const part: StreamedAppend = {
    topic: '',
    payloads,
    expect: undefined,
    producer: undefined,
    time: undefined,
  }
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    switch (tag) {
      case fields.request.topic:
        part.topic = reader.string()
        break
      case fields.request.topicWithOwnFields:
        topicApart = reader.string()
        break
      case fields.request.payloads:
        payloads.push(reader.view())
        break
      case fields.request.expect:
        part.expect = readExpectation(reader, part.expect)
        break
      case fields.request.producer:
        part.producer = readProducer(reader, part.producer)
        break
      case fields.request.idempotency:
        readIdempotency(reader, part)
        break
      case fields.request.time:
        part.time = reader.fixed64()
        break
      case fields.request.timeMs:
        timeMs = readSigned(reader)
        break
      case fields.request.keepRecords:
        part.keepRecords = reader.bool() || undefined
        break
      case fields.request.also: {
        if (!mayHaveAlso) throw new MessageError('This append must have only one topic')
        const outer = reader.enter()
        also.push(readRequest(reader, false))
        reader.leave(outer)
        break
      }
      case fields.request.eventsWithSchedule:
      case fields.request.events: {
        if (tag !== fields.request.events) withSchedule++
        const { payload, attributes, time, key } = readNewEvent(reader)
        if (time !== undefined) times ??= payloads.map(() => undefined)
        times?.push(time)
        if (key !== undefined) (keys ??= []).push(key)
        payloads.push(payload)
        ;(eventAttributes ??= []).push(attributes)
        break
      }
      case fields.request.unless:
        part.unless = readConflict(reader, part.unless)
        break
      case changeFields.schedule:
        ;(part.changes ??= { removed: [], added: [] }).added.push(readChange(reader))
        break
      case changeFields.unschedule: {
        const { topic, key } = readChange(reader)
        ;(part.changes ??= { removed: [], added: [] }).removed.push({ topic, key })
        break
      }
      default:
        reader.skip(tag)
    }
  }
  part.time = timeOfFields(part.time, timeMs)
  if (part.changes !== undefined && withSchedule < payloads.length)
    throw new MessageError(notWithSchedule)
  if (also.length > 0) part.also = also
  if (eventAttributes !== undefined || part.unless !== undefined) {
    // The protocol forbids this, because a server that skips these fields would append the payloads alone.
    if (payloads.length > (eventAttributes?.length ?? 0)) throw new MessageError(notInEvents)
    if (eventAttributes?.some((own) => own !== undefined) === true)
      part.attributes = eventAttributes
  }
  if (times !== undefined) part.times = times
  if (keys !== undefined) {
    if (keys.length < payloads.length) throw invalid(notAllKeys)
    part.keys = keys
  }
  // The protocol forbids this, because a server that skips these fields would append the events without them.
  if (part.topic !== '' && (topicApart !== '' || hasOwnFields(part))) throw invalid(topicNotApart)
  part.topic ||= topicApart
  return part
}

/** The message of this error reaches the caller, unlike the message of a MessageError. */
function invalid(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_ARGUMENT', message)
}

const notAllKeys = "Either all events of a call must have a 'key', or none"

const topicNotApart =
  "If an event has its own 'time_ms' or 'key', the append must name its topic only in 'topic_with_own_fields'"

const notWithSchedule =
  "An append with 'schedule' or 'unschedule' must have all its events in 'events_with_schedule'"

const notInEvents =
  "An append with 'events' or 'unless' cannot have 'payloads': put all its events in 'events'"

/**
 * In protobuf, a message field that occurs twice is merged: later values replace or add to earlier
 * ones.
 */
function readExpectation(
  reader: MessageReader,
  before: Expectation | undefined,
): Expectation | undefined {
  const outer = reader.enter()
  let exists = before === 'exists'
  let expect = exists ? 0n : before
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.expect.empty) expect = reader.bool() ? 'empty' : undefined
    else if (tag === fields.expect.lastId) expect = reader.fixed64()
    else if (tag === fields.expect.lastSequence) expect = reader.varint()
    else if (tag === fields.expect.exists) exists = reader.bool()
    else reader.skip(tag)
  }
  reader.leave(outer)
  return exists ? 'exists' : expect
}

function readProducer(
  reader: MessageReader,
  before: ProducerSequence | undefined,
): ProducerSequence {
  const outer = reader.enter()
  const producer = before ?? { id: '', sequence: 0 }
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.producer.id) producer.id = reader.string()
    else if (tag === fields.producer.sequence) producer.sequence = reader.varint()
    else if (tag === fields.producer.forgetEarlier)
      producer.forgetEarlier = reader.bool() || undefined
    else reader.skip(tag)
  }
  reader.leave(outer)
  return producer
}
