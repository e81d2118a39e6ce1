/** Without `exact`, an append stores the given data with its defaults. Readers run the schema on it. */
import { absentFields } from './absent-fields.js'
import { type Field, dataOfJson, fieldsBeyond } from './data-fields.js'
import { droppedFields } from './dropped-values.js'
import { hasLongNumber } from './long-numbers.js'
import { markName } from './output-mark.js'
import { isSameOutput } from './same-output.js'
import { replacedFields, withDefaults } from './stored-defaults.js'
import { type CheckedData, type StoredForm, versionField } from './stored-form.js'

declare const console: { warn(message: string): void }

/** A message names no more fields than this. */
const namedFieldsMax = 5

export class StoredInput {
  readonly #warns: boolean
  readonly #warned = {
    hidden: new Set<string>(),
    digits: new Set<string>(),
    unstored: new Set<string>(),
  }

  constructor(warns: boolean) {
    this.#warns = warns
  }

  formOf(data: CheckedData): StoredForm {
    const metadata = { schemaVersion: versionField(data.version), [markName]: undefined }
    return { json: this.#jsonOf(data), metadata }
  }

  #jsonOf(data: CheckedData): string {
    const { type, json, output } = data
    const input = dataOfJson(json)
    if (isSameOutput(input, output)) return json
    this.#warnOnce('hidden', type, () => {
      const hidden = droppedFields(input, output)
      if (hidden.length === 0) return undefined
      return (
        `The log stores ${namesOf(hidden)} of an event '${type}', although its schema drops or changes that. ` +
        'Pass { exact: true } to withSchemas to store only the output'
      )
    })
    if (!hasLongNumber(json)) return this.#withDefaults(data)
    this.#warnOnce('digits', type, () => {
      if (fieldsBeyond(output, input).length === 0) return undefined
      return `The log stores no defaults in a payload of '${type}', whose long numbers would lose digits. Pass them as text`
    })
    return json
  }

  #withDefaults(data: CheckedData): string {
    const { type, output, validate } = data
    const stored = withDefaults(data)
    this.#warnOnce('unstored', type, () => {
      // A default from the clock looks constant, so a field that the data leaves out is enough for a warning.
      const made = fieldsBeyond(output, dataOfJson(stored))
      const mayBeDefault = made.length > 0 && absentFields(stored, validate).length > 0
      const unstored = mayBeDefault ? made : replacedFields({ ...data, json: stored })
      if (unstored.length === 0) return undefined
      const names = unstored[0]!.name === 'data' ? 'a part of the output' : namesOf(unstored)
      return (
        `The log does not store ${names} of an event '${type}'. If the schema generates that, it ` +
        'changes on each read. Pass { exact: true } to withSchemas to store the output'
      )
    })
    return stored
  }

  #warnOnce(
    kind: 'hidden' | 'digits' | 'unstored',
    type: string,
    find: () => string | undefined,
  ): void {
    if (!this.#warns || this.#warned[kind].has(type)) return
    const problem = find()
    if (problem === undefined) return
    this.#warned[kind].add(type)
    console.warn(`${problem}. { exact: false } ends this warning.`)
  }
}

function namesOf(fields: readonly Pick<Field, 'name'>[]): string {
  const names = fields
    .slice(0, namedFieldsMax)
    .map(({ name }) => JSON.stringify(name).slice(1, -1).slice(0, 100))
  return names.join(', ') + (fields.length > namedFieldsMax ? ' and more' : '')
}
