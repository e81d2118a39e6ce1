/** Without `exact`, an append stores the given data with its defaults. Readers run the schema on it. */
import { type Field, dataOfJson, fieldsBeyond } from './data-fields.js'
import { hasLongNumber } from './long-numbers.js'
import { markName } from './output-mark.js'
import { isObject, isSameOutput } from './same-output.js'
import { withDefaults } from './stored-defaults.js'
import { type CheckedData, type StoredForm, versionField } from './stored-form.js'

declare const console: { warn(message: string): void }

/** A message names no more fields than this. */
const namedFieldsMax = 5

/** Warnings depend only on the data and its one output, and never on a second run of the schema. */
export class StoredInput {
  readonly #warns: boolean
  readonly #warned = { hidden: new Set<string>(), digits: new Set<string>() }

  constructor(warns: boolean) {
    this.#warns = warns
  }

  formOf(data: CheckedData): StoredForm {
    const metadata = { schemaVersion: versionField(data.version), [markName]: undefined }
    return { json: this.#jsonOf(data), metadata }
  }

  #jsonOf({ type, json, output, validate }: CheckedData): string {
    const input = dataOfJson(json)
    if (isSameOutput(input, output)) return json
    this.#warnOnce('hidden', type, () => {
      const hidden = hiddenFields(input, output)
      if (hidden.length === 0) return undefined
      return (
        `The log stores ${namesOf(hidden)} of an event '${type}', although the output of its schema lacks that. ` +
        'Pass { exact: true } to withSchemas to store only the output'
      )
    })
    if (!hasLongNumber(json)) return withDefaults(json, output, validate)
    this.#warnOnce('digits', type, () => {
      if (fieldsBeyond(output, input).length === 0) return undefined
      return `The log stores no defaults in a payload of '${type}', whose long numbers would lose digits. Pass them as text`
    })
    return json
  }

  #warnOnce(kind: 'hidden' | 'digits', type: string, find: () => string | undefined): void {
    if (!this.#warns || this.#warned[kind].has(type)) return
    const problem = find()
    if (problem === undefined) return
    this.#warned[kind].add(type)
    console.warn(`${problem}. { exact: false } ends this warning.`)
  }
}

/** The fields that the output lacks, unless it has their values under new names. */
function hiddenFields(input: unknown, output: unknown): Field[] {
  const valuesOf = ({ places }: Field): unknown[] => places.flatMap(({ value }) => leavesOf(value))
  const moved = new Set(fieldsBeyond(output, input).flatMap(valuesOf))
  return fieldsBeyond(input, output).filter((field) => {
    return valuesOf(field).some((value) => !moved.has(value))
  })
}

function leavesOf(value: unknown, seen = new Set<unknown>()): unknown[] {
  if (value instanceof Date) return [value.toJSON()]
  if (!isObject(value)) return [value]
  if (seen.has(value)) return []
  seen.add(value)
  const members = value instanceof Map || value instanceof Set ? [...value] : Object.values(value)
  return members.flatMap((member) => leavesOf(member, seen))
}

function namesOf(fields: readonly Field[]): string {
  const names = fields
    .slice(0, namedFieldsMax)
    .map(({ name }) => JSON.stringify(name).slice(1, -1).slice(0, 100))
  return names.join(', ') + (fields.length > namedFieldsMax ? ' and more' : '')
}
