/** Finds the fields in which the input and the output of a schema differ, and changes fields of JSON. */
import type { NewEvent } from '@goethe/core'
import { isMap, isSet } from '@goethe/core/internal/support'
import { isObject } from './same-output.js'

declare class TextDecoder {
  decode(bytes: Uint8Array): string
}

const decoder = new TextDecoder()

type Path = readonly string[]

/** A field of the data. `places` are its occurrences: within an array, there is one in each element. */
export interface Field {
  /** Such as `data.items[].price`. */
  readonly name: string
  readonly places: { readonly path: Path; readonly value: unknown }[]
}

/** The fields that `data` has and `other` lacks. With `isDeep`, each is followed by the fields within it. */
export function fieldsBeyond(data: unknown, other: unknown, isDeep = false): Field[] {
  const fields = new Map<string, Field>()
  const visit = (value: unknown, counterpart: unknown, path: Path, name: string): void => {
    if (value === undefined) return
    const isField = isDeep ? path.length > 0 && !name.endsWith('[]') : true
    if (counterpart === undefined && isField) {
      if (!fields.has(name)) fields.set(name, { name, places: [] })
      fields.get(name)!.places.push({ path, value })
    }
    if (!isObject(value) || !(isDeep || isObject(counterpart))) return
    // A transform has made the fields into entries.
    if (isMap(counterpart) || isSet(counterpart)) return
    const isList = Array.isArray(value)
    for (const [key, inner] of Object.entries(value)) {
      visit(
        inner,
        valueAt(counterpart, [key]),
        [...path, key],
        isList ? `${name}[]` : `${name}.${key}`,
      )
    }
  }
  visit(data, other, [], 'data')
  return [...fields.values()]
}

export function valueAt(data: unknown, path: Path): unknown {
  return path.reduce(
    (value, key) => (isObject(value) && Object.hasOwn(value, key) ? value[key] : undefined),
    data,
  )
}

export function jsonOf({ data, payload = '' }: NewEvent): string {
  if (data !== undefined) return JSON.stringify(data)
  return typeof payload === 'string' ? payload : decoder.decode(payload)
}

/** No data is empty text, as in the payload of an event. */
export function dataOfJson(json: string): unknown {
  return json === '' ? undefined : JSON.parse(json)
}

/** Returns the JSON with other values in these fields. */
export function withFields(
  json: string,
  fields: readonly Field[],
  replace: (value: unknown) => unknown,
): string {
  return JSON.stringify(setFields(dataOfJson(json), fields, replace)) ?? ''
}

/** Changes these fields of the data, and returns it. */
export function setFields(
  data: unknown,
  fields: readonly Field[],
  replace = (value: unknown): unknown => value,
): unknown {
  const root = { data }
  // A field within a new value is a part of that value, which belongs to the caller.
  const replaced = new Set<unknown>()
  for (const { path, value } of fields.flatMap(({ places }) => places)) {
    const keys = ['data', ...path]
    const parent = valueAt(root, keys.slice(0, -1))
    if (!isObject(parent) || replaced.has(parent)) continue
    // An assignment to `__proto__` would not make a field.
    const field = { value: replace(value), enumerable: true, configurable: true, writable: true }
    replaced.add(field.value)
    Object.defineProperty(parent, keys.at(-1)!, field)
  }
  return root.data
}
