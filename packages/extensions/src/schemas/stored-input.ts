/** Without `exact`, an append stores the given data with its defaults. Readers run the schema on it. */
import { warn } from '@goethe/core/internal'
import { absentFields } from './absent-fields.js'
import { dataOfJson, fieldsBeyond } from './data-fields.js'
import { hiddenFields } from './dropped-values.js'
import { hasLongNumber } from './long-numbers.js'
import { NamedFields } from './named-fields.js'
import { markName } from './output-mark.js'
import { isSameOutput } from './same-output.js'
import { replacedFields, withDefaults } from './stored-defaults.js'
import { type CheckedData, type StoredForm, versionField } from './stored-form.js'

export class StoredInput {
  readonly #warns: boolean
  // Each has its own bound, so that harmless conversions cannot use up the warning about a password.
  readonly #dropped = new NamedFields()
  readonly #changed = new NamedFields()
  readonly #unstored = new NamedFields()
  readonly #typesWithLongNumbers = new Set<string>()

  constructor(warns: boolean) {
    this.#warns = warns
  }

  formOf(data: CheckedData): StoredForm {
    const metadata = { schemaVersion: versionField(data.version), [markName]: undefined }
    return { json: this.#jsonOf(data), metadata }
  }

  #jsonOf(data: CheckedData): string {
    const input = dataOfJson(data.json)
    if (isSameOutput(input, data.output)) return data.json
    const keepsDigits = hasLongNumber(data.json)
    const json = keepsDigits ? data.json : withDefaults(data)
    if (!this.#warns) return json
    // Without the defaults, a dropped value that equals one of them would look renamed.
    this.#warnOfHidden(data, json === data.json ? input : dataOfJson(json))
    if (keepsDigits) this.#warnOfDigits(data, input)
    else this.#warnOfUnstored({ ...data, json })
    return json
  }

  #warnOfHidden({ type, output }: CheckedData, input: unknown): void {
    const { dropped, changed } = hiddenFields(input, output)
    const names = [...this.#dropped.add(type, dropped), ...this.#changed.add(type, changed)]
    if (names.length === 0) return
    warnOf(
      `The log stores ${names.join(', ')} of an event '${type}', although its schema drops or changes that. ` +
        'Pass { exact: true } to withSchemas to store only the output',
    )
  }

  #warnOfDigits({ type, output }: CheckedData, input: unknown): void {
    if (this.#typesWithLongNumbers.has(type) || fieldsBeyond(output, input).length === 0) return
    this.#typesWithLongNumbers.add(type)
    warnOf(
      `The log stores no defaults in a payload of '${type}', whose long numbers would lose digits. Pass them as text`,
    )
  }

  #warnOfUnstored(stored: CheckedData): void {
    const { type, json, output, validate } = stored
    if (this.#unstored.isFull(type)) return
    // A default from the clock looks constant, so a field that the data leaves out is enough for a warning.
    const made = fieldsBeyond(output, dataOfJson(json))
    const mayBeDefault = made.length > 0 && absentFields(json, validate).length > 0
    const fields = (mayBeDefault ? made : replacedFields(stored)).map(({ name }) =>
      name === 'data' ? 'a part of the output' : name,
    )
    const names = this.#unstored.add(type, fields)
    if (names.length === 0) return
    warnOf(
      `The log does not store ${names.join(', ')} of an event '${type}'. If the schema generates that, it ` +
        'changes on each read. Pass { exact: true } to withSchemas to store the output',
    )
  }
}

/** The callers leave out repetitions, for each field of each type. */
function warnOf(problem: string): void {
  warn('GOETHE_INEXACT_DATA', `${problem}. { exact: false } ends this warning.`, { scope: {} })
}
