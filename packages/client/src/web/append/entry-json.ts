/** Appends as the HTTP API takes them. */
import type { Expectation } from '@goethe/core'
import {
  type AppendPart,
  type CheckedConflict,
  type CheckedSchedule,
  type EventAttributes,
  base64,
  topicsArgument,
} from '@goethe/core/contract'
import { textOfBytes } from '../payload.js'
import { idText, itemsOf } from '../query.js'

/** Writes an entry of `POST /v1/append-all`. */
export function entryJson(part: AppendPart): string {
  const { topic, payloads, attributes, expect, unless, producer, time, keepRecords } = part
  const head = JSON.stringify({
    topic,
    ...(expect !== undefined && { expect: expectText(expect) }),
    ...(unless !== undefined && { unless: conflictJson(unless) }),
    ...(producer !== undefined && {
      producerId: producer.id,
      producerSequence: producer.sequence,
    }),
    ...(time !== undefined && { time: idText(time) }),
    keepRecords,
    unschedule: part.changes?.removed,
  })
  const events = payloads.map((payload, index) => eventJson(payload, attributes?.[index]))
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
    unless: unless && { ...unless, after: String(unless.after) },
  })
  return `${head.slice(0, -1)},"event":${eventJson(payload, attributes)}}`
}

export function expectText(expect: Expectation): string {
  return typeof expect === 'number' ? `seq:${expect}` : String(expect)
}

function eventJson(payload: Uint8Array, attributes: EventAttributes | undefined): string {
  // JSON takes six characters for a zero byte.
  const text = payload.includes(0) ? undefined : textOfBytes(payload)
  const content =
    text === undefined
      ? `"payloadBase64":"${base64(payload)}"`
      : `"payload":${JSON.stringify(text)}`
  if (attributes === undefined) return `{${content}}`
  const { type, tags, metadataJson } = attributes
  const fields = [
    ...(type === undefined ? [] : [`"type":${JSON.stringify(type)}`]),
    ...(tags.length === 0 ? [] : [`"tags":${JSON.stringify(tags)}`]),
    // As it is: a parsed value could lose digits.
    ...(metadataJson === undefined ? [] : [`"metadata":${metadataJson}`]),
    content,
  ]
  return `{${fields.join(',')}}`
}

function conflictJson({ selector, query, after }: CheckedConflict): object {
  return {
    in: topicsArgument(selector),
    after: String(after),
    ...(query !== undefined && { match: itemsOf(query) }),
  }
}
