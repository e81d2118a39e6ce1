/** The type, tags and metadata of an event, as fields of the messages that carry events. */
import { EventAttributes } from '@goethe/core/internal/api'
import type { MessageReader } from './message-reader.js'
import { type MessageWriter, textFieldSize } from './message-writer.js'

/** The tags of the three fields in a message; each has one byte. */
export interface AttributeFields {
  readonly type: number
  readonly tags: number
  readonly metadata: number
}

/** Size of the fields in bytes. */
export function attributesSize(attributes: EventAttributes | undefined): number {
  if (attributes === undefined) return 0
  const { type, tags, metadataJson } = attributes
  let size = type === undefined ? 0 : textFieldSize(type)
  for (const tag of tags) size += textFieldSize(tag)
  return metadataJson === undefined ? size : size + textFieldSize(metadataJson)
}

export function writeAttributes(
  writer: MessageWriter,
  fields: AttributeFields,
  attributes: EventAttributes | undefined,
): void {
  if (attributes === undefined) return
  const { type, tags, metadataJson } = attributes
  if (type !== undefined) writer.textField(fields.type, type)
  for (const tag of tags) writer.textField(fields.tags, tag)
  if (metadataJson !== undefined) writer.textField(fields.metadata, metadataJson)
}

/** Collects the fields of one event from its message. */
export class ReadAttributes {
  readonly #fields: AttributeFields
  #type = ''
  #tags: string[] | undefined
  #metadata = ''

  constructor(fields: AttributeFields) {
    this.#fields = fields
  }

  /** Reads the field with this tag; skips it if it is none of the three. */
  read(reader: MessageReader, tag: number): void {
    if (tag === this.#fields.type) this.#type = reader.string()
    else if (tag === this.#fields.tags) (this.#tags ??= []).push(reader.string())
    else if (tag === this.#fields.metadata) this.#metadata = reader.string()
    else reader.skip(tag)
  }

  get attributes(): EventAttributes | undefined {
    return attributesOf(this.#type, this.#tags ?? none, this.#metadata)
  }
}

const none: readonly string[] = Object.freeze([])

/** In messages, an empty type and empty metadata mean that the event has none. */
export function attributesOf(
  type: string,
  tags: readonly string[],
  metadata: string,
): EventAttributes | undefined {
  if (type === '' && tags.length === 0 && metadata === '') return undefined
  return new EventAttributes(
    type === '' ? undefined : type,
    tags,
    metadata === '' ? undefined : metadata,
  )
}
