import type { Retention } from '../api/topic-api.js'
import { msOfTime } from '../clock.js'
import { futureTimeMsMax } from '../limits.js'
import { type ExpiryProgress, readExpiryProgress, writeExpiryProgress } from './expiry-progress.js'
import { RecordReader, RecordWriter } from './record.js'

/** The stored state of a topic, in addition to its events. */
export interface TopicRecord {
  /** The id of the topic's very first event. */
  createdId: bigint
  retention: Retention | null
  trimmed: Readonly<Trimmed>
  /** Release 0.14 and exports leave it out. */
  expiry?: ExpiryProgress | undefined
}

/** The part of a topic that was trimmed from its start. */
export interface Trimmed {
  /** Events up to this id are removed, even if their block still exists. */
  id: bigint
  /** The sequence of the last removed event. */
  sequence: number
  /** Payload bytes of the removed blocks. */
  bytes: number
  /** The latest time among the removed events. Unknown if release 0.14 has written the record, or if they were damaged. */
  latestMs?: number | undefined
}

export const nothingTrimmed: Readonly<Trimmed> = { id: 0n, sequence: 0, bytes: 0 }

/** No removed event has a later time. */
export function latestTrimmedMs({ id, latestMs }: Pick<Trimmed, 'id' | 'latestMs'>): number {
  return latestMs ?? latestMsOfId(id)
}

function latestMsOfId(id: bigint): number {
  return msOfTime(id) + futureTimeMsMax
}

/** Encodes the value of a `topics` entry. Retention limits are stored plus one; 0 means none. */
export function encodeTopicRecord(record: TopicRecord): Uint8Array {
  const { createdId, retention, trimmed, expiry } = record
  const bound = (value: number | undefined): number => (value === undefined ? 0 : value + 1)
  const writer = new RecordWriter()
    .id(createdId)
    .id(trimmed.id)
    .number(trimmed.sequence)
    .number(trimmed.bytes)
    .number(bound(retention?.ageMs))
    .number(bound(retention?.bytes))
    .number(bound(retention?.count))
  // `latestMs` is stored as its distance from the latest time that the id allows; 0 or no field means unknown. The
  // progress of the expiry follows only if it belongs to the present age.
  const lagMs = trimmed.latestMs === undefined ? 0 : latestMsOfId(trimmed.id) - trimmed.latestMs
  if (expiry !== undefined && expiry.ageMs === retention?.ageMs)
    return writeExpiryProgress(writer.number(Math.max(lagMs, 0)), expiry).seal()
  return (lagMs > 0 ? writer.number(lagMs) : writer).seal()
}

/** Throws RecordError if the bytes are damaged. */
export function decodeTopicRecord(bytes: Uint8Array): TopicRecord {
  const reader = new RecordReader(bytes)
  const createdId = reader.id()
  const stored: Trimmed = { id: reader.id(), sequence: reader.number(), bytes: reader.number() }
  // Most topics share this object, which keeps their states small.
  const trimmed = stored.id === 0n && stored.sequence + stored.bytes === 0 ? nothingTrimmed : stored
  const ageMs = reader.number()
  const maxBytes = reader.number()
  const count = reader.number()
  const lagMs = reader.ended ? 0 : reader.number()
  if (lagMs > 0) stored.latestMs = latestMsOfId(stored.id) - lagMs
  if (ageMs + maxBytes + count === 0) return { createdId, trimmed, retention: null }
  const retention: Retention = {
    ...(ageMs > 0 && { ageMs: ageMs - 1 }),
    ...(maxBytes > 0 && { bytes: maxBytes - 1 }),
    ...(count > 0 && { count: count - 1 }),
  }
  if (reader.ended) return { createdId, trimmed, retention }
  return { createdId, trimmed, retention, expiry: readExpiryProgress(reader) }
}

/** Encodes the retention of a topic without events, as a record whose other fields are 0. */
export function encodeRetention(retention: Retention): Uint8Array {
  return encodeTopicRecord({ createdId: 0n, retention, trimmed: nothingTrimmed })
}

/** Throws RecordError if the bytes are damaged. */
export function decodeRetention(bytes: Uint8Array): Retention | null {
  return decodeTopicRecord(bytes).retention
}

export function isSameRetention(one: Retention | null, other: Retention | null): boolean {
  return one?.ageMs === other?.ageMs && one?.bytes === other?.bytes && one?.count === other?.count
}
