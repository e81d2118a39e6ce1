/**
 * Adds defaults to the JSON that an append without `exact` stores. Readers, also those of earlier versions, run the schema on it. So it must be an
 * input of the schema, and give the output that the append got.
 *
 * A Standard Schema does not describe its fields. So this code changes the input, and looks at what the schema says.
 */
import { type Field, dataOfJson, fieldsBeyond, valueAt, withFields } from './data-fields.js'
import { isSameOutput } from './same-output.js'
import type { CheckedData } from './stored-form.js'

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

/** Adds the defaults that a transform has renamed. `made` are fields of the output, and `absent` fields of the input. */
export function withRenamedDefaults(
  { json, output, validate }: Pick<CheckedData, 'json' | 'output' | 'validate'>,
  made: readonly Field[],
  absent: readonly Field[],
): string {
  const data = new StoredDefaults(json, output, validate)
  data.addRenamed(made, absent)
  return data.json
}

/** Returns a value that differs a little, so that it probably has the same format. */
function varied(value: unknown): unknown {
  if (value instanceof Date) return new Date(value.getTime() + 1)
  if (typeof value === 'number') return value + 1
  if (typeof value === 'boolean') return !value
  if (typeof value !== 'string') return value
  const last = /\d/.test(value) ? /\d(?=\D*$)/ : /.$/
  return value.replace(last, (old) => (old === '1' ? '2' : '1'))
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

  addRenamed(made: readonly Field[], absent: readonly Field[]): void {
    const open = new Set(absent)
    let tries = 0
    for (const field of made) {
      const places = field.places.map(({ path, value }) => ({ path, value: varied(value) }))
      if (isSameOutput(places, field.places)) continue
      for (const source of open) {
        if (source.places.length !== places.length) continue
        if (++tries > triedFieldsMax) return
        // Only another value proves that the output follows this field.
        if (this.#through(source, { ...field, places }) === undefined) continue
        const json = this.#through(source, field)
        if (json === undefined) continue
        this.json = json
        open.delete(source)
        break
      }
    }
  }

  /** Returns the JSON with the values of `field` in `source`, if the output then has them in `field`. */
  #through(source: Field, field: Field): string | undefined {
    const places = source.places.map(({ path }, at) => ({ path, value: field.places[at]!.value }))
    const json = this.#with(this.json, [{ ...source, places }])
    return json !== undefined && this.#keeps(json, field) ? json : undefined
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
