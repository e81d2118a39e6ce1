/** A caller may send data of the present version without naming it. As version 1, that data would lose fields in silence. */
import { ArgumentError } from '@goethe/core'
import { type Field, dataOfJson, fieldsBeyond, valueAt, withFields } from './data-fields.js'
import type { EventSchema } from './event-schema.js'
import { isObject } from './same-output.js'
import type { CheckedData } from './stored-form.js'

/** Refuses data with a field that the schema of version 1 drops, and the present one keeps. */
export function refuseNewerFields(present: EventSchema, { type, json, output }: CheckedData): void {
  const droppedFrom = (result: unknown): string[] =>
    fieldsBeyond(dataOfJson(json), result).map(({ name }) => name)
  let lost = droppedFrom(output)
  if (lost.length === 0) return
  try {
    const unknown = new Set(droppedFrom(present.validate(dataOfJson(json), 'The data')))
    lost = lost.filter((name) => !unknown.has(name))
  } catch {
    // The data does not have the present version.
    return
  }
  if (lost.length > 0) throw new ArgumentError(`Version 1 of '${type}' would drop ${lost[0]}`)
}

/** The same where version 1 has no schema. An upcast that converts a field knows it, unlike one that ignores its value. */
export function refuseReplacedFields(
  present: EventSchema,
  type: string,
  json: string,
  upcast: (data: unknown) => unknown,
): void {
  let lost: Field | undefined
  try {
    const kept = present.validate(dataOfJson(json), 'The data')
    const result = upcast(dataOfJson(json))
    const sent = fieldsBeyond(dataOfJson(json), undefined, true).filter(({ places }) =>
      places.some(({ path, value }) => isLeaf(value) && valueAt(kept, path) !== undefined),
    )
    const isChanged = ({ places }: Field): boolean =>
      places.some(({ path, value }) => !isSame(value, valueAt(result, path)))
    if (!sent.some(isChanged)) return
    const ignoredAmong = (fields: Field[]): Field | undefined => {
      const without = upcast(dataOfJson(withFields(json, fields, () => undefined)))
      return fields.find(({ places }) =>
        places.every(({ path }) => isSame(valueAt(without, path), valueAt(result, path))),
      )
    }
    lost =
      ignoredAmong(sent.filter(isChanged)) ??
      ignoredAmong(sent.filter((field) => !isChanged(field)))
  } catch {
    // The data does not have the present version, or the upcasts need these fields.
  }
  if (lost !== undefined) throw new ArgumentError(`Version 1 of '${type}' would drop ${lost.name}`)
}

function isLeaf(value: unknown): boolean {
  return Array.isArray(value) ? !value.some(isObject) : !isObject(value)
}

function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other)
}
