/**
 * Makes an event of a record of the input, which is a line, a JSON value or a row of a table. Options name the fields
 * that hold its topic, time, key, payload, type, tags and metadata.
 */
import { escapeTopic } from '@goethe/core'
import type { EventAttributes } from '@goethe/core/internal/api'
import { compactJson } from '@goethe/protocol/text'
import type { FieldTimes } from '../times/field-time.js'
import type { AttributeFields } from './attribute-fields.js'
import type { InputRecord } from '../records/input-record.js'
import {
  type JsonObject,
  describeField,
  fieldOf,
  jsonObjectOf,
  namesOfPath,
  textAt,
  valueAt,
} from './json-fields.js'
import { type InputEvent, joinedAttributes } from './new-event.js'
import { NumberedColumns } from './numbered-columns.js'
import { jsonOfCell, withCellValues } from './cell-values.js'
import { InputError } from '../input-error.js'
import { keyOf } from './key-fields.js'
import type { NumberFields } from './number-fields.js'
import { wrongField } from './wrong-field.js'

/** How records become events. */
interface RecordFormat {
  /** The topic of all records, or of those without a topic of their own. */
  topic?: string | undefined
  /** The JSON field that holds the topic of a record. */
  topicField?: string | undefined
  /** The JSON field that holds the time of a record, or two with its date and its time of day: 'day,clock'. */
  timeField?: string | undefined
  times: FieldTimes
  /** The JSON fields that together tell a record from all others of its topic. */
  keyFields?: readonly string[] | undefined
  numbers?: NumberFields | undefined
  /** The JSON field that holds the payload. Default: the whole record. */
  dataField?: string | undefined
  /** Whether a string in that field is the payload itself. */
  dataAsText?: boolean | undefined
  /** Gets the place of each string that holds JSON, and is stored with its quotation marks. */
  onQuotedJson: (place: string) => void
  /** Gets the place of each row that falls back to `topic`, although it has a single column for a field such as `Labels_1`. */
  onUnnumberedTopic: (place: string) => void
  /** The type, tags and metadata of all events. */
  attributes: EventAttributes | undefined
  /** The fields that hold those of single events. */
  fields?: AttributeFields | undefined
}

/** Creates an event from a part of the input. */
export type RecordParser = (record: InputRecord) => InputEvent

/** Parses records whose fields set the topic, the time, the payload, and the type, tags and metadata. */
export function recordParser(format: RecordFormat): RecordParser {
  const { topic, topicField, timeField, times, dataField, attributes, fields } = format
  const { keyFields, numbers } = format
  const timeFields = timeField?.split(',').map((field) => field.trim())
  // With a fallback, a table may lack the column of the topic, so no other column may take its place.
  const [needed, optional] = topic === undefined ? [topicField] : [undefined, topicField]
  const paths = [needed, timeFields, dataField, keyFields, fields?.paths].flatMap(
    (path) => path ?? [],
  )
  const numbered = new NumberedColumns(paths)
  const numberedTopic = new NumberedColumns(optional === undefined ? [] : [optional])
  const topicOfText = rememberingLast(escapeTopic)
  const hasTimeInKey =
    keyFields?.some((field) => field === timeField) ||
    (timeFields?.every((field) => keyFields?.includes(field)) ?? false)
  const eventKeyOf = (json: JsonObject, record: InputRecord, eventTopic: string): string => {
    // When summer time ends, one local time has two passes. A key with that time must tell the later one apart.
    const hour = times.repeatedHour
    const key = keyOf(json, keyFields!, record, hasTimeInKey && hour?.lastPass === 'later')
    hour?.checkKey(eventTopic, key, record.place)
    return key
  }
  return (record) => {
    const { payload, place } = record
    if ((topicField ?? timeField ?? dataField ?? fields ?? keyFields ?? numbers) === undefined) {
      return { topic: topic!, payload, attributes, time: undefined }
    }
    const parsed = jsonObjectOf(record)
    const plain = record.isRow ? numbered.completed(parsed) : parsed
    if (record.isRow && numberedTopic.completed(plain) !== plain) format.onUnnumberedTopic(place)
    const hasCellValues = record.isRow === true && dataField !== undefined
    const json = hasCellValues ? withCellValues(plain, fields?.tagPaths ?? []) : plain
    // As text, a cell stays unchanged even if it holds JSON.
    const data = format.dataAsText && Object.hasOwn(plain.value, dataField!) ? plain : json
    // The topic, the time, the key and the tags come from the text as it is written.
    const withNumbers = (written: JsonObject): JsonObject =>
      numbers?.inFields(written, record) ?? written
    let fromFields = fields?.attributesOf(json, record, attributes?.type)
    if (fields !== undefined && numbers !== undefined)
      fromFields = {
        ...fields.attributesOf(withNumbers(json), record, attributes?.type),
        tags: fromFields?.tags,
      }
    const eventTopic =
      topicField === undefined ? topic! : topicOf(json, topicField, topic, record, topicOfText)
    return {
      topic: eventTopic,
      payload:
        dataField === undefined
          ? (numbers?.inPayload(parsed, record) ?? payload)
          : Buffer.from(dataOf(withNumbers(data), dataField, record, format)),
      attributes:
        fromFields === undefined ? attributes : joinedAttributes(fromFields, attributes, place),
      time:
        timeField === undefined ? undefined : timeOf(json, timeField, times, record, eventTopic),
      key: keyFields && eventKeyOf(json, record, eventTopic),
    }
  }
}

