/**
 * Parses events as `goethe read --json`, `goethe export` and the HTTP API write them: JSON objects
 * with a payload, and with the topic, the type and all else that the log knows about the event.
 */
import type { EventAttributes } from '@goethe/core/internal/api'
import { eventIdOfText, isLetterTopic } from '@goethe/core/internal/arguments'
import { hasRecords, isOwnTopic } from '@goethe/core/internal/format'
import { bytesOfBase64, bytesOfHex, compactJson, lostNumberOfJson } from '@goethe/protocol/text'
import { withArrayAdvice } from './array-advice.js'
import { type Attributes, joinedAttributes } from './new-event.js'
import type { FieldTimes } from '../times/field-time.js'
import type { InputRecord } from '../records/input-record.js'
import { type JsonObject, describeField, fieldAt, jsonObjectOf, textAt } from './json-fields.js'
import type { RecordParser } from './line-events.js'
import { InputError } from '../input-error.js'
import { isReadableJson } from '../json/json-depth.js'
import { millisecondOf } from './row-content.js'

interface WrittenFormat {
  /** Replaces the topics of the events. */
  topic?: string | undefined
  /** Undefined if the events do not keep their times. */
  times: FieldTimes | undefined
  /** Attributes for all events. */
  attributes: EventAttributes | undefined
}

/** Parses the lines of an export, which have a topic, an id and a payload. */
export function exportedRecordParser(
  times: FieldTimes,
  attributes: EventAttributes | undefined,
): RecordParser {
  return (record) => {
    const { place } = record
    const json = jsonObjectOf(record)
    const { topic, id } = json.value
    const idTime = typeof id === 'string' ? idOfText(id) : undefined
    const payload = payloadOf(json, place)
    if (typeof topic === 'string' && idTime !== undefined && payload !== undefined) {
      const time = exactTimeOf(idTime, writtenTimeOf(json, times, place, topic))
      // Records are what the log itself writes into metadata, as for a dead letter or a redaction. An append renames
      // them unless it has `keepRecords`, for which the `true` stands here.
      const joined = joinedAttributes(attributesOf(json, place), attributes, place, true)
      const isRecord =
        isOwnTopic(topic) ||
        isLetterTopic(topic) ||
        hasRecords(joined?.metadata ?? {}, joined?.tags ?? [])
      return { topic, payload, attributes: joined, time, keepRecords: isRecord || undefined }
    }
    throw new InputError(
      record.isRow
        ? `${place} is a row of a table, so its event needs a topic`
        : `${place} is not from \`goethe export\`: topic, id or payload is missing`,
      {
        advice: () =>
          withArrayAdvice(
            'For other input, pass --topic NAME or --topic-field FIELD, and --time-field FIELD',
            json,
          ),
      },
    )
  }
}

const contentFields = ['data', 'payload', 'payloadJson', 'payloadBase64', 'payloadHex']

/** The fields of an event. `goethe consume` also writes the attempt. */
const fields = [
  ...['topic', 'id', 'sequence', 'time', 'type', 'tags', 'metadata'],
  ...['attempt', 'payloadIsJson', ...contentFields],
]

/**
 * Parses events that people or other programs may have written. They can have `data` instead of a
 * payload, and need no id. Unknown fields are errors.
 */
export function writtenEventParser(format: WrittenFormat): RecordParser {
  const { topic, times, attributes: all } = format
  return (record) => {
    const { place } = record
    const json = jsonObjectOf(record)
    const unknown = Object.keys(json.value).find((name) => !fields.includes(name))
    if (unknown !== undefined) {
      throw new InputError(
        `${place} has the field '${unknown.slice(0, 60)}', which events do not have`,
        {
          advice: () =>
            withArrayAdvice(
              'An event can have only type, tags, metadata, and data or payload. To store whole lines as payloads, ' +
                'leave out --format events',
              json,
            ),
        },
      )
    }
    const attributes = joinedAttributes(attributesOf(json, place), all, place)
    const ownTopic = topic ?? topicOf(json, place)
    return {
      topic: ownTopic,
      payload: contentOf(json, place) ?? (attributes && new Uint8Array()) ?? empty(place),
      attributes,
      time: times && timeOf(json, times, place, ownTopic),
    }
  }
}

/**
 * Returns a note if a record probably describes an event, but becomes a payload with all of its
 * fields.
 */
export function noteOfWrittenEvent({ payload, place }: InputRecord): string | undefined {
  const text = String(payload)
  if (!text.startsWith('{') || !isReadableJson(text)) return undefined
  const value = JSON.parse(text) as Record<string, unknown>
  const isWritten = typeof value['id'] === 'string' && typeof value['sequence'] === 'number'
  if (!isWritten && !Array.isArray(value['tags'])) return undefined
  const names = Object.keys(value)
  if (!names.every((name) => fields.includes(name))) return undefined
  if (!names.some((name) => contentFields.includes(name))) return undefined
  return (
    `${place} has the fields of an event, but the whole line becomes a payload. To append the event ` +
    'itself, use --format events'
  )
}

