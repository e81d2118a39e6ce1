/** Writes an `output` for an error message. It shows the names and types of one event's data, and none of its values. */
import { isObject, isPlain } from './same-output.js'

interface Notation {
  readonly leaves: Readonly<Record<string, string>>
  readonly unknown: string
  /** It keeps other fields, because one event does not show the optional ones. */
  object(fields: string): string
  list(member: string): string
  whole(text: string): string
}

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
    list: (member) => `${library}.array(${member})`,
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
  list: (member) => `[${member}, '[]']`,
  whole: (text) => `type(${text})`,
}

/** The keys of a record are fields too, and an upcast may return a circle. */
const fieldsMax = 40

/** Returns the last sentences of a message. Other libraries get the notation of zod. */
export function declarationOf(type: string, vendor: string, data: unknown): string {
  const notation =
    vendor === 'arktype'
      ? arktype
      : vendor === 'valibot'
        ? calls('v', 'instance')
        : calls('z', 'instanceof')
  let left = fieldsMax
  const schemaOf = (value: unknown): string => {
    if (left-- <= 0 || !isPlain(value)) {
      const kind = isObject(value)
        ? Object.prototype.toString.call(value).slice(8, -1)
        : typeof value
      return notation.leaves[kind] ?? notation.unknown
    }
    if (Array.isArray(value)) return notation.list(schemaOf(value[0]))
    const fields = Object.entries(value)
      .filter(([, member]) => member !== undefined)
      .slice(0, fieldsMax)
      .map(([key, member]) => `${keyOf(key)}: ${schemaOf(member)}`)
    return notation.object(fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`)
  }
  return (
    'This declaration fits this event, so add what other events may have or lack: ' +
    `${keyOf(type)}: { schema, output: ${notation.whole(schemaOf(data))} }`
  )
}

function keyOf(name: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(name) ? name : JSON.stringify(name)
}
