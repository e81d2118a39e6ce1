/**
 * The record of a scheduled event: its time, its order, its payload, type, tags and metadata, and its condition
 * as JSON. An empty text stands for a part that the event lacks. A recurring event ends with its recurrence as JSON.
 */
import type { ConflictingEvents } from '../api/append-api.js'
import { EventAttributes } from '../api/event-attributes.js'
import type { Recurrence } from '../api/schedule-api.js'
import type { WaitingTime } from '../arguments/waiting-position.js'
import { putText } from '../text/utf8.js'
import type { BytePool } from './byte-pool.js'
import { crc32Of } from './crc32.js'
import type { LogFeature } from './features.js'
import { putUint32LittleEndian } from './fixed-integers.js'
import { RecordReader } from './record.js'
import { putVarint, varintBytes } from './varint.js'
import { conditionOfText, textOfCondition } from './condition-text.js'

export interface WaitingContent {
  readonly payload: Uint8Array
  readonly attributes: EventAttributes | undefined
  readonly unless: ConflictingEvents | undefined
  readonly recurrence?: Recurrence | undefined
}

export interface WaitingRecord extends WaitingTime, WaitingContent {}

/** What a log needs for a scheduled event, and to append it: nobody could refuse a feature when the event is due. */
export function featuresToWait({ attributes, recurrence }: WaitingContent): LogFeature[] {
  if (recurrence !== undefined) return ['schedules', 'attributes', 'recurrences']
  return attributes === undefined ? ['schedules'] : ['schedules', 'attributes']
}

/** Writes the fields as a RecordWriter would, whose allocations would take most of the time of scheduling. */
export function encodeWaiting(
  pool: BytePool,
  { atMs, order }: WaitingTime,
  { payload, attributes, unless, recurrence }: WaitingContent,
): Uint8Array {
  const condition = unless ? textOfCondition(unless) : ''
  const rule = recurrence ? JSON.stringify(recurrence) : ''
  pool.reserve(64 + payload.length + 3 * ((attributes?.size ?? 0) + condition.length + rule.length))
  const { bytes } = pool
  let at = putVarint(bytes, putVarint(bytes, pool.at, atMs), order)
  at = putVarint(bytes, at, payload.length)
  bytes.set(payload, at)
  at = putSizedText(bytes, at + payload.length, attributes?.type ?? '')
  at = putVarint(bytes, at, attributes?.tags.length ?? 0)
  if (attributes !== undefined) for (const tag of attributes.tags) at = putSizedText(bytes, at, tag)
  at = putSizedText(bytes, at, attributes?.metadataJson ?? '')
  at = putSizedText(bytes, at, condition)
  return sealed(pool, recurrence ? putSizedText(bytes, at, rule) : at)
}

/** A record with one number. */
export function encodeSize(pool: BytePool, size: number): Uint8Array {
  pool.reserve(12)
  return sealed(pool, putVarint(pool.bytes, pool.at, size))
}

/** The payload is a view of the bytes. Throws RecordError if they are damaged. */
export function decodeWaiting(bytes: Uint8Array): WaitingRecord {
  const reader = new RecordReader(bytes)
  const atMs = reader.number()
  const order = reader.number()
  const payload = reader.bytes()
  const type = reader.text() || undefined
  const tags: string[] = []
  for (let left = reader.number(); left > 0; left--) tags.push(reader.text())
  const metadata = reader.text() || undefined
  const isPlain = type === undefined && tags.length === 0 && metadata === undefined
  const attributes = isPlain ? undefined : new EventAttributes(type, tags, metadata)
  const condition = reader.text()
  const unless = condition === '' ? undefined : conditionOfText(condition)
  const recurrence = reader.ended ? undefined : (JSON.parse(reader.text()) as Recurrence)
  return { atMs, order, payload, attributes, unless, recurrence }
}

/** Returns the offset after the text. Its length is known only once it is written, and mostly takes one byte. */
function putSizedText(bytes: Uint8Array, at: number, text: string): number {
  const end = putText(bytes, at + 1, text)
  const length = end - at - 1
  if (length >= 0x80) bytes.copyWithin(at + varintBytes(length), at + 1, end)
  return putVarint(bytes, at, length) + length
}

function sealed(pool: BytePool, end: number): Uint8Array {
  putUint32LittleEndian(pool.bytes, end, crc32Of(pool.bytes, pool.at, end))
  return pool.take(end + 4)
}
