/**
 * Decides which JSON an append stores. Readers, also those of earlier versions, run the schema on it. So it must be an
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

export class StoredData {
  json: string
  readonly #output: unknown
  readonly #validate: (data: unknown) => unknown

  /** `validate` returns the output of the schema or throws. It has returned `output` for `json`. */
  constructor(json: string, output: unknown, validate: (data: unknown) => unknown) {
    this.json = json
    this.#output = output
    this.#validate = validate
  }

  /** Adds the values that the schema has supplied. Returns false if readers may still get another output. */
  fixDefaults(): boolean {
    const added = fieldsBeyond(this.#output, dataOfJson(this.json), false)
    const defaults = this.#inputsAmong(added)
    if (this.#take(defaults)) return true
    let isFixed = true
    for (const field of defaults.slice(0, triedFieldsMax)) {
      const json = this.#with(this.json, [field])
      if (json !== undefined && this.#keeps(json, field)) this.json = json
      // Two runs within one millisecond do not show that a default is the present time.
      else if (field.places.some(({ value }) => value instanceof Date)) isFixed = false
    }
    return isFixed && (this.#gives(this.json) || this.#takeReplaced())
  }

  /**
   * Finds the fields that readers do not get. `unused` are those that the schema ignores. `needed` are texts that it
   * demands and then leaves out.
   */
  hiddenFields(): { unused: Field[]; needed: Field[] } {
    const data = dataOfJson(this.json)
    const missing = fieldsBeyond(data, this.#output, true)
    if (missing.length === 0 || this.#ignores(missing)) return { unused: missing, needed: [] }
    const [unused, needed]: [Field[], Field[]] = [[], missing.slice(triedFieldsMax)]
    for (const field of missing.slice(0, triedFieldsMax)) {
      if (isWithin(field.name, unused)) continue
      if (this.#ignores([field])) unused.push(field)
      else if (this.#hidesText(field)) needed.push(field)
    }
    return { unused, needed }
  }

  drop(fields: readonly Field[]): void {
    if (fields.length > 0) this.json = withFields(this.json, fields, () => undefined)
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
  #takeReplaced(): boolean {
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
    return changing.length > 0 && this.#take(changing)
  }

  #ignores(fields: readonly Field[]): boolean {
    const replacements = [undefined, stranger]
    return replacements.every((value) => this.#gives(withFields(this.json, fields, () => value)))
  }

  #hidesText(field: Field): boolean {
    if (!field.places.every(({ value }) => typeof value === 'string')) return false
    return this.#gives(withFields(this.json, [field], (text) => `x${text as string}x`))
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

function isWithin(name: string, fields: readonly Field[]): boolean {
  return fields.some(
    (outer) =>
      name === outer.name || name.startsWith(`${outer.name}.`) || name.startsWith(`${outer.name}[`),
  )
}
