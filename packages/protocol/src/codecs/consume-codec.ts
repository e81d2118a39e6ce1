/**
 * Hand-written codec for the messages of Consume, because it carries every delivery and acknowledgement. Consume is a
 * stream in both directions. The worker's program sends commands, and the server sends reports. Both refer to a
 * delivery by its number on the stream. `fields` has the protobuf tags of consume.proto. A tag is the field's number,
 * and below it three bits for the wire type.
 */
import type { GoetheError } from '@goethe/core'
import type { EventAttributes } from '@goethe/core/internal/api'
import { carriedMs, withTime } from '@goethe/core/internal/format'
import { fromBinary, toBinary } from '@bufbuild/protobuf'
import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire'
import { ReadAttributes, attributesSize, writeAttributes } from '../fields/attribute-fields.js'
import { errorFromMessage, errorToMessage } from '../errors/error-details.js'
import { BusyKeysSchema, type ConsumeOpen, ConsumeOpenSchema } from '../gen/goethe/v1/consume_pb.js'
import { ErrorSchema } from '../gen/goethe/v1/error_pb.js'
import { MessageReader } from '../fields/message-reader.js'
import {
  MessageWriter,
  NameCache,
  bytesFieldSize,
  varintFieldSize,
  varintSize,
} from '../fields/message-writer.js'
import {
  type TimeFields,
  msOfTimeFields,
  readSigned,
  timeFieldsOf,
  timeFieldsSize,
  writeTimeFields,
} from '../fields/time-fields.js'

const fields = {
  request: {
    open: 0x0a,
    credit: 0x10,
    acks: 0x1a,
    nacks: 0x22,
    extends: 0x2a,
    releases: 0x32,
    begun: 0x38,
    awaited: 0x40,
    busy: 0x4a,
    busyCount: 0x50,
    ping: 0x58,
    withdraw: 0x60,
  },
  nack: { number: 0x08, delayMs: 0x10, error: 0x1a, permanent: 0x20, postpone: 0x28, stack: 0x32 },
  response: {
    instance: 0x0a,
    deliveries: 0x12,
    settlements: 0x1a,
    countsBegun: 0x20,
    selects: 0x28,
    knowsPermanent: 0x30,
    nextBytes: 0x38,
    knowsInheritance: 0x40,
    warnings: 0x4a,
    knowsLimits: 0x50,
    pong: 0x58,
    recall: 0x60,
    knownOptions: 0x6a,
    counted: 0x70,
  },
  delivery: {
    number: 0x08,
    id: 0x11,
    sequence: 0x18,
    attempt: 0x20,
    payload: 0x2a,
    type: 0x32,
    tags: 0x3a,
    metadata: 0x42,
    topic: 0x4a,
    mayBeginEarly: 0x50,
    mustAwaitCount: 0x58,
    time: 0x61,
    timeMs: 0x68,
  },
  settlement: { numbers: 0x0a, error: 0x12 },
} as const

/** A ConsumeRequest. */
export interface ConsumeCommand {
  open?: ConsumeOpen | undefined
  /** How many further deliveries the server may send. */
  credit: number
  acks: number[]
  /** Without `delayMs`, the consumer's settings give the delay. */
  nacks: SentNack[]
  /** The deliveries whose acknowledgement timeouts start again. */
  extends: number[]
  /** The deliveries that the program never received. Their attempts do not count. */
  releases: number[]
  /** The program has received all deliveries up to this number. */
  begun?: number | undefined
  /** The program waits for all deliveries up to this number. */
  awaited?: number | undefined
  /** The values of `orderBy` or `limitEach` for which the program still runs handlers. */
  busy?: readonly string[] | undefined
  /** How many handlers the program still runs for earlier instances. */
  busyCount?: number | undefined
  ping?: number | undefined
  /** True if the program takes back all credit. */
  withdraw?: boolean | undefined
}

interface SentNack {
  number: number
  delayMs: number | undefined
  /** Why the attempt failed. */
  error?: string | undefined
  permanent?: boolean | undefined
  /** True if the attempt does not count. */
  postpone?: boolean | undefined
  stack?: string | undefined
}

/** A Delivery. */
export interface SentDelivery {
  number: number
  id: bigint
  sequence: number
  attempt: number
  payload: Uint8Array
  /** The event's type, tags and metadata, and its time if it is out of order. */
  attributes?: EventAttributes | undefined
  /** The event's topic, if the consumer has several topics. */
  topic?: string | undefined
  /** True if the program may begin the event before it sends `begun`. */
  mayBeginEarly?: boolean | undefined
  /** True if the program must not begin the event before a report has `counted`. */
  mustAwaitCount?: boolean | undefined
}

