/** Decides from the options of a command how the records of its input become events. */
import type { Command } from 'commander'
import {
  type AttributeOptions,
  attributesOfOptions,
  withAttributeOptions,
} from '../arguments/attribute-options.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import type { Output } from '../output/output.js'
import {
  type AttributeFieldOptions,
  AttributeFields,
  hasAttributeFields,
  withAttributeFieldOptions,
} from './attribute-fields.js'
import type { InputOptions } from './input-records.js'
import { type RecordParser, recordParser } from './line-events.js'
import { exportedRecordParser, noteOfWrittenEvent, writtenEventParser } from './written-events.js'

/** Options that say what the records of an input mean. */
export interface EventOptions extends InputOptions, AttributeOptions, AttributeFieldOptions {
  topicField?: string
  timeField?: string
}

/** Adds the options for data, type, tags and metadata to a command that appends. */
export function withEventOptions(command: Command): Command {
  command.option(
    '--data-field <field>',
    'field or column that becomes the payload (default: the whole line or row)',
  )
  return withAttributeFieldOptions(withAttributeOptions(command))
}

/** Whether an option names a field of the input. */
export function hasFields(options: EventOptions): boolean {
  const { topicField, timeField, dataField } = options
  return (topicField ?? timeField ?? dataField) !== undefined || hasAttributeFields(options)
}

interface ParserContext {
  /** The topic that the user named. */
  topic: string | undefined
  /** Whether events keep their times, and lines from `goethe export` need no options. */
  isImport: boolean
  notes: Output
}

export class EventParser {
  readonly parse: RecordParser
  readonly #fields: AttributeFields | undefined
  readonly #notes: Output

  /** Throws for options that contradict each other. */
  constructor(options: EventOptions, { topic, isImport, notes }: ParserContext) {
    this.#notes = notes
    const attributes = attributesOfOptions(options)
    if (options.format === 'events') {
      checkNoFields(options)
      this.parse = writtenEventParser({ topic, keepsTimes: isImport, attributes })
      return
    }
    if (isImport && topic === undefined && !hasFields(options)) {
      this.parse = exportedRecordParser(attributes)
      return
    }
    const { topicField, timeField, dataField } = options
    checkTopic(topic ?? topicField)
    this.#fields = hasAttributeFields(options) ? new AttributeFields(options) : undefined
    const parse = recordParser({
      topic,
      topicField,
      timeField,
      dataField,
      attributes,
      fields: this.#fields,
    })
    let isFirst = true
    this.parse = (record) => {
      const note = isFirst ? noteOfWrittenEvent(record) : undefined
      isFirst = false
      if (note !== undefined) void notes.line(note)
      return parse(record)
    }
  }

  /** After the last event, reports fields that no event had, and lists that became text. */
  async end(): Promise<void> {
    for (const field of this.#fields?.unseen ?? []) {
      await this.#notes.line(
        `No event has the field '${field}', so no event got a tag or metadata from it`,
      )
    }
    for (const column of this.#fields?.takenAsText ?? []) {
      await this.#notes.line(
        `The column '${column}' has lists or objects, which became text. With --data-field, they are values`,
      )
    }
  }
}

function checkNoFields(options: EventOptions): void {
  if (!hasFields(options)) return
  throw new Failure('--format events cannot be combined with options that name fields', {
    advice:
      'Such events already have a topic, type, tags and metadata. Leave out one of the options',
    exitCode: exitCode.wrongUsage,
  })
}

function checkTopic(topicOrField: string | undefined): void {
  if (topicOrField !== undefined) return
  throw new Failure('The topic of the events is missing', {
    advice: 'Pass the topic, or --topic-field FIELD if a JSON field holds it',
    exitCode: exitCode.wrongUsage,
  })
}