/** Returns the JSON of a field, or the text of a cell that has none. Null is no data. */
function dataOf(
  json: JsonObject,
  field: string,
  record: InputRecord,
  format: RecordFormat,
): string {
  const { place, isRow } = record
  const names = namesOfPath(json, field)
  const found = valueAt(json, names)
  if (found === undefined)
    throw wrongField(json, field, record, `no field '${field}' with its data`, 'no data')
  if (found === null) return ''
  if (typeof found === 'string') {
    if (format.dataAsText && /\p{Surrogate}/u.test(found)) {
      throw new InputError(`${place} has text that is not valid Unicode in its field '${field}'`, {
        advice: 'To store it as a JSON string, leave out --data-as-text',
      })
    }
    if (format.dataAsText || (isRow && names.length === 1)) return found
    if (found !== 'null' && jsonOfCell(found, false) !== undefined) format.onQuotedJson(place)
  }
  return compactJson(textAt(json, names))
}

function topicOf(
  json: JsonObject,
  field: string,
  fallback: string | undefined,
  record: InputRecord,
  topicOfText: (text: string) => string,
): string {
  const found = fieldOf(json, field)
  if (typeof found === 'string') return topicOfText(found)
  if ((found === undefined || found === null) && fallback !== undefined) return fallback
  throw wrongField(
    json,
    field,
    record,
    `no topic: its field '${field}' is ${describeField(found)}`,
    'no topic',
  )
}

/** Successive rows often have the same topic. With the same string, each later look-up of it is fast too. */
function rememberingLast(convert: (text: string) => string): (text: string) => string {
  let last: { text: string; result: string } | undefined
  return (text) => (last?.text === text ? last : (last = { text, result: convert(text) })).result
}

const noTime = 'no valid time'

function timeOf(
  json: JsonObject,
  field: string,
  times: FieldTimes,
  record: InputRecord,
  topic: string,
): bigint {
  const single = fieldOf(json, field)
  const found =
    single === undefined && field.includes(',') ? joinedFields(json, field, record) : single
  const time = times.of(found, topic, record.place)
  if ('value' in time) return time.value
  const fault = `no time: its field '${field}' is ${describeField(found)}, but should be ${time.expected}`
  if (found === undefined) throw wrongField(json, field, record, fault, noTime)
  const advice = times.lazyAdviceOn(found)
  throw new InputError(`${record.place} has ${fault}`, { advice, rowFault: noTime })
}

/** Joins the parts of a time, such as a date and a time of day, whose fields have commas between their names. */
function joinedFields(json: JsonObject, fields: string, record: InputRecord): string {
  const parts = fields.split(',').map((written) => {
    const field = written.trim()
    const found = fieldOf(json, field)
    if (typeof found === 'string' && found.trim() !== '') return found.trim()
    const fault = `no time: its field '${field}' is ${describeField(found)}, but should be text such as 2026-01-31 or 12:30:15`
    throw wrongField(json, field, record, fault, noTime)
  })
  return parts.join(' ')
}