/** The result of acks, nacks and extensions: the log has stored them, or refused them with the error. */
export interface Settlement {
  numbers: number[]
  error: GoetheError | undefined
}

/** A ConsumeResponse. */
export interface ConsumeReport {
  instance: string
  deliveries: SentDelivery[]
  settlements: Settlement[]
  /** True if the server counts attempts and timeouts by `begun` and `awaited`. */
  countsBegun?: boolean | undefined
  /** True if the server applies `match` and `orderBy`. The `knows…` fields announce other features likewise. */
  selects?: boolean | undefined
  knowsPermanent?: boolean | undefined
  knowsInheritance?: boolean | undefined
  knowsLimits?: boolean | undefined
  knownOptions?: readonly string[] | undefined
  /** The log has stored the attempts up to this delivery. */
  counted?: number | undefined
  pong?: number | undefined
  /** True if the program should release what it has not begun. */
  recall?: boolean | undefined
  warnings?: string[] | undefined
  /** In a heartbeat: the approximate size of the next message, if that is large. */
  nextBytes?: number | undefined
}

const names = new NameCache()

export function encodeConsumeCommand(command: ConsumeCommand): Uint8Array {
  const writer = new BinaryWriter()
  if (command.open !== undefined) {
    writer.tag(1, WireType.LengthDelimited).bytes(toBinary(ConsumeOpenSchema, command.open))
  }
  if (command.credit > 0) writer.tag(2, WireType.Varint).uint32(command.credit)
  packed(writer, 3, command.acks)
  for (const { number, delayMs, error, permanent, postpone, stack } of command.nacks) {
    writer.tag(4, WireType.LengthDelimited).fork()
    writer.tag(1, WireType.Varint).uint64(number)
    if (delayMs !== undefined) writer.tag(2, WireType.Varint).uint64(delayMs)
    if (error !== undefined) writer.tag(3, WireType.LengthDelimited).string(error)
    if (permanent === true) writer.tag(4, WireType.Varint).bool(true)
    if (postpone === true) writer.tag(5, WireType.Varint).bool(true)
    if (stack !== undefined) writer.tag(6, WireType.LengthDelimited).string(stack)
    writer.join()
  }
  packed(writer, 5, command.extends)
  packed(writer, 6, command.releases)
  if (command.begun) writer.tag(7, WireType.Varint).uint64(command.begun)
  if (command.awaited) writer.tag(8, WireType.Varint).uint64(command.awaited)
  if (command.busy !== undefined) {
    writer.tag(9, WireType.LengthDelimited).fork()
    for (const key of command.busy) writer.tag(1, WireType.LengthDelimited).string(key)
    writer.join()
  }
  if (command.busyCount !== undefined) writer.tag(10, WireType.Varint).uint32(command.busyCount)
  if (command.ping) writer.tag(11, WireType.Varint).uint64(command.ping)
  if (command.withdraw === true) writer.tag(12, WireType.Varint).bool(true)
  return writer.finish()
}

function packed(writer: BinaryWriter, field: number, values: readonly number[]): void {
  if (values.length === 0) return
  const size = values.reduce((sum, value) => sum + varintSize(value), 0)
  const bytes = new MessageWriter(size)
  for (const value of values) bytes.varint(value)
  writer.tag(field, WireType.LengthDelimited).bytes(bytes.bytes)
}

/** Throws MessageError, and Error for an invalid ConsumeOpen. */
export function decodeConsumeCommand(bytes: Uint8Array): ConsumeCommand {
  const reader = new MessageReader(bytes)
  const command: ConsumeCommand = {
    credit: 0,
    acks: [],
    nacks: [],
    extends: [],
    releases: [],
    begun: undefined,
    awaited: undefined,
    busy: undefined,
    busyCount: undefined,
    ping: undefined,
  }
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    // Without the wire type, because a list of numbers may come packed or one by one.
    const unpacked = tag & ~7
    if (tag === fields.request.open) command.open = fromBinary(ConsumeOpenSchema, reader.view())
    else if (tag === fields.request.credit) command.credit = reader.varint()
    else if (tag === fields.request.nacks) command.nacks.push(readNack(reader))
    else if (tag === fields.request.begun) command.begun = reader.varint()
    else if (tag === fields.request.awaited) command.awaited = reader.varint()
    else if (tag === fields.request.busy) command.busy = readBusyKeys(reader)
    else if (tag === fields.request.busyCount) command.busyCount = reader.varint()
    else if (tag === fields.request.ping) command.ping = reader.varint()
    else if (tag === fields.request.withdraw) command.withdraw = reader.varint() !== 0
    else if (unpacked === (fields.request.acks & ~7)) reader.varints(tag, command.acks)
    else if (unpacked === (fields.request.extends & ~7)) reader.varints(tag, command.extends)
    else if (unpacked === (fields.request.releases & ~7)) reader.varints(tag, command.releases)
    else reader.skip(tag)
  }
  return command
}

