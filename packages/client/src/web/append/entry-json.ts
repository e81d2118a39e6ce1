/** Appends as the HTTP API takes them. */
import type { Expectation } from '@goethe/core'
import type { EventAttributes } from '@goethe/core/internal/api'
import type {
  AppendPart,
  CheckedConflict,
  CheckedSchedule,
  GivenKey,
} from '@goethe/core/internal/append'
import { itemsOf, topicsArgument } from '@goethe/core/internal/arguments'
import { textOfBytes } from '../payload.js'
import { idText } from '../query.js'

/**
 * Writes an entry of `POST /v1/append-all`. Without `withChecks`, it lacks `needsAll`, which a server of release 0.14
 * refuses.
 */
export function entryJson(part: AppendPart, withChecks: boolean): string {
  const { topic, payloads, attributes, expect, unless, producer, time, keepRecords } = part
  const head = JSON.stringify({
    topic,
    expect: expect === undefined ? undefined : expectText(expect),
    unless: unless && conflictJson(unless, withChecks),
    producerId: producer?.id,
    producerSequence: producer?.sequence,
    time: time === undefined ? undefined : idText(time),
    keepRecords,
    unschedule: part.changes?.removed,
  })
  const events = payloads.map((payload, index) =>
    eventJson(payload, attributes?.[index], part.times?.[index], part.keys?.[index]),
  )
  const schedule = part.changes
    ? `,"schedule":[${part.changes.added.map(scheduleJson).join(',')}]`
    : ''
  return `${head.slice(0, -1)},"events":[${events.join(',')}]${schedule}}`
}

function scheduleJson(entry: CheckedSchedule): string {
  const { topic, key, payload, attributes, atMs, delayMs, unless } = entry
  const head = JSON.stringify({
    topic,
    key,
    at: atMs === undefined ? undefined : new Date(atMs),
    delayMs,
    ...entry.recurrence,
    unless: unless && { ...unless, after: String(unless.after) },
  })
  return `${head.slice(0, -1)},"event":${eventJson(payload, attributes)}}`
}

export function expectText(expect: Expectation): string {
  return typeof expect === 'number' ? `seq:${expect}` : String(expect)
}

function eventJson(
  payload: Uint8Array,
  attributes: EventAttributes | undefined,
  time?: bigint,
  key?: GivenKey,
): string {
  // JSON takes six characters for a zero byte.
  const text = payload.includes(0) ? undefined : textOfBytes(payload)
  let fields =
    text === undefined
      ? `"payloadBase64":"${payload.toBase64()}"`
      : `"payload":${JSON.stringify(text)}`
  if (time !== undefined) fields = `"time":"${idText(time)}",${fields}`
  if (key !== undefined) fields = `${JSON.stringify(key).slice(1, -1)},${fields}`
  if (attributes === undefined) return `{${fields}}`
  const { type, tags, metadataJson } = attributes
  if (metadataJson !== undefined) fields = `"metadata":${metadataJson},${fields}`
  if (tags.length > 0) fields = `"tags":${JSON.stringify(tags)},${fields}`
  if (type !== undefined) fields = `"type":${JSON.stringify(type)},${fields}`
  return `{${fields}}`
}

function conflictJson(conflict: CheckedConflict, withChecks: boolean): object {
  const { selector, query, after, needsAll } = conflict
  return {
    in: topicsArgument(selector),
    after: String(after),
    match: query && itemsOf(query),
    needsAll: withChecks ? needsAll : undefined,
  }
}
