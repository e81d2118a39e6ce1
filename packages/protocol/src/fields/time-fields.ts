/**
 * A field of nanoseconds has no sign, and 64 bits would not reach the year 1. So each such field has a second one in
 * milliseconds for the times before 1970.
 */
import { GoetheError } from '@goethe/core'
import { msOfTime } from '@goethe/core/internal/basics'
import type { MessageReader } from './message-reader.js'
import { type MessageWriter, varintSize } from './message-writer.js'

const nanosecondsPerMs = 1_000_000n

/** The time of an event whose id does not tell it. A message has at most one of the two fields. */
export interface TimeFields {
  time?: bigint | undefined
  timeMs?: bigint | undefined
}

type Tags = Readonly<Record<keyof TimeFields, number>>

export function timeFieldsOf(ms: number | undefined): { time?: bigint; timeMs?: bigint } {
  if (ms === undefined) return {}
  return ms < 0 ? { timeMs: BigInt(ms) } : { time: BigInt(ms) * nanosecondsPerMs }
}

/** Throws GOETHE_FORMAT for a time that a server of release 0.14 has read in PostgreSQL, and has cut to 64 bits. */
export function msOfTimeFields({ time, timeMs }: TimeFields): number | undefined {
  if (timeMs !== undefined) return Number(timeMs)
  if (time === undefined) return undefined
  if (time % nanosecondsPerMs === 0n) return msOfTime(time)
  throw new GoetheError('GOETHE_FORMAT', 'The server cannot send a time before 1970. Upgrade it')
}

export function timeFieldsSize({ time, timeMs }: TimeFields): number {
  return (time === undefined ? 0 : 9) + (timeMs === undefined ? 0 : signedFieldSize(Number(timeMs)))
}

export function writeTimeFields(writer: MessageWriter, tags: Tags, fields: TimeFields): void {
  const { time, timeMs } = fields
  if (time !== undefined) writer.fixed64Field(tags.time, time)
  if (timeMs !== undefined) writeSigned(writer, tags.timeMs, Number(timeMs))
}

/** Size in bytes of a `sint64` field with a one-byte tag, also for 0. */
export function signedFieldSize(value: number): number {
  return 1 + varintSize(zigzagOf(value))
}

export function writeSigned(writer: MessageWriter, tag: number, value: number): void {
  writer.varint(tag).varint(zigzagOf(value))
}

/** Reads a `sint64`. */
export function readSigned(reader: MessageReader): bigint {
  const zigzag = reader.uint64()
  return (zigzag >> 1n) ^ -(zigzag & 1n)
}

/** The value of the field in milliseconds for a time in a request. */
export function earlyMsOf(time: bigint | undefined): bigint | undefined {
  return time !== undefined && time < 0n ? BigInt(msOfTime(time)) : undefined
}

/** The time that a request has in one of its two fields. */
export function timeOfFields(time: bigint | undefined, ms: bigint | undefined): bigint | undefined {
  return ms === undefined ? time : ms * nanosecondsPerMs
}

/** Throws GOETHE_FORMAT for a time that a client without `early_times` would take from the id instead. */
export function checkClientKnows(time: Date | undefined, earlyTimes: boolean): void {
  if (!earlyTimes && time !== undefined && time.getTime() < 0) throw unknownTimeError(time)
}

export function unknownTimeError(time: Date): GoetheError {
  return new GoetheError(
    'GOETHE_FORMAT',
    `An event has the time ${time.toISOString()}, but this client knows no times before 1970. Upgrade the client`,
  )
}

function zigzagOf(value: number): number {
  return value < 0 ? -2 * value - 1 : 2 * value
}