function readBusyKeys(reader: MessageReader): string[] {
  return fromBinary(BusyKeysSchema, reader.view()).keys
}

function readNack(reader: MessageReader): SentNack {
  const outer = reader.enter()
  const nack: SentNack = { number: 0, delayMs: undefined }
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.nack.number) nack.number = reader.varint()
    else if (tag === fields.nack.delayMs) nack.delayMs = reader.varint()
    else if (tag === fields.nack.error) nack.error = reader.string()
    else if (tag === fields.nack.permanent) nack.permanent = reader.varint() !== 0
    else if (tag === fields.nack.postpone) nack.postpone = reader.varint() !== 0
    else if (tag === fields.nack.stack) nack.stack = reader.string()
    else reader.skip(tag)
  }
  reader.leave(outer)
  return nack
}

export function encodeConsumeReport(report: ConsumeReport): Uint8Array {
  const instance = new TextEncoder().encode(report.instance)
  const settlements = report.settlements.map(encodeSettlement)
  const sizes = report.deliveries.map(deliverySize)
  let size = instance.length === 0 ? 0 : bytesFieldSize(instance.length)
  for (const delivery of sizes) size += bytesFieldSize(delivery)
  for (const { length } of settlements) size += bytesFieldSize(length)
  if (report.countsBegun === true) size += varintFieldSize(1)
  if (report.selects === true) size += varintFieldSize(1)
  if (report.knowsPermanent === true) size += varintFieldSize(1)
  size += varintFieldSize(report.nextBytes ?? 0)
  if (report.knowsInheritance === true) size += varintFieldSize(1)
  const warnings = (report.warnings ?? []).map((text) => new TextEncoder().encode(text))
  for (const { length } of warnings) size += bytesFieldSize(length)
  if (report.knowsLimits === true) size += varintFieldSize(1)
  size += varintFieldSize(report.pong ?? 0) + varintFieldSize(report.counted ?? 0)
  if (report.recall === true) size += varintFieldSize(1)
  const known = (report.knownOptions ?? []).map((name) => new TextEncoder().encode(name))
  for (const { length } of known) size += bytesFieldSize(length)
  const writer = new MessageWriter(size)
  if (instance.length > 0) writer.bytesField(fields.response.instance, instance)
  for (const [index, delivery] of report.deliveries.entries()) {
    writer.varint(fields.response.deliveries).varint(sizes[index]!)
    writeDelivery(writer, delivery)
  }
  for (const bytes of settlements) writer.bytesField(fields.response.settlements, bytes)
  if (report.countsBegun === true) writer.varintField(fields.response.countsBegun, 1)
  if (report.selects === true) writer.varintField(fields.response.selects, 1)
  if (report.knowsPermanent === true) writer.varintField(fields.response.knowsPermanent, 1)
  writer.varintField(fields.response.nextBytes, report.nextBytes ?? 0)
  if (report.knowsInheritance === true) writer.varintField(fields.response.knowsInheritance, 1)
  for (const bytes of warnings) writer.bytesField(fields.response.warnings, bytes)
  if (report.knowsLimits === true) writer.varintField(fields.response.knowsLimits, 1)
  writer.varintField(fields.response.pong, report.pong ?? 0)
  if (report.recall === true) writer.varintField(fields.response.recall, 1)
  for (const bytes of known) writer.bytesField(fields.response.knownOptions, bytes)
  writer.varintField(fields.response.counted, report.counted ?? 0)
  return writer.bytes
}

function encodeSettlement({ numbers, error }: Settlement): Uint8Array {
  const writer = new BinaryWriter()
  packed(writer, 1, numbers)
  if (error !== undefined) {
    writer.tag(2, WireType.LengthDelimited).bytes(toBinary(ErrorSchema, errorToMessage(error)))
  }
  return writer.finish()
}

function deliverySize(delivery: SentDelivery): number {
  const { number, sequence, attempt, payload, attributes, topic } = delivery
  const ms = carriedMs(attributes)
  return (
    varintFieldSize(number) +
    // The id has a tag and eight bytes.
    9 +
    varintFieldSize(sequence) +
    varintFieldSize(attempt) +
    bytesFieldSize(payload.length) +
    attributesSize(attributes) +
    (ms === undefined ? 0 : timeFieldsSize(timeFieldsOf(ms))) +
    (delivery.mayBeginEarly === true ? varintFieldSize(1) : 0) +
    (delivery.mustAwaitCount === true ? varintFieldSize(1) : 0) +
    (topic === undefined ? 0 : bytesFieldSize(names.bytes(topic).length))
  )
}

