/**
 * The record of a waiting event: its time, its order, its payload, type, tags and metadata, and its condition
 * as JSON. An empty text stands for a part that the event lacks.
 */
import type { ConflictingEvents } from '../api/append-api.js'
import { EventAttributes } from '../api/event-attributes.js'
import { RecordReader, RecordWriter } from './record.js'

export interface WaitingTime {
  /** UNIX milliseconds. */
  readonly atMs: number
  /** Among events with the same time, those with a lower number were scheduled earlier. */
  readonly order: number
}

export interface WaitingContent {
  readonly payload: Uint8Array
  readonly attributes: EventAttributes | undefined
  readonly unless: ConflictingEvents | undefined
}

export interface WaitingRecord extends WaitingTime, WaitingContent {}

export function encodeWaiting(
  { atMs, order }: WaitingTime,
  { payload, attributes, unless }: WaitingContent,
): Uint8Array {
  const condition = unless ? JSON.stringify({ ...unless, after: String(unless.after ?? 0n) }) : ''
  const tags = attributes?.tags ?? []
  const writer = new RecordWriter(48 + payload.length + (attributes?.size ?? 0) + condition.length)
  writer.number(atMs).number(order).bytes(payload)
  writer.text(attributes?.type ?? '').number(tags.length)
  for (const tag of tags) writer.text(tag)
  writer.text(attributes?.metadataJson ?? '').text(condition)
  return writer.seal()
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
  return { atMs, order, payload, attributes, unless: conditionOf(reader.text()) }
}

function conditionOf(json: string): ConflictingEvents | undefined {
  if (json === '') return undefined
  const stored = JSON.parse(json) as Omit<ConflictingEvents, 'after'> & { after: string }
  return { match: stored.match, in: stored.in, after: BigInt(stored.after) }
}
