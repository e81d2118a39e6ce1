/**
 * Writes the source text of an `output` schema, which an error message suggests to the programmer. It allows only the
 * fields and types that the data has, so an append notices a field that is added to the schema alone. It shows no
 * values, and no keys of a record, which may be personal data.
 */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { watch } from './absent-fields.js'
import { isObject, isPlain, kindOf } from './same-output.js'
import { type Run, fieldOf, runOf } from './verdict.js'

interface Notation {
  /** Takes the name of a primitive type, `never`, `NaN` or `Infinity` with its sign. */
  primitive(name: string): string
  instance(name: string): string
  /** It refuses other fields. */
  object(fields: readonly string[]): string
  /** Takes `Array`, `Set`, `Map` or `Object` for a record. */
  collection(kind: string, members: string, keys: string): string
  union(members: readonly string[]): string
  whole(text: string): string
}

/** How the program has declared the schema, and so where `output` belongs. */
export type Form = 'schema' | 'versions' | 'prepared'

function calls(library: string, instance: string): Notation {
  const call = (name: string, ...given: string[]): string =>
    `${library}.${name}(${given.join(', ')})`
  return {
    primitive: (name) =>
      name.endsWith('Infinity') ? call('literal', name) : call(name.toLowerCase()),
    instance: (name) => (name === 'Date' ? call('date') : call(instance, name)),
    object: (fields) => call('strictObject', `{ ${fields.join(', ')} }`),
    collection: (kind, members, keys) =>
      kind === 'Array' || kind === 'Set'
        ? call(kind.toLowerCase(), members)
        : call(kind === 'Map' ? 'map' : 'record', keys, members),
    union: (members) => call('union', `[${members.join(', ')}]`),
    whole: (text) => text,
  }
}

const arktype: Notation = {
  primitive: (name) =>
    /NaN|Infinity/.test(name) ? `'number.${name.replace('-', 'Negative')}'` : `'${name}'`,
  instance: (name) => `['instanceof', ${name}]`,
  object: (fields) => `{ ${["'+': 'reject'", ...fields].join(', ')} }`,
  collection: (kind, members) =>
    kind === 'Array'
      ? `[${members}, '[]']`
      : kind === 'Object'
        ? `{ '[string]': ${members} }`
        : `'${kind}'`,
  union: (members) => members.reduce((all, one) => `[${all}, '|', ${one}]`),
  whole: (text) => `type(${text})`,
}

/** These keep a message short, and end a cycle. */
const depthMax = 8
const membersMax = 100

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
  const output = notation.whole(
    new Writer(notation, runOf(schema)).write(data, [], (inner) => inner),
  )
  const declaration =
    form === 'prepared'
      ? `prepare(schema, upcast, { output: ${output} })`
      : `${keyOf(type)}: { ${form === 'versions' ? '...definition' : 'schema'}, output: ${output} }`
  return `This declaration allows only the fields and types of this event, so add what other events may have or lack: ${declaration}`
}

/** Puts a value at its place in data that has nothing else, apart from what chooses the members of unions. */
type Around = (inner: unknown) => unknown

class Writer {
  readonly #notation: Notation
  readonly #run: Run

  constructor(notation: Notation, run: Run) {
    this.#notation = notation
    this.#run = run
  }

  write(value: unknown, path: readonly string[], around: Around): string {
    const notation = this.#notation
    const kind = kindOf(value)
    if (path.length > depthMax) return notation.primitive('never')
    if (!isObject(value))
      return notation.primitive(value === Infinity || value === -Infinity ? String(value) : kind)
    const anyOf = (members: Iterable<unknown>, key: string, put: Around): string => {
      const some = [...members].slice(0, membersMax)
      const all = [
        ...new Set(
          some.map((one) => this.write(one, [...path, key], (inner) => around(put(inner)))),
        ),
      ]
      return all.length > 1 ? notation.union(all) : (all[0] ?? notation.primitive('never'))
    }
    const inList = (members: Iterable<unknown>): string => anyOf(members, '0', (inner) => [inner])
    if (kind === 'Array' || kind === 'Set' || kind === 'Map') {
      const list = value as unknown as Map<unknown, unknown>
      return notation.collection(
        kind,
        inList(list.values()),
        kind === 'Map' ? inList(list.keys()) : '',
      )
    }
    if (!isPlain(value)) return notation.instance(kind === 'NaN' ? 'Date' : kind)
    if (this.#isRecord(value, path, around)) {
      const members = anyOf(Object.values(value), 'key', (key) => ({ key }))
      return notation.collection('Object', members, notation.primitive('string'))
    }
    const leaves = Object.entries(value).filter(
      ([, member]) => !isObject(member) && typeof member !== 'bigint',
    )
    const fields = Object.entries(value).map(([key, member]) => {
      const put: Around = (inner) => around({ ...Object.fromEntries(leaves), [key]: inner })
      return `${keyOf(key)}: ${this.write(member, [...path, key], put)}`
    })
    return notation.object(fields)
  }

  /** The schema lists the keys of a record, and looks for none. Only its keys tell of an object that a transform makes. */
  #isRecord(value: object, path: readonly string[], around: Around): boolean {
    const name = fieldOf({ path })
    // `watch` runs the schema on proxies. It tells the missing fields that the schema has looked for, and the objects
    // whose keys it has listed.
    const { absent, listed } = watch(JSON.stringify(around({})), this.#run)
    if (absent.some((field) => field.name.startsWith(`${name}.`))) return false
    return (
      listed.has(name) ||
      (path.length > 0 && Object.keys(value).some((key) => !/^[a-z_$][\w$]*$/.test(key)))
    )
  }
}

function keyOf(name: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(name) ? name : JSON.stringify(name)
}
