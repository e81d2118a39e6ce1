/** Tells whether a schema has refused a field because it has no value, and not because of a rule for its value. */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { isDate } from '@goethe/core/internal'
import { valueAt } from './data-fields.js'
import { isObject } from './same-output.js'

export type Path = readonly PropertyKey[]

export function pathOf({ path = [] }: StandardSchemaV1.Issue): Path {
  // The path of arktype is a subclass of Array, which `map` cannot construct.
  return Array.from(path, (segment) => (typeof segment === 'object' ? segment.key : segment))
}

/** True if the data lacks the field, or if it is broken. */
export function isMissing(data: unknown, path: Path): boolean {
  const value = valueAt(data, path.map(String))
  return value === undefined || Number.isNaN(isDate(value) ? value.getTime() : value)
}

/** True for `undefined`, `NaN` or an invalid date in a field that exists. A misspelt name in an upcast gives these. */
export function isBroken(data: unknown, path: Path): boolean {
  const keys = ['data', ...path.map(String)]
  const parent = valueAt({ data }, keys.slice(0, -1))
  return isObject(parent) && Object.hasOwn(parent, keys.at(-1)!) && isMissing(data, path)
}

/** The standard has no field for this. zod and arktype tell it in `code`, and valibot in `type`. */
export function fitsNoMember(issue: StandardSchemaV1.Issue): boolean {
  return String(Reflect.get(issue, 'code') ?? Reflect.get(issue, 'type')).endsWith('union')
}