/** Parses an id. It is always in nanoseconds, even if it has few digits. */
function idOfText(text: string): bigint | undefined {
  const id = eventIdOfText(text)
  return 'value' in id ? id.value : undefined
}

function topicOf({ value }: JsonObject, place: string): string {
  if (typeof value['topic'] === 'string') return value['topic']
  throw new InputError(
    `${place} has no topic: its field 'topic' is ${describeField(value['topic'])}`,
    {
      advice: 'To append all events to one topic, name it',
    },
  )
}

function timeOf(
  json: JsonObject,
  times: FieldTimes,
  place: string,
  topic: string,
): bigint | undefined {
  const { id } = json.value
  if (id === undefined) return writtenTimeOf(json, times, place, topic)
  const idTime = typeof id === 'string' ? idOfText(id) : undefined
  if (idTime === undefined) wrong(place, 'id', id, 'the id of an event as text')
  return exactTimeOf(idTime, writtenTimeOf(json, times, place, topic))
}

/** The id of an event has the nanoseconds of its time, unless the event arrived out of order. */
function exactTimeOf(id: bigint, time: bigint | undefined): bigint {
  return time === undefined || millisecondOf(time) === millisecondOf(id) ? id : time
}

function writtenTimeOf(
  json: JsonObject,
  times: FieldTimes,
  place: string,
  topic: string,
): bigint | undefined {
  const written = fieldAt(json, ['time'])
  if (written === undefined) return undefined
  const time = times.of(written, topic, place)
  if ('value' in time) return time.value
  return wrong(place, 'time', written, time.expected, { advice: times.lazyAdviceOn(written) })
}

/** Some programs write null for what an event does not have. */
function attributesOf(json: JsonObject, place: string): Attributes {
  const type = json.value['type'] ?? undefined
  const tags = json.value['tags'] ?? undefined
  const metadata = json.value['metadata'] ?? undefined
  if (type !== undefined && typeof type !== 'string') wrong(place, 'type', type, 'text')
  if (tags !== undefined && !isTexts(tags)) wrong(place, 'tags', tags, 'a list of strings')
  if (metadata === undefined) return { type, tags }
  if (typeof metadata !== 'object' || Array.isArray(metadata)) {
    return wrong(place, 'metadata', metadata, 'an object')
  }
  const lost = lostNumberOfJson(textAt(json, ['metadata']))
  if (lost === undefined) return { type, tags, metadata }
  throw new InputError(`${place} has the number ${lost} in its metadata, which would lose digits`, {
    advice: 'Write the number as text',
  })
}

function isTexts(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((element) => typeof element === 'string')
}

/** Returns the payload of an event, which can also be a JSON value in `data` or `payloadJson`. */
function contentOf(json: JsonObject, place: string): Uint8Array | undefined {
  const given = contentFields.filter((name) => json.value[name] !== undefined)
  if (given.length > 1) {
    throw new InputError(`${place} has both ${given[0]} and ${given[1]}: leave out one of them`)
  }
  const [name] = given
  if (name !== 'data' && name !== 'payloadJson') return payloadOf(json, place)
  return Buffer.from(compactJson(textAt(json, [name])))
}

function empty(place: string): never {
  throw new InputError(`${place} has no payload`, {
    advice: 'Write its content into "data" as JSON, or into "payload" as text',
  })
}

function payloadOf(json: JsonObject, place: string): Uint8Array | undefined {
  const { payload, payloadBase64, payloadHex, payloadIsJson } = json.value
  if (payloadBase64 !== undefined) {
    const bytes = typeof payloadBase64 === 'string' ? bytesOfBase64(payloadBase64) : undefined
    return bytes ?? damaged(place, 'payloadBase64', 'base64 (RFC 4648, with padding)')
  }
  if (payloadHex !== undefined) {
    const bytes = typeof payloadHex === 'string' ? bytesOfHex(payloadHex) : undefined
    return bytes ?? damaged(place, 'payloadHex', 'hexadecimal')
  }
  if (typeof payload === 'string' && payloadIsJson !== true) {
    if (!/\p{Surrogate}/u.test(payload)) return Buffer.from(payload)
    damaged(place, 'payload', 'valid Unicode')
  }
  // `--payload json` writes the payload as a JSON value instead of a string.
  return payload === undefined ? undefined : Buffer.from(textAt(json, ['payload']))
}

function damaged(place: string, field: string, encoding: string): never {
  throw new InputError(`${place} is damaged: its ${field} is not ${encoding}`, {
    advice: 'Export the events again',
  })
}

function wrong(
  place: string,
  field: string,
  value: unknown,
  expected: string,
  options?: { advice: () => string },
): never {
  throw new InputError(
    `${place} has a wrong field '${field}': it is ${describeField(value)}, but should be ${expected}`,
    options,
  )
}
