/**
 * Adds defaults to the JSON that an append without `exact` stores. Readers, also those of earlier versions, run the schema on it. So it must be an
 * input of the schema, and give the output that the append got.
 *
 * A Standard Schema does not describe its fields. So this code changes the input, and looks at what the schema says.
 */
import {
  type Field,
  dataOfJson,
  fieldsBeyond,
  setFields,
  valueAt,
  withFields,
} from './data-fields.js'
import { isObject, isSameOutput } from './same-output.js'
import type { CheckedData } from './stored-form.js'

/** Each field that is tried alone costs a run of the schema on the whole data. */
const triedFieldsMax = 100

/** A value that no field with a type accepts. */
const stranger = { '\u0000': [null] }

const refused = Symbol('refused')

/**
 * Returns the JSON with defaults if the schema makes the same whole output of that, and otherwise the given JSON. Two
 * runs do not tell a constant from the clock, so each default counts as generated.
 */
export function withDefaults(given: CheckedData): string {
  const added = fieldsBeyond(given.output, dataOfJson(given.json))
  const unstorable = added.slice(0, triedFieldsMax).filter((field) => isUnstorable(given, field))
  const data = holding(given, unstorable)
  const fits = (json: string): boolean => isSameOutput(data.output, run(data, json))
  const defaults = inputsAmong(
    data,
    added.filter((field) => !unstorable.includes(field)),
  )
  if (defaults.length === 0) return data.json
  const all = filled(data.json, defaults)
  if (fits(all)) return all
  // The schema refuses some of them as input, or transforms them.
  const kept = defaults.slice(0, triedFieldsMax).filter((field) => {
    const json = filled(data.json, [field])
    return json !== data.json && keeps(data, json, field)
  })
  const some = filled(data.json, kept)
  return fits(some) ? some : data.json
}

/** True for a default that the schema accepts as a value but not from JSON, such as one of `z.date()`. */
function isUnstorable(data: CheckedData, field: Field): boolean {
  if (!field.places.some(({ value }) => isObject(value) || typeof value === 'bigint')) return false
  const json = filled(data.json, [field])
  if (json !== data.json && run(data, json) !== refused) return false
  return keeps(holding(data, [field]), data.json, field)
}

/** Gives each run the values that these fields had at the append, so that the clock decides no comparison. */
function holding(data: CheckedData, fields: readonly Field[]): CheckedData {
  return { ...data, validate: (input) => data.validate(setFields(input, fields, (value) => value)) }
}

/** Where a second run differs: the given fields in whose place the schema generates a value, or else the whole data. */
export function replacedFields(data: CheckedData): Field[] {
  const again = run(data, data.json)
  if (isSameOutput(data.output, again)) return []
  const fields = fieldsBeyond(dataOfJson(data.json), undefined, true).filter(({ places }) =>
    places.some(({ path }) => {
      const value = valueAt(data.output, path)
      const isLeaf = typeof value !== 'object' || value instanceof Date
      return isLeaf && !isSameOutput(value, valueAt(again, path))
    }),
  )
  return fields.length > 0 ? fields : [{ name: 'data', places: [] }]
}

/** Leaves out the fields that a transform computes: their values in the input change nothing. */
function inputsAmong(data: CheckedData, added: readonly Field[]): Field[] {
  // With all values in place, the schema generates no new ones.
  const all = filled(data.json, added)
  const base = added.length > 1 && run(data, all) === refused ? data.json : all
  return added.filter((field, at) => {
    if (at >= triedFieldsMax) return true
    const probe = withFields(base, [field], () => stranger)
    return !keeps(data, probe, field)
  })
}

/** Returns the JSON as it is if a value is no JSON. */
function filled(json: string, fields: readonly Field[]): string {
  try {
    return fields.length === 0 ? json : withFields(json, fields, (value) => value)
  } catch {
    return json
  }
}

function keeps(data: CheckedData, json: string, { places }: Field): boolean {
  const output = run(data, json)
  return places.every(({ path, value }) => isSameOutput(value, valueAt(output, path)))
}

function run({ validate }: CheckedData, json: string): unknown {
  try {
    return validate(dataOfJson(json))
  } catch {
    return refused
  }
}
