/**
 * Writes an `output` for an error message. It shows the names and types of the data's own fields, and no values. It
 * leaves out what is nested, because the keys of a record may be personal data.
 */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { isPlain, kindOf } from './same-output.js'
import { runOf } from './verdict.js'

interface Notation {
  readonly leaves: Readonly<Record<string, string>>
  readonly unknown: string
  /** It keeps other fields, because one event does not show the optional ones. */
  object(fields: string): string
  whole(text: string): string
}

/** How the program has declared the schema, and so where `output` belongs. */
export type Form = 'schema' | 'versions' | 'prepared'

const primitives = ['string', 'number', 'boolean', 'bigint']
const classes = ['Map', 'Set', 'Uint8Array']

function calls(library: string, instance: string): Notation {
  return {
    leaves: Object.fromEntries([
      ...primitives.map((name) => [name, `${library}.${name}()`]),
      ...classes.map((name) => [name, `${library}.${instance}(${name})`]),
      ['Date', `${library}.date()`],
    ]),
    unknown: `${library}.any()`,
    object: (fields) => `${library}.looseObject(${fields})`,
    whole: (text) => text,
  }
}

const arktype: Notation = {
  leaves: Object.fromEntries([
    ...[...primitives, 'Date', 'Map', 'Set'].map((name) => [name, `'${name}'`]),
    ['Uint8Array', "'TypedArray.Uint8'"],
  ]),
  unknown: "'unknown.any'",
  object: (fields) => fields,
  whole: (text) => `type(${text})`,
}

const fieldsMax = 40

/** Returns the last sentences of a message. Other libraries get the notation of zod. */
export function declarationOf(
  type: string,
  schema: StandardSchemaV1,
  form: Form,
  data: unknown,
): string {
  const { vendor } = schema['~standard']
  const notation =
    vendor === 'arktype'
      ? arktype
      : vendor === 'valibot'
        ? calls('v', 'instance')
        : calls('z', 'instanceof')
  const leafOf = (value: unknown): string =>
    (value === Infinity || value === -Infinity ? undefined : notation.leaves[kindOf(value)]) ??
    notation.unknown
  // A schema that takes an empty object may describe a record.
  const hasFields = isPlain(data) && !Array.isArray(data) && 'issues' in runOf(schema)({})
  const fields = Object.entries(hasFields ? data : {})
    .filter(([, member]) => member !== undefined)
    .slice(0, fieldsMax)
    .map(([key, member]) => `${keyOf(key)}: ${leafOf(member)}`)
  const output = notation.whole(
    fields.length === 0 ? leafOf(data) : notation.object(`{ ${fields.join(', ')} }`),
  )
  const declaration =
    form === 'prepared'
      ? `prepare(schema, upcast, { output: ${output} })`
      : `${keyOf(type)}: { ${form === 'versions' ? '...definition' : 'schema'}, output: ${output} }`
  return `This declaration fits this event, so add its nested fields, and what other events may have or lack: ${declaration}`
}

function keyOf(name: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(name) ? name : JSON.stringify(name)
}