function writeDelivery(writer: MessageWriter, delivery: SentDelivery): void {
  writer
    .varintField(fields.delivery.number, delivery.number)
    .fixed64Field(fields.delivery.id, delivery.id)
    .varintField(fields.delivery.sequence, delivery.sequence)
    .varintField(fields.delivery.attempt, delivery.attempt)
    .bytesField(fields.delivery.payload, delivery.payload)
  writeAttributes(writer, fields.delivery, delivery.attributes)
  const { topic } = delivery
  if (topic !== undefined) writer.bytesField(fields.delivery.topic, names.bytes(topic))
  if (delivery.mayBeginEarly === true) writer.varintField(fields.delivery.mayBeginEarly, 1)
  if (delivery.mustAwaitCount === true) writer.varintField(fields.delivery.mustAwaitCount, 1)
  const ms = carriedMs(delivery.attributes)
  if (ms !== undefined) writeTimeFields(writer, fields.delivery, timeFieldsOf(ms))
}

/** Payloads are views of the message. Throws MessageError. */
export function decodeConsumeReport(bytes: Uint8Array): ConsumeReport {
  const reader = new MessageReader(bytes)
  const report: ConsumeReport = {
    instance: '',
    deliveries: [],
    settlements: [],
    countsBegun: undefined,
    selects: undefined,
    knowsPermanent: undefined,
  }
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.response.instance) report.instance = reader.string()
    else if (tag === fields.response.deliveries) report.deliveries.push(readDelivery(reader))
    else if (tag === fields.response.settlements) report.settlements.push(readSettlement(reader))
    else if (tag === fields.response.countsBegun) report.countsBegun = reader.varint() !== 0
    else if (tag === fields.response.selects) report.selects = reader.varint() !== 0
    else if (tag === fields.response.knowsPermanent) report.knowsPermanent = reader.varint() !== 0
    else if (tag === fields.response.nextBytes) report.nextBytes = reader.varint()
    else if (tag === fields.response.knowsInheritance)
      report.knowsInheritance = reader.varint() !== 0
    else if (tag === fields.response.warnings) (report.warnings ??= []).push(reader.string())
    else if (tag === fields.response.knowsLimits) report.knowsLimits = reader.varint() !== 0
    else if (tag === fields.response.pong) report.pong = reader.varint()
    else if (tag === fields.response.counted) report.counted = reader.varint()
    else if (tag === fields.response.recall) report.recall = reader.varint() !== 0
    else if (tag === fields.response.knownOptions)
      report.knownOptions = [...(report.knownOptions ?? []), reader.string()]
    else reader.skip(tag)
  }
  return report
}

function readDelivery(reader: MessageReader): SentDelivery {
  const outer = reader.enter()
  let number = 0
  let id = 0n
  let sequence = 0
  let attempt = 0
  let payload: Uint8Array | undefined
  let attributeFields: ReadAttributes | undefined
  let topic: string | undefined
  let mayBeginEarly: boolean | undefined
  let mustAwaitCount: boolean | undefined
  let time: TimeFields | undefined
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    switch (tag) {
      case fields.delivery.number:
        number = reader.varint()
        break
      case fields.delivery.id:
        id = reader.fixed64()
        break
      case fields.delivery.sequence:
        sequence = reader.varint()
        break
      case fields.delivery.attempt:
        attempt = reader.varint()
        break
      case fields.delivery.payload:
        payload = reader.view()
        break
      case fields.delivery.topic:
        topic = reader.string()
        break
      case fields.delivery.mayBeginEarly:
        mayBeginEarly = reader.varint() !== 0
        break
      case fields.delivery.mustAwaitCount:
        mustAwaitCount = reader.varint() !== 0
        break
      case fields.delivery.time:
        time = { time: reader.fixed64() }
        break
      case fields.delivery.timeMs:
        time = { timeMs: readSigned(reader) }
        break
      default:
        attributeFields ??= new ReadAttributes(fields.delivery)
        attributeFields.read(reader, tag)
    }
  }
  reader.leave(outer)
  const attributes = withTime(attributeFields?.attributes, id, time && msOfTimeFields(time))
  payload ??= new Uint8Array(0)
  return {
    number,
    id,
    sequence,
    attempt,
    payload,
    attributes,
    topic,
    mayBeginEarly,
    mustAwaitCount,
  }
}

function readSettlement(reader: MessageReader): Settlement {
  const outer = reader.enter()
  const settlement: Settlement = { numbers: [], error: undefined }
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.settlement.error) {
      settlement.error = errorFromMessage(fromBinary(ErrorSchema, reader.view()))
    } else if ((tag & ~7) === (fields.settlement.numbers & ~7)) {
      reader.varints(tag, settlement.numbers)
    } else reader.skip(tag)
  }
  reader.leave(outer)
  return settlement
}
