/** Compares a stored output with what a schema makes of it. */
import { type Issue, type Path, pathOf } from './verdict.js'
import { isObject, isSameOutput } from './same-output.js'

/** The usual case, which needs no names of fields. */
export function isEqual(value: unknown, output: unknown): boolean {
  if (value === output) return true
  if (!isPlain(value) || !isPlain(output)) return !isChanged(value, output)
  if (Array.isArray(value) !== Array.isArray(output)) return false
  return (
    Object.keys(output).every((key) => isEqual(value[key], output[key])) &&
    Object.keys(value).every((key) => Object.hasOwn(output, key) || value[key] === undefined)
  )
}

/** The places where both have a value, and these differ. */
export function changesOf(
  value: unknown,
  output: unknown,
  path: Path = [],
): { path: Path; isRetyped: boolean }[] {
  if (value === undefined || output === undefined) return []
  const isRetyped = kindOf(value) !== kindOf(output)
  if (isRetyped || !isPlain(value) || !isPlain(output)) {
    return isChanged(value, output) ? [{ path, isRetyped }] : []
  }
  return Object.keys(value).flatMap((key) =>
    changesOf(value[key], output[key], [...path, Array.isArray(value) ? Number(key) : key]),
  )
}

function isChanged(value: unknown, output: unknown): boolean {
  return value !== output && (kindOf(value) !== kindOf(output) || !isSameOutput(value, output))
}

/** The names and kinds of all fields. Members of a list count once for each form. */
export function formOf(value: unknown, depth = 0): string {
  // An upcast may return a circle.
  if (!isPlain(value) || depth > 8) return kindOf(value)
  const members = Object.entries(value).map(
    ([key, member]) => `${Array.isArray(value) ? '' : key}:${formOf(member, depth + 1)}`,
  )
  return `${kindOf(value)}(${[...new Set(members)].join()})`
}

function kindOf(value: unknown): string {
  if (!isObject(value)) return Number.isNaN(value) ? 'NaN' : value === null ? 'null' : typeof value
  const name = Object.prototype.toString.call(value).slice(8, -1)
  return name === 'Date' && Number.isNaN(Number(value)) ? 'NaN' : name
}

export function isPlain(value: unknown): value is Record<string, unknown> {
  return (
    isObject(value) &&
    (Array.isArray(value) || Object.prototype.toString.call(value) === '[object Object]')
  )
}

export function nameOf(path: Path): string {
  return `data${path.map((key) => (typeof key === 'number' ? '[]' : `.${String(key)}`)).join('')}`
}

export function fieldOf(issue: Issue): string {
  return nameOf(pathOf(issue))
}
