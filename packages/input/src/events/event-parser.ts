/**
 * Decides from the options of a command how the records of its input become events. A record is a line, a JSON value or
 * a row of a table. A note is a hint for the user that does not stop the command.
 *
 * When the clocks go back, an hour of local time occurs twice. The first and the second time are its two "passes".
 */
import type { EventAttributes } from '@goethe/core/internal/api'
import {
  type AttributeFieldOptions,
  AttributeFields,
  hasAttributeFields,
} from './attribute-fields.js'
import { FieldTimes, type TimeOptions, dateText } from '../times/field-time.js'
import { type InputOptions, type OnNote, checkInputOptions } from '../input-records.js'
import { type RecordParser, recordParser } from './line-events.js'
import { exportedRecordParser, noteOfWrittenEvent, writtenEventParser } from './written-events.js'
import { InputError } from '../input-error.js'
import { checkJsonDepth } from '../json/json-depth.js'
import type { NamedColumn } from '../tables/named-header.js'
import type { InputRecord } from '../records/input-record.js'
import { lineBytesMax } from '../records/text-options.js'
import type { PassOrder } from '../times/pass-order.js'
import { type OrderOptions, RepeatedHourError, repeatedHourRules } from '../times/repeated-hour.js'
import { NumberFields, type NumberOptions } from './number-fields.js'
import { bytesEncoding } from '../bytes/utf8-text.js'

/** Options that say what the records of an input mean. */
export interface EventOptions
  extends InputOptions, AttributeFieldOptions, NumberOptions, TimeOptions {
  topicField?: string
  timeField?: string
  keyField?: string[]
  /** The events will be sorted, so they must have times. */
  sort?: boolean
  /** A string in `dataField` is the payload itself. Default: the payload is its JSON, with quotation marks. */
  dataAsText?: boolean
}

/** Whether an option names a field of the input. */
export function hasFields(options: EventOptions): boolean {
  const { topicField, timeField, dataField, keyField, numberField } = options
  const field = topicField ?? timeField ?? dataField ?? keyField ?? numberField
  return field !== undefined || hasAttributeFields(options)
}

export interface ParserContext {
  /** The topic that the user named. */
  topic: string | undefined
  /** Whether events keep their times, and lines from `goethe export` need no options. */
  isImport: boolean
  /** The type, tags and metadata of all events. */
  attributes?: EventAttributes | undefined
  onNote: OnNote
}

export class EventParser {
  readonly parse: RecordParser
  /** True if `parse` refuses records that are not JSON. */
  readonly needsJson: boolean
  /** True if each record becomes a payload as it is. */
  readonly storesWholeRecords: boolean = false
  /** A column that an option names, and so a table's header has. */
  readonly namedColumn: NamedColumn | undefined
  readonly #fields: AttributeFields | undefined
  readonly #numbers: NumberFields | undefined
  readonly #times: FieldTimes
  /** Reads only the topic and the time of a record. */
  readonly #parseTime: RecordParser | undefined
  readonly #onNote: OnNote
  readonly #options: EventOptions
  readonly #context: ParserContext

  /** Throws for options that contradict each other. */
  constructor(options: EventOptions, context: ParserContext) {
    const { topic, isImport, attributes, onNote } = context
    this.#options = options
    this.#context = context
    this.#onNote = onNote
    this.needsJson = options.format === 'events' || hasFields(options) || topic === undefined
    const times = new FieldTimes((time) => void onNote(earlyTimeNote(time)), options)
    this.#times = times
    checkInputOptions(options)
    checkFieldsExist(options, isImport)
    checkRepeatedHour(options)
    if (options.format === 'events') {
      checkNoFields(options)
      if (!isImport) checkNoSort(options, 'To keep the times of such events, use goethe import')
      this.parse = writtenEventParser({ topic, times: isImport ? times : undefined, attributes })
      return
    }
    if (isImport && topic === undefined && !hasFields(options)) {
      this.parse = exportedRecordParser(times, attributes)
      return
    }
    const { topicField, timeField, dataField } = options
    this.storesWholeRecords = dataField === undefined
    checkTopic(topic ?? topicField)
    if (timeField === undefined) checkNoSort(options, 'Pass --time-field FIELD')
    this.#fields = hasAttributeFields(options) ? new AttributeFields(options) : undefined
    this.#numbers = options.numberField && new NumberFields(options)
    const path = [
      timeField,
      options.keyField?.[0],
      options.numberField?.[0],
      dataField,
      topic === undefined ? topicField : undefined,
      this.#fields?.paths[0],
    ].find((name) => name !== undefined)
    const hasDigits = path === timeField || path === options.numberField?.[0]
    this.namedColumn = path === undefined ? undefined : { path, hasDigits }
    let hasQuotedJson = false
    let hasUnnumberedTopic = false
    const parse = recordParser({
      topic,
      topicField,
      timeField,
      times,
      keyFields: options.keyField,
      numbers: this.#numbers,
      dataField,
      dataAsText: options.dataAsText,
      onQuotedJson: (place) => {
        if (!hasQuotedJson) void onNote(quotedJsonNote(place))
        hasQuotedJson = true
      },
      onUnnumberedTopic: (place) => {
        if (!hasUnnumberedTopic) void onNote(unnumberedTopicNote(place, topicField!, topic!))
        hasUnnumberedTopic = true
      },
      attributes,
      fields: this.#fields,
    })
    const quiet = { onQuotedJson: () => {}, onUnnumberedTopic: () => {}, attributes: undefined }
    this.#parseTime = recordParser({ topic, topicField, timeField, times, ...quiet })
    // With fields, the parser checks the depth itself.
    const mayBeJson =
      !hasFields(options) && options.format !== 'lines' && options.encoding !== bytesEncoding
    let isFirst = true
    this.parse = (record) => {
      if (mayBeJson) checkJsonDepth(record.payload, record.place)
      const note = isFirst ? noteOfWrittenEvent(record) : undefined
      isFirst = false
      if (note !== undefined) void onNote(note)
      return parse(record)
    }
  }

