/** Hand-written codec for what an append schedules and unschedules. */
import { GoetheError, type Recurrence } from '@goethe/core'
import type { CheckedSchedule, ScheduleChanges, WaitingName } from '@goethe/core/internal/append'
import { type SentConflict, conflictSize, readConflict, writeConflict } from './conflict-codec.js'
import type { MessageReader } from '../fields/message-reader.js'
import {
  type MessageWriter,
  bytesFieldSize,
  textFieldSize,
  varintSize,
} from '../fields/message-writer.js'
import { newEventSize, readNewEvent, writeNewEvent } from './new-event-codec.js'

/** The fields of an AppendRequest. */
export const changeFields = { schedule: 0x52, unschedule: 0x5a } as const

const fields = {
  topic: 0x0a,
  key: 0x12,
  event: 0x1a,
  at: 0x20,
  delay: 0x28,
  unless: 0x32,
  recurrence: 0x3a,
} as const
const recurrenceFields = { cron: 0x0a, timeZone: 0x12, every: 0x18 } as const

export function changesSize({ removed, added }: ScheduleChanges): number {
  let size = 0
  for (const entry of added) size += bytesFieldSize(entrySize(entry))
  for (const name of removed) size += bytesFieldSize(nameSize(name))
  return size
}

export function writeChanges(writer: MessageWriter, { removed, added }: ScheduleChanges): void {
  for (const entry of added) {
    const { payload, attributes, atMs, delayMs, recurrence, unless } = entry
    writeName(writer.varint(changeFields.schedule).varint(entrySize(entry)), entry)
    writer.varint(fields.event).varint(newEventSize(payload, attributes))
    writeNewEvent(writer, payload, attributes)
    if (recurrence !== undefined) writeRecurrence(writer, recurrence)
    else writer.varint(atMs === undefined ? fields.delay : fields.at).varint(atMs ?? delayMs!)
    if (unless === undefined) continue
    writer.varint(fields.unless).varint(conflictSize(unless as SentConflict))
    writeConflict(writer, unless as SentConflict)
  }
  for (const name of removed) {
    writeName(writer.varint(changeFields.unschedule).varint(nameSize(name)), name)
  }
}

/** Reads a ScheduleEntry, or an UnscheduleEntry, which has its first two fields. The topic may be empty. */
export function readChange(reader: MessageReader): CheckedSchedule {
  const outer = reader.enter()
  const entry: CheckedSchedule = {
    topic: '',
    key: '',
    payload: noPayload,
    attributes: undefined,
    atMs: undefined,
    delayMs: undefined,
    recurrence: undefined,
    unless: undefined,
  }
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === fields.topic) entry.topic = reader.string()
    else if (tag === fields.key) entry.key = reader.string()
    else if (tag === fields.event) readEvent(reader, entry)
    else if (tag === fields.at) [entry.atMs, entry.delayMs] = [reader.varint(), undefined]
    else if (tag === fields.delay) [entry.atMs, entry.delayMs] = [undefined, reader.varint()]
    else if (tag === fields.recurrence) entry.recurrence = readRecurrence(reader, entry.recurrence)
    else if (tag === fields.unless)
      entry.unless = readConflict(reader, entry.unless as SentConflict | undefined)
    else reader.skip(tag)
  }
  reader.leave(outer)
  return entry
}

const noPayload = new Uint8Array(0)

function readEvent(reader: MessageReader, into: CheckedSchedule): void {
  const { payload, attributes, time, key } = readNewEvent(reader)
  if ((time ?? key) !== undefined) {
    const message = "A scheduled event cannot have its own 'time_ms' or 'key'"
    throw new GoetheError('GOETHE_INVALID_ARGUMENT', message)
  }
  into.payload = payload
  into.attributes = attributes
}

function entrySize(entry: CheckedSchedule): number {
  const { payload, attributes, atMs, delayMs, recurrence, unless } = entry
  const condition = unless === undefined ? 0 : bytesFieldSize(conflictSize(unless as SentConflict))
  const time = recurrence
    ? bytesFieldSize(recurrenceSize(recurrence))
    : 1 + varintSize(atMs ?? delayMs!)
  return nameSize(entry) + bytesFieldSize(newEventSize(payload, attributes)) + time + condition
}

function nameSize({ topic, key }: WaitingName): number {
  return textFieldSize(topic) + textFieldSize(key)
}

function writeName(writer: MessageWriter, { topic, key }: WaitingName): void {
  writer.textField(fields.topic, topic)
  writer.textField(fields.key, key)
}

function recurrenceSize({ cron, timeZone, everyMs }: Recurrence): number {
  return everyMs === undefined
    ? textFieldSize(cron!) + textFieldSize(timeZone!)
    : 1 + varintSize(everyMs)
}

function writeRecurrence(writer: MessageWriter, recurrence: Recurrence): void {
  const { cron, timeZone, everyMs } = recurrence
  writer.varint(fields.recurrence).varint(recurrenceSize(recurrence))
  if (everyMs === undefined) {
    writer.textField(recurrenceFields.cron, cron!)
    writer.textField(recurrenceFields.timeZone, timeZone!)
  } else writer.varint(recurrenceFields.every).varint(everyMs)
}

function readRecurrence(reader: MessageReader, before: Recurrence = {}): Recurrence {
  const outer = reader.enter()
  let { cron, timeZone, everyMs } = before
  for (let tag = reader.tag(); tag !== 0; tag = reader.tag()) {
    if (tag === recurrenceFields.cron) cron = reader.string() || undefined
    else if (tag === recurrenceFields.timeZone) timeZone = reader.string() || undefined
    else if (tag === recurrenceFields.every) everyMs = reader.varint() || undefined
    else reader.skip(tag)
  }
  reader.leave(outer)
  return { cron, timeZone, everyMs }
}
