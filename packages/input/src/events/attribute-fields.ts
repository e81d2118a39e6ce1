/** Takes the type, tags and metadata of events from the fields of JSON objects and table rows. */
import { elementsOfJson, lostNumberOfJson } from '@goethe/protocol/text'
import type { Attributes } from './new-event.js'
import type { InputRecord } from '../records/input-record.js'
import {
  type JsonObject,
  adviceOnFields,
  describeField,
  fieldAt,
  namesOfPath,
  textAt,
  valueAt,
} from './json-fields.js'
import { withArrayAdvice } from './array-advice.js'
import { jsonOfCell } from './cell-values.js'
import { InputError } from '../input-error.js'

/** Options that name the fields. */
export interface AttributeFieldOptions {
  typeField?: string
  /** Each element is a path, or a name, an equals sign and a path. */
  tagField?: string[]
  metaField?: string[]
  /** The field with the payload. With it, the cells of a table may hold lists and objects. */
  dataField?: string
}

/** Whether any of these options is used. */
export function hasAttributeFields(options: AttributeFieldOptions): boolean {
  const { typeField, tagField, metaField } = options
  return typeField !== undefined || tagField !== undefined || metaField !== undefined
}

export class AttributeFields {
  readonly #typeField: NamedField | undefined
  readonly #tagFields: readonly NamedField[]
  readonly #metaFields: readonly NamedField[]
  readonly #hasCellValues: boolean
  /** The paths that no event has had so far. */
  readonly #unseen: Set<string>
  /** The columns in which a list or an object was taken as text. */
  readonly takenAsText = new Set<string>()

  constructor({ typeField, tagField = [], metaField = [], dataField }: AttributeFieldOptions) {
    this.#hasCellValues = dataField !== undefined
    this.#typeField = typeField === undefined ? undefined : { name: undefined, path: typeField }
    this.#tagFields = tagField.map(namedField)
    this.#metaFields = metaField.map(namedField)
    this.#unseen = new Set([...this.#tagFields, ...this.#metaFields].map(({ path }) => path))
  }

  /** The fields that no event had, probably because their names are misspelt. */
  get unseen(): readonly string[] {
    return [...this.#unseen]
  }

  get paths(): string[] {
    const fields = [this.#typeField ?? [], this.#tagFields, this.#metaFields].flat()
    return fields.map(({ path }) => path)
  }

  get tagPaths(): string[] {
    return this.#tagFields.map(({ path }) => path)
  }

  /** Returns the attributes of an event. `type` is the one of events without the field. */
  attributesOf(json: JsonObject, record: InputRecord, type: string | undefined): Attributes {
    const tags = this.#tagFields.flatMap((field) => tagsOf(this.#find(json, field, record), record))
    const members = this.#metaFields.flatMap((field) => {
      return membersOf(this.#find(json, field, record), record)
    })
    const typeField = this.#typeField && this.#find(json, this.#typeField, record)
    return {
      type: typeField === undefined ? type : typeOf(typeField, type, record),
      tags,
      metadata: members.length === 0 ? undefined : Object.fromEntries(members),
    }
  }

  #find(json: JsonObject, { name, path }: NamedField, record: InputRecord): FoundField {
    const { place, isRow } = record
    const names = namesOfPath(json, path)
    const value = valueAt(json, names)
    if (value !== undefined) this.#unseen.delete(path)
    // All rows have the same columns, so the name must be wrong.
    else if (isRow && !(this.#hasCellValues && Object.hasOwn(json.value, names[0]!))) {
      throw new InputError(`${place} has no column '${path}'`, {
        advice: adviceOnFields(json, record),
        concernsAllRows: true,
      })
    }
    if (
      isRow &&
      !this.#hasCellValues &&
      value !== 'null' &&
      jsonOfCell(String(value), true) !== undefined
    ) {
      // The cell looks like a list or an object, in JSON or as an array of PostgreSQL (`true`).
      this.takenAsText.add(path)
    }
    return { name, path, names, value, json }
  }
}

export interface NamedField {
  /** The name of the tag or of the member. Undefined for the name of the field. */
  readonly name: string | undefined
  readonly path: string
}

interface FoundField extends NamedField {
  readonly names: readonly string[]
  /** Undefined if the event does not have the field. */
  readonly value: unknown
  readonly json: JsonObject
}

/** Parses a path, or a name, an equals sign and a path. */
export function namedField(text: string): NamedField {
  const end = text.indexOf('=')
  if (end === -1) return { name: undefined, path: text }
  return { name: text.slice(0, end), path: text.slice(end + 1) }
}

function typeOf(
  { json, names, path }: FoundField,
  fallback: string | undefined,
  { place, isRow }: InputRecord,
): string {
  const found = fieldAt(json, names)
  if (typeof found === 'string' && found.trim() !== '') return found.trim()
  if (!hasValue(found) && fallback !== undefined) return fallback
  const advice = 'To give such events a type, pass --type, too'
  throw new InputError(`${place} has no type: its field '${path}' is ${describeField(found)}`, {
    advice: isRow || found !== undefined ? advice : () => withArrayAdvice(advice, json, path),
    rowFault: 'no type',
  })
}

/**
 * Returns the tags of a field: `customer:4` for the value 4 of the field `customer`. The elements of
 * a list are whole tags, unless the option has a name for them.
 */
function tagsOf(field: FoundField, { place }: InputRecord): string[] {
  const { name, names, value, json } = field
  const isList = Array.isArray(value)
  const prefix = name ?? (isList ? '' : names.at(-1)!)
  const values = isList ? withExactNumbers(value, field) : [fieldAt(json, names)]
  return values.filter(hasValue).map((part) => {
    if (typeof part === 'object') {
      throw new InputError(
        `${place} has no tag in its field '${field.path}': ${describeField(part)} is not text`,
      )
    }
    const text = String(part).trim()
    return prefix === '' ? text : `${prefix}:${text}`
  })
}

/** Replaces the numbers of a list with their text, which has all their digits. */
function withExactNumbers(list: readonly unknown[], { json, names }: FoundField): unknown[] {
  let texts: string[] | undefined
  return list.map((element, index) => {
    if (typeof element !== 'number') return element
    texts ??= elementsOfJson(textAt(json, names))
    return texts[index]
  })
}

/**
 * Returns the members of the metadata that a field becomes. An object becomes all of its members,
 * unless the option has a name for it.
 */
function membersOf(field: FoundField, { place }: InputRecord): [name: string, value: unknown][] {
  const { names, path, value, json } = field
  const name = field.name || undefined
  if (!hasValue(value)) return []
  const text = textAt(json, names)
  const lost = typeof value === 'string' ? undefined : lostNumberOfJson(text)
  // Such a number alone can become text.
  if (lost !== undefined && typeof value === 'number') return [[name ?? names.at(-1)!, text]]
  if (lost !== undefined) {
    throw new InputError(`${place} has the number ${lost} in '${path}', which would lose digits`, {
      advice: 'Write the number as text in the input, or leave out this field',
    })
  }
  const isWhole = name === undefined && typeof value === 'object' && !Array.isArray(value)
  return isWhole ? Object.entries(value) : [[name ?? names.at(-1)!, value]]
}

function hasValue(value: unknown): value is NonNullable<unknown> {
  return value !== undefined && value !== null && value !== ''
}
