import { escapeTopic } from '@goethe/core'
import type { EventAttributes } from '@goethe/core/contract'
import { compactJson } from '@goethe/protocol/text'
import type { FieldTimes } from './field-time.js'
import type { AttributeFields } from './attribute-fields.js'
import type { InputRecord } from './input-record.js'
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
import { withCellValues } from './cell-values.js'
import { InputError } from './input-error.js'

/** How records become events. */
interface RecordFormat {
  /** The topic of all records, or of those without a topic of their own. */
  topic?: string | undefined
  /** The JSON field that holds the topic of a record. */
  topicField?: string | undefined
  /** The JSON field that holds the time of a record, or two with its date and its time of day: 'day,clock'. */
  timeField?: string | undefined
  times: FieldTimes
  /** The JSON field that holds the payload. Default: the whole record. */
  dataField?: string | undefined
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
  return (record) => {
    const { payload, place } = record
    if ((topicField ?? timeField ?? dataField ?? fields) === undefined) {
      return { topic: topic!, payload, attributes, time: undefined }
    }
    const plain = jsonObjectOf(record)
    const hasCellValues = record.isRow === true && dataField !== undefined
    const json = hasCellValues ? withCellValues(plain, fields?.tagPaths ?? []) : plain
    return {
      topic: topicField === undefined ? topic! : topicOf(json, topicField, topic, place),
      payload: dataField === undefined ? payload : Buffer.from(dataOf(json, dataField, record)),
      attributes:
        fields === undefined
          ? attributes
          : joinedAttributes(
              fields.attributesOf(json, record, attributes?.type),
              attributes,
              place,
            ),
      time: timeField === undefined ? undefined : timeOf(json, timeField, times, place),
    }
  }
}

/** Returns the JSON of a field, or the text of a cell that has none. Null is no data. */
function dataOf(json: JsonObject, field: string, { place, isRow }: InputRecord): string {
  const names = namesOfPath(json, field)
  const found = valueAt(json, names)
  if (found === undefined) throw new InputError(`${place} has no field '${field}' with its data`)
  if (found === null) return ''
  const isCell = isRow === true && names.length === 1 && typeof found === 'string'
  return isCell ? found : compactJson(textAt(json, names))
}

function topicOf(
  json: JsonObject,
  field: string,
  fallback: string | undefined,
  place: string,
): string {
  const found = fieldOf(json, field)
  if (typeof found === 'string') return escapeTopic(found)
  if ((found === undefined || found === null) && fallback !== undefined) return fallback
  throw new InputError(`${place} has no topic: its field '${field}' is ${describeField(found)}`)
}

function timeOf(json: JsonObject, field: string, times: FieldTimes, place: string): bigint {
  const own = fieldOf(json, field)
  const found = own === undefined && field.includes(',') ? joinedFields(json, field, place) : own
  const time = times.of(found)
  if ('value' in time) return time.value
  throw new InputError(
    `${place} has no time: its field '${field}' is ${describeField(found)}, but should be ${time.expected}`,
  )
}

/** Joins the parts of a time, such as a date and a time of day, whose fields have commas between their names. */
function joinedFields(json: JsonObject, fields: string, place: string): string {
  const parts = fields.split(',').map((field) => {
    const found = fieldOf(json, field.trim())
    if (typeof found === 'string' && found.trim() !== '') return found.trim()
    throw new InputError(
      `${place} has no time: its field '${field.trim()}' is ${describeField(found)}, but should be text such as 2026-01-31 or 12:30:15`,
    )
  })
  return parts.join(' ')
}
