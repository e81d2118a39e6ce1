/**
 * A caller may send data of a later version without naming it. As version 1, that data would lose fields in silence.
 *
 * A `Field` has a name, and the `places` at which the data has it, each with a path and a value. `fieldsBeyond(a, b)`
 * lists the fields of `a` that `b` lacks. `withFields(json, fields, () => undefined)` returns the JSON without them.
 */
import { ArgumentError } from '@goethe/core'
import { absentFields } from './absent-fields.js'
import { type Field, dataOfJson, fieldsBeyond, valueAt, withFields } from './data-fields.js'
import type { EventSchema } from './event-schema.js'
import { isObject } from './same-output.js'
import type { CheckedData } from './stored-form.js'
import { outputIn } from './verdict.js'

type Validate = (data: unknown) => unknown

/**
 * Refuses data with a field of a later version that version 1 drops, or that it passes on to an upcast which replaces it.
 * `upcast` turns an output of version 1 into one of the last version.
 */
export function refuseNewerFields(
  later: readonly Validate[],
  { type, json, output, run }: CheckedData,
  upcast: (data: unknown) => unknown,
): void {
  const dropped = fieldsBeyond(dataOfJson(json), output)
  // An upcast may change its argument.
  const copy = (): unknown => outputIn(run(dataOfJson(json)))
  const lost = [...dropped, ...replacedFields(json, output, () => upcast(copy()))]
  if (lost.length === 0) return
  // A schema looks for the fields that it has, even in data that it refuses.
  const rest = withFields(json, lost, () => undefined)
  const namesOf = (schema: Validate): string[] => absentFields(rest, schema).map(({ name }) => name)
  const ofVersion1 = new Set(namesOf(run))
  const newer = new Set(
    later.flatMap((schema) => [...namesOf(schema), ...keptBy(schema, json, dropped)]),
  )
  const field = lost.find(({ name }) => newer.has(name) && !ofVersion1.has(name))
  if (field !== undefined)
    throw new ArgumentError(`Version 1 of '${type}' would drop ${field.name}`)
}

/** The values that an output has as they were sent, and that the upcasts change or leave out. */
function replacedFields(json: string, output: unknown, upcast: () => unknown): Field[] {
  try {
    const result = upcast()
    return fieldsBeyond(dataOfJson(json), undefined, true).filter(({ places }) =>
      places.some(
        ({ path, value }) =>
          isLeaf(value) &&
          isSame(value, valueAt(output, path)) &&
          !isSame(value, valueAt(result, path)),
      ),
    )
  } catch {
    // The trial read refuses such an event.
    return []
  }
}

/** A record keeps fields without looking for them. */
function keptBy(schema: Validate, json: string, fields: readonly Field[]): string[] {
  if (fields.length === 0) return []
  try {
    const output = schema(dataOfJson(json))
    return fields
      .filter(({ places }) => places.some(({ path }) => valueAt(output, path) !== undefined))
      .map(({ name }) => name)
  } catch {
    return []
  }
}

/**
 * Like `refuseNewerFields`, where version 1 has no schema. An upcast that converts a field knows it, unlike one that
 * ignores its value.
 */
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
  return JSON.stringify(one, withoutBigint) === JSON.stringify(other, withoutBigint)
}

function withoutBigint(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? Number(value) : value
}
