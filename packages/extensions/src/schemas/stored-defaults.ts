/**
 * Adds defaults to the JSON that an append without `exact` stores. Readers, also those of earlier versions, run the schema on it. So it must be an
 * input of the schema, and give the output that the append got.
 *
 * A Standard Schema does not describe its fields. So this code changes the input, and looks at what the schema says.
 */
import { type Field, dataOfJson, fieldsBeyond, valueAt, withFields } from './data-fields.js'
import { isSameOutput } from './same-output.js'

/** Each field that is tried alone costs a run of the schema on the whole data. */
const triedFieldsMax = 100

/** A value that no field with a type accepts. */
const stranger = { '\u0000': [null] }

const refused = Symbol('refused')

/** `validate` returns the output of the schema or throws. It has returned `output` for `json`. */
export function withDefaults(
  json: string,
  output: unknown,
  validate: (data: unknown) => unknown,
): string {
  const data = new StoredDefaults(json, output, validate)
  data.add()
  return data.json
}

class StoredDefaults {
  json: string
  readonly #output: unknown
  readonly #validate: (data: unknown) => unknown

  constructor(json: string, output: unknown, validate: (data: unknown) => unknown) {
    this.json = json
    this.#output = output
    this.#validate = validate
  }

  add(): void {
    const defaults = this.#inputsAmong(fieldsBeyond(this.#output, dataOfJson(this.json)))
    if (this.#take(defaults)) return
    for (const field of defaults.slice(0, triedFieldsMax)) {
      const json = this.#with(this.json, [field])
      if (json !== undefined && this.#keeps(json, field)) this.json = json
    }
    if (!this.#gives(this.json)) this.#takeReplaced()
  }

  /** Leaves out the fields that a transform computes: their values in the input change nothing. */
  #inputsAmong(added: readonly Field[]): Field[] {
    // With all values in place, the schema generates no new ones.
    const filled = this.#with(this.json, added) ?? this.json
    const base = added.length > 1 && this.#run(filled) === refused ? this.json : filled
    return added.filter((field, at) => {
      if (at >= triedFieldsMax) return true
      return !this.#keeps(
        withFields(base, [field], () => stranger),
        field,
      )
    })
  }

  #take(fields: readonly Field[]): boolean {
    const json = this.#with(this.json, fields)
    if (json === undefined || !this.#gives(json)) return false
    this.json = json
    return true
  }

  /** A schema may also generate a value in place of a given one. */
  #takeReplaced(): void {
    const again = this.#run(this.json)
    const changing = fieldsBeyond(dataOfJson(this.json), undefined, true).flatMap(
      ({ name, places }) => {
        const outputs = places.map(({ path }) => ({ path, value: valueAt(this.#output, path) }))
        const changed = outputs.filter(({ path, value }) => {
          const isLeaf = typeof value !== 'object' || value instanceof Date
          return value !== undefined && isLeaf && !isSameOutput(value, valueAt(again, path))
        })
        return changed.length === 0 ? [] : [{ name, places: changed }]
      },
    )
    if (changing.length > 0) this.#take(changing)
  }

  /** Undefined if a value is no JSON. */
  #with(json: string, fields: readonly Field[]): string | undefined {
    try {
      return fields.length === 0 ? json : withFields(json, fields, (value) => value)
    } catch {
      return undefined
    }
  }

  #keeps(json: string, { places }: Field): boolean {
    const output = this.#run(json)
    return places.every(({ path, value }) => isSameOutput(value, valueAt(output, path)))
  }

  #gives(json: string): boolean {
    return isSameOutput(this.#output, this.#run(json))
  }

  #run(json: string): unknown {
    try {
      return this.#validate(dataOfJson(json))
    } catch {
      return refused
    }
  }
}
