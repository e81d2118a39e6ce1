/** What appends do with data that readers would not get as it is stored; see the option `exact`. */
import { ArgumentError } from '@goethe/core'
import { describeValue } from '@goethe/core/contract'
import { type Field, dataOfJson } from './data-fields.js'
import { isSameOutput } from './same-output.js'
import { StoredData } from './stored-data.js'

declare const console: { warn(message: string): void }

/** A message names no more fields than this. */
const namedFieldsMax = 5

export class Exactness {
  readonly #exact: boolean | undefined
  readonly #warned = { hidden: new Set<string>(), changing: new Set<string>() }

  constructor(exact: boolean | undefined) {
    if (exact !== undefined && typeof exact !== 'boolean') {
      throw new ArgumentError(`'exact' is true or false; got ${describeValue(exact)}`)
    }
    this.#exact = exact
  }

  /** `output` is what `validate` has returned for `json`. Throws ArgumentError for data that cannot be exact. */
  jsonToStore(
    type: string,
    json: string,
    output: unknown,
    validate: (data: unknown) => unknown,
  ): string {
    const input = dataOfJson(json)
    if (isSameOutput(input, output)) return json
    const data = new StoredData(json, output, validate)
    if (!data.fixDefaults()) {
      const problem =
        `The schema of '${type}' generates a value that the log cannot store, so each read would get another one. ` +
        'Pass the value yourself, or use a default that is JSON and that no transform changes'
      this.#report('changing', type, problem)
    } else if (this.#exact ?? !this.#warned.hidden.has(type)) this.#checkHidden(type, data)
    if (data.json === json || !hasLongNumber(json, input)) return data.json
    const problem = `The schema of '${type}' changes a payload whose long numbers would lose digits. Pass them as text`
    this.#report('changing', type, problem)
    return json
  }

  #checkHidden(type: string, data: StoredData): void {
    const { unused, needed } = data.hiddenFields()
    if (this.#exact === true) data.drop(unused)
    else if (unused.length > 0) {
      const problem =
        `The log stores ${namesOf(unused)} of an event '${type}', although its schema strips that. ` +
        'Pass { exact: true } to withSchemas to leave such fields out'
      return this.#report('hidden', type, problem)
    }
    if (needed.length === 0) return
    const problem =
      `The schema of '${type}' demands ${namesOf(needed)} and then leaves that out. The log has to store ` +
      'what a schema demands, so remove it from the schema'
    this.#report('hidden', type, problem)
  }

  #report(kind: 'hidden' | 'changing', type: string, problem: string): void {
    if (this.#exact === true) throw new ArgumentError(problem)
    if (this.#exact === false || this.#warned[kind].has(type)) return
    this.#warned[kind].add(type)
    console.warn(`${problem}. { exact: false } ends this warning.`)
  }
}

function namesOf(fields: readonly Field[]): string {
  const names = fields
    .slice(0, namedFieldsMax)
    .map(({ name }) => JSON.stringify(name).slice(1, -1).slice(0, 100))
  return names.join(', ') + (fields.length > namedFieldsMax ? ' and more' : '')
}

/** True if JSON that the program has written itself has digits which a number of JavaScript cannot keep. */
function hasLongNumber(json: string, data: unknown): boolean {
  if (!/[\d.]{17}|\d{16}/.test(json)) return false
  const numbersOf = (text: string): string[] =>
    text.replaceAll(/"(?:[^"\\]|\\.)*"/g, '').match(/[\d.]{16,}/g) ?? []
  const kept = new Set(numbersOf(JSON.stringify(data)))
  return numbersOf(json).some((number) => !kept.has(number))
}
