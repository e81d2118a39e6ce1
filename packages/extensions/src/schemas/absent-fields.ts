/** A Standard Schema does not list its fields. So this code watches which ones it looks for. */
import { type Field, dataOfJson } from './data-fields.js'
import { type WasInput, standInFor } from './input-kinds.js'
import { isPlain } from './output-changes.js'

/** Libraries look for these to learn what kind of value they have. */
const probes = new Set(['then', 'toJSON'])

/** The fields that the schema looks for and the JSON lacks. Each is optional or has a default. */
export function absentFields(json: string, validate: (data: unknown) => unknown): Field[] {
  if (json === '') return [{ name: 'data', places: [{ path: [], value: undefined }] }]
  const watch = watchFields()
  try {
    validate(watch.watched(dataOfJson(json)))
  } catch {
    // A transform may refuse a proxy. The fields that were found until then still count.
  }
  return watch.result().absent
}

export interface Watched {
  /** The fields that the schema has looked for in vain. */
  readonly absent: Field[]
  /** A place for each repeated read of a value. A union chooses its member by these. */
  readonly rereads: Field['places']
}

interface FieldWatch {
  /** Changes the data, and returns it as an input for the schema. */
  watched(data: unknown): unknown
  result(): Watched
}

/** With `was`, the schema finds an empty object where the input had one that the data lacks. */
export function watchFields(was?: WasInput): FieldWatch {
  const fields = new Map<string, Field>()
  const rereads: Field['places'] = []
  const watched = (value: unknown, path: readonly string[], name: string): unknown => {
    if (!isPlain(value)) return value
    if (Array.isArray(value))
      return value.map((member, at) => watched(member, [...path, `${at}`], `${name}[]`))
    for (const key of Object.keys(value))
      value[key] = watched(value[key], [...path, key], `${name}.${key}`)
    const noted = new Set<string>()
    const note = (key: string | symbol): void => {
      if (typeof key !== 'string' || key in value || probes.has(key) || noted.has(key)) return
      noted.add(key)
      const standIn = was && standInFor(`${name}.${key}`, was)
      if (standIn !== undefined) {
        value[key] = watched(standIn, [...path, key], `${name}.${key}`)
        return
      }
      const field = fields.get(`${name}.${key}`) ?? { name: `${name}.${key}`, places: [] }
      field.places.push({ path: [...path, key], value: undefined })
      fields.set(field.name, field)
    }
    const read = new Set<string>()
    return new Proxy(value, {
      get(target, key): unknown {
        note(key)
        const member: unknown = Reflect.get(target, key)
        if (typeof key === 'string' && Object.hasOwn(target, key)) {
          if (read.has(key)) rereads.push({ path: [...path, key], value: member })
          read.add(key)
        }
        return member
      },
      has: (target, key) => (note(key), Reflect.has(target, key)),
    })
  }
  return {
    watched: (data) => watched(data, [], 'data'),
    result: () => ({ absent: [...fields.values()], rereads: [...rereads] }),
  }
}
