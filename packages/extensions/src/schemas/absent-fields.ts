/**
 * Finds out which fields a schema has. A Standard Schema does not list them. So this runs the schema on proxies of the
 * data, and records which fields it looks for.
 */
import { type Field, dataOfJson } from './data-fields.js'
import { isPlain } from './same-output.js'

/** Libraries look for these to learn what kind of value they have. */
const probes = new Set(['then', 'toJSON'])

export interface Watched {
  /** The fields that the schema looks for and the JSON lacks. Each is optional or has a default. */
  readonly absent: Field[]
  /** How often the schema has read a value again, as a union does for each further member. */
  readonly rereads: number
  /** The names of the objects whose keys the schema has listed, as it does for a record. */
  readonly listed: ReadonlySet<string>
}

export function absentFields(json: string, validate: (data: unknown) => unknown): Field[] {
  if (json === '') return [{ name: 'data', places: [{ path: [], value: undefined }] }]
  return watch(json, validate).absent
}

/** Runs a schema on the data of the JSON. */
export function watch(json: string, validate: (data: unknown) => unknown): Watched {
  const fields = new Map<string, Field>()
  const listed = new Set<string>()
  let rereads = 0
  const watched = (value: unknown, path: readonly string[], name: string): unknown => {
    if (!isPlain(value)) return value
    if (Array.isArray(value))
      return value.map((member, at) => watched(member, [...path, `${at}`], `${name}[]`))
    for (const key of Object.keys(value))
      value[key] = watched(value[key], [...path, key], `${name}.${key}`)
    const recorded = new Set<string>()
    const note = (key: string | symbol): void => {
      if (typeof key !== 'string' || key in value || probes.has(key) || recorded.has(key)) return
      recorded.add(key)
      const field = fields.get(`${name}.${key}`) ?? { name: `${name}.${key}`, places: [] }
      field.places.push({ path: [...path, key], value: undefined })
      fields.set(field.name, field)
    }
    const read = new Set<string | symbol>()
    return new Proxy(value, {
      get(target, key): unknown {
        note(key)
        if (read.has(key) && Object.hasOwn(target, key)) rereads++
        read.add(key)
        return Reflect.get(target, key)
      },
      ownKeys: (target) => (listed.add(name), Reflect.ownKeys(target)),
      has: (target, key) => (note(key), Reflect.has(target, key)),
    })
  }
  try {
    validate(watched(dataOfJson(json), [], 'data'))
  } catch {
    // A transform may refuse a proxy. The fields that were found until then still count.
  }
  return { absent: [...fields.values()], rereads, listed }
}
