/**
 * Adds defaults to the JSON that an append with `exact: false` stores. Readers, also those of earlier versions, run the schema on it. So it must be an
 * input of the schema, and give the output that the append got.
 *
 * A Standard Schema does not describe its fields. So this code changes the input, and looks at what the schema says.
 */
import { absentFields } from './absent-fields.js'
import { type Field, dataOfJson, fieldsBeyond, valueAt, withFields } from './data-fields.js'
import { isSameOutput } from './same-output.js'
import type { CheckedData } from './stored-form.js'

/** Each field that is tried alone costs a run of the schema on the whole data. */
const triedFieldsMax = 100

/** A value that no field with a type accepts. */
const invalidValue = { '\u0000': [null] }

const refused = Symbol('refused')

/**
 * Returns the JSON with all fields that the schema has added, or with none. A stored field could contradict one that
 * the schema makes anew on each read.
 */
export function withDefaults(data: CheckedData): string {
  const added = fieldsBeyond(data.output, dataOfJson(data.json))
  const json = filled(data.json, added)
  if (json === data.json || !isSameOutput(data.output, run(data, json))) return data.json
  return areInputs(data, added, json) ? json : data.json
}

/**
 * True if the schema takes each added field, and each field within them, from `json`. An equal output does not show
 * that, because the clock may give the same time twice.
 */
function areInputs(data: CheckedData, added: readonly Field[], json: string): boolean {
  const asked = new Set(absentFields(data.json, data.run).map(({ name }) => name))
  const others = [...added, ...fieldsBeyond(data.output, dataOfJson(data.json), true)].filter(
    ({ name }) => !asked.has(name),
  )
  const isChecked = (field: Field): boolean => {
    const probe = withFields(json, [field], () => invalidValue)
    const output = run(data, probe)
    return output === refused || isSameOutput(invalidValue, valueAt(output, field.places[0]!.path))
  }
  // A lenient field takes any value. But the schema looks for it, as it does for a field with a default.
  const isAsked = (field: Field): boolean => {
    const probe = withFields(json, [field], () => undefined)
    return absentFields(probe, data.run).some(({ name }) => name === field.name)
  }
  return others.length <= triedFieldsMax && others.every((one) => isChecked(one) || isAsked(one))
}

/** Returns the JSON as it is if a value is no JSON. */
function filled(json: string, fields: readonly Field[]): string {
  try {
    return fields.length === 0 ? json : withFields(json, fields, (value) => value)
  } catch {
    return json
  }
}

function run(data: CheckedData, json: string): unknown {
  const verdict = data.run(dataOfJson(json))
  return 'output' in verdict ? verdict.output : refused
}
