/** A schema that refuses some data supplies no defaults. So only its library can tell that a field has none. */
import type { StandardJSONSchemaV1, StandardSchemaV1 } from '@standard-schema/spec'
import { type Field, dataOfJson, valueAt } from './data-fields.js'

/** Whether the output of the schema is known to lack this field, which the JSON lacks. */
export type IsOptional = (field: Field, json: string) => boolean

export function optionalFieldsOf(schema: StandardSchemaV1): IsOptional {
  let keys: ReadonlySet<string> | undefined
  return ({ places }, json) => {
    if (schema['~standard'].vendor !== 'valibot')
      return (keys ??= optionalKeysOf(schema)).has(places[0]!.path.at(-1)!)
    // valibot has no JSON Schema. It returns its output beside the issues, if these are only about rules.
    const { typed, value } = Object(schema['~standard'].validate(dataOfJson(json)))
    return typed === true && places.every(({ path }) => valueAt(value, path) === undefined)
  }
}

/** The keys that the JSON Schema of the output lists, and requires in none of its objects. */
function optionalKeysOf(schema: StandardSchemaV1): Set<string> {
  const { jsonSchema } = schema['~standard'] as Partial<StandardJSONSchemaV1.Props>
  const [listed, required] = [new Set<string>(), new Set<unknown>()]
  const options = { target: 'draft-2020-12', libraryOptions: { unrepresentable: 'any' } }
  try {
    JSON.stringify(jsonSchema?.output(options), (key, value) => {
      if (key === 'properties') for (const name of Object.keys(value)) listed.add(name)
      if (key === 'required' && Array.isArray(value)) for (const name of value) required.add(name)
      return value
    })
  } catch {
    // JSON Schema cannot describe this output.
    return new Set()
  }
  return new Set([...listed].filter((name) => !required.has(name)))
}
