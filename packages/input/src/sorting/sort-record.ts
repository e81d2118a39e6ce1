/**
 * An event as a sort keeps it. The header has the event's time, the size of the record and the offset of the payload.
 * The other fields follow as JSON, and the payload comes last.
 */
import { EventAttributes } from '@goethe/core/internal/api'
import type { InputEvent } from '../events/new-event.js'

/** An event with its place in the input, such as `Line 3 of events.ndjson`. */
export interface PlacedEvent {
  event: InputEvent
  place: string
}

type Fields = [
  topic: string,
  place: string,
  keepRecords: boolean,
  key: string | null,
  attributes: [type: string | null, tags: readonly string[], metadataJson: string | null] | null,
]

/** The time has 12 bytes, because the nanoseconds of 2,000 years do not fit into 8. */
const upperTimeAt = 8
const sizeAt = 12
const payloadOffsetAt = 16
export const headerBytes = 20

export function encodeRecord(time: bigint, { event, place }: PlacedEvent): Buffer {
  const { topic, payload, attributes, keepRecords = false, key = null } = event
  const json = JSON.stringify([
    topic,
    place,
    keepRecords,
    key,
    attributes ? [attributes.type ?? null, attributes.tags, attributes.metadataJson ?? null] : null,
  ] satisfies Fields)
  const payloadAt = headerBytes + Buffer.byteLength(json)
  const record = Buffer.allocUnsafe(payloadAt + payload.length)
  record.writeBigUInt64LE(BigInt.asUintN(64, time))
  record.writeInt32LE(Number(time >> 64n), upperTimeAt)
  record.writeUInt32LE(record.length, sizeAt)
  record.writeUInt32LE(payloadAt, payloadOffsetAt)
  record.write(json, headerBytes)
  record.set(payload, payloadAt)
  return record
}

export function timeOfRecord(header: Buffer): bigint {
  return (BigInt(header.readInt32LE(upperTimeAt)) << 64n) | header.readBigUInt64LE()
}

export function sizeOfRecord(header: Buffer): number {
  return header.readUInt32LE(sizeAt)
}

export function decodeRecord(record: Buffer): PlacedEvent {
  const payloadAt = record.readUInt32LE(payloadOffsetAt)
  const json = record.toString('utf8', headerBytes, payloadAt)
  const [topic, place, keepRecords, key, attributes] = JSON.parse(json) as Fields
  const [type, tags, metadataJson] = attributes ?? []
  const event: InputEvent = {
    topic,
    payload: record.subarray(payloadAt),
    attributes: tags && new EventAttributes(type ?? undefined, tags, metadataJson ?? undefined),
    time: timeOfRecord(record),
    key: key ?? undefined,
    keepRecords: keepRecords || undefined,
  }
  return { event, place }
}