  /** Returns a parser for a first look at the input, which gives no notes. */
  forPreview(changes: OrderOptions = {}): EventParser {
    const options = { ...this.#options, ...changes }
    return new EventParser(options, { ...this.#context, onNote: async () => {} })
  }

  /** Undefined unless the order of the rows decides what the times of the repeated hour mean. */
  get passOrder(): PassOrder | undefined {
    return this.#times.repeatedHour?.order
  }

  /**
   * Call this for each bad row that is left out, with its record if it has one. Its time still counts when the order of
   * the rows decides to which pass of the repeated hour they belong.
   */
  passOver(record?: InputRecord): void {
    const hour = this.#times.repeatedHour
    if (hour?.order === undefined) return
    const isCounted = (): boolean => record !== undefined && hour.lastPlace === record.place
    try {
      if (record && !isCounted() && record.payload.length <= lineBytesMax) this.#parseTime?.(record)
    } catch (error) {
      if (!(error instanceof InputError) || error instanceof RepeatedHourError) throw error
    }
    // A gap stands for a row whose time or topic is unknown, and which may have belonged to the first pass.
    if (!isCounted() && this.#options.skipBadRows) hour.order.addGap()
  }

  /** Reports the local times that fell into a change of the clocks. Call it instead of `end` if the input fails. */
  async reportClockChanges(): Promise<void> {
    for (const note of this.#times.notes) await this.#onNote(note)
  }

  /** After the last event, reports changes of the clocks, fields that no event had, and lists that became text. */
  async end(): Promise<void> {
    await this.reportClockChanges()
    for (const field of this.#fields?.unseen ?? []) {
      await this.#onNote(
        `No event has the field '${field}', so no event got a tag or metadata from it`,
      )
    }
    for (const field of this.#numbers?.unseen ?? [])
      await this.#onNote(`No event has the field '${field}' of --number-field`)
    for (const column of this.#fields?.takenAsText ?? []) {
      await this.#onNote(
        `The column '${column}' has lists or objects, which became text. To keep them as JSON, pass --data-field`,
      )
    }
  }
}

function earlyTimeNote(time: bigint): string {
  return `A small number was taken as seconds since 1970, so an event gets the time ${dateText(time)}. If that is wrong, write the times as dates, or pass --time-format`
}

function quotedJsonNote(place: string): string {
  return `${place} has JSON inside a string, so its payload is that string with quotation marks. To store the JSON itself, pass --data-as-text`
}

function unnumberedTopicNote(place: string, field: string, topic: string): string {
  return `${place} has no column '${field}', so the rows of such tables get the topic '${topic}'. To take their topic from the column without the number, pass --topic-field without a topic`
}

/** Throws for an option that describes a field, if no option names that field. */
function checkFieldsExist(options: EventOptions, isImport: boolean): void {
  const hasTimes = options.timeField !== undefined || (isImport && options.format === 'events')
  if (!hasTimes && (options.timeFormat ?? options.timeZone) !== undefined) {
    throw new InputError('--time-format and --time-zone need the field that contains the times', {
      advice: 'Pass --time-field FIELD',
      fault: 'options',
    })
  }
  if (options.decimalMark !== undefined && options.numberField === undefined) {
    throw new InputError('--decimal-mark needs the fields that contain numbers', {
      advice: 'Pass --number-field FIELD',
      fault: 'options',
    })
  }
  if (options.dataAsText && options.dataField === undefined) {
    throw new InputError('--data-as-text needs the field that contains the payload', {
      advice: 'Pass --data-field FIELD',
      fault: 'options',
    })
  }
}

function checkRepeatedHour({ repeatedHour, timeZone }: EventOptions): void {
  if (repeatedHour === undefined) return
  if (!repeatedHourRules.includes(repeatedHour)) {
    const message = `--repeated-hour must be ${repeatedHourRules.join(' or ')}`
    throw new InputError(message, { fault: 'options' })
  }
  if (timeZone !== undefined) return
  throw new InputError('--repeated-hour needs the zone whose clocks go back', {
    advice: 'Pass --time-zone ZONE',
    fault: 'options',
  })
}

function checkNoFields(options: EventOptions): void {
  if (!hasFields(options)) return
  throw new InputError('--format events cannot be combined with options that name fields', {
    advice:
      'Such events already have a topic, type, tags and metadata. Leave out one of the options',
    fault: 'options',
  })
}

function checkNoSort({ sort, newestFirst }: EventOptions, advice: string): void {
  if (!sort && !newestFirst) return
  const option = newestFirst ? '--newest-first' : '--sort'
  throw new InputError(`${option} needs the times of the events`, { advice, fault: 'options' })
}

function checkTopic(topicOrField: string | undefined): void {
  if (topicOrField !== undefined) return
  throw new InputError('The topic of the events is missing', {
    advice: 'Pass the topic, or --topic-field FIELD if a JSON field contains it',
    fault: 'options',
  })
}
