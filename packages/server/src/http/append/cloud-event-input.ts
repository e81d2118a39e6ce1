/** Gives a CloudEvent its own time, and the key by which the log recognizes a repetition. */
import { isUtf8 } from 'node:buffer'
import { hash } from 'node:crypto'
import type { NewEvent } from '@goethe/core'
import { eventTimeArgument, timeMin } from '@goethe/core/internal/arguments'
import { futureTimeMsMax } from '@goethe/core/internal/basics'
import { timeOfText } from '@goethe/core/internal/text'
import { type Attributes, newEventOf } from '@goethe/extensions/cloudevents'
import { compactJson, isJson } from '@goethe/protocol/text'

const decoder = new TextDecoder()

/**
 * The payload is the data, or the whole CloudEvent. A repetition may come in another mode, or with other attributes
 * such as `traceparent`, so the fingerprint covers only the type, the tags and the data. Logs store hashes of the key and
 * the fingerprint, so neither must ever change.
 */
export function eventOfCloudEvent(
  attributes: Attributes,
  payload: Uint8Array,
  data: Uint8Array,
  now: bigint,
): NewEvent {
  const { type, tags = [], metadata } = newEventOf(attributes, payload)
  return {
    type,
    tags,
    metadata,
    time: timeOf(attributes.get('time'), now),
    key: hashOf([String(attributes.get('source')), String(attributes.get('id'))]),
    fingerprint: hashOf([type ?? '', hash('sha256', withoutSpaces(data)), ...tags.toSorted()]),
    payload,
  }
}

/** Only the binary mode keeps the white space of JSON. */
function withoutSpaces(data: Uint8Array): Uint8Array | string {
  const text = isUtf8(data) ? decoder.decode(data) : ''
  return isJson(text) ? compactJson(text) : data
}

/** The texts may be too long for a key, and may have control characters. */
function hashOf(texts: readonly string[]): string {
  return hash('sha256', JSON.stringify(texts), 'base64')
}

/**
 * A sender cannot know what the log makes of the attribute, so a time that the log cannot keep must not lose the
 * event. That event gets the time of its receipt, and its metadata still has the attribute.
 */
function timeOf(text: unknown, now: bigint): bigint | Date | undefined {
  const parsed = typeof text === 'string' ? timeOfText(text.toUpperCase()) : undefined
  if (parsed === undefined || 'expected' in parsed) return undefined
  const isKept =
    parsed.value >= timeMin && parsed.value <= now + BigInt(futureTimeMsMax) * 1_000_000n
  return isKept ? eventTimeArgument(parsed.value) : undefined
}
