/**
 * An event of the journal has at most one value of the application: in `input`, `value` or `outcome.value`. Its types
 * go into the field `types` beside it, so that no value can be mistaken for an encoded one.
 */
import { type Types, decoded, encoded } from './codec.js'

interface Data {
  input?: unknown
  value?: unknown
  outcome?: Data
  types?: Types
}

export function payloadOf(data: object): string {
  return JSON.stringify(withTypes(data))
}

/** Takes a parsed payload, which it may change. */
export function dataOf(json: unknown): unknown {
  const data = json as Data | null
  if (data?.outcome?.types !== undefined) return { ...data, outcome: dataOf(data.outcome) }
  if (data?.types === undefined) return data
  const { types, ...rest } = data
  const field = fieldOf(data)
  return { ...rest, [field]: decoded(data[field], types) }
}

function withTypes(data: Data): Data {
  if (data.outcome !== undefined) return { ...data, outcome: withTypes(data.outcome) }
  const field = fieldOf(data)
  if (data[field] === undefined) return data
  const { json, types } = encoded(data[field])
  return types === undefined ? data : { ...data, [field]: json, types }
}

function fieldOf(data: Data): 'input' | 'value' {
  return data.input === undefined ? 'value' : 'input'
}
