import { isDate, isMap, isSet } from '@goethe/core/internal/support'

/** Whether two outputs of a schema are equal, as far as a program can see from outside. */
export function isSameOutput(one: unknown, other: unknown, seen = new Set<unknown>()): boolean {
  if (Object.is(one, other)) return true
  if (typeof one === 'function') return typeof other === 'function'
  if (!isObject(one) || !isObject(other)) return false
  if (isDate(one) && isDate(other)) return Object.is(one.getTime(), other.getTime())
  // A transform may return a cycle.
  if (seen.has(one)) return true
  const [content, others] = [contentOf(one), contentOf(other)]
  if (!isObject(content) || !isObject(others)) return Object.is(content, others)
  if (Array.isArray(content) !== Array.isArray(others)) return false
  const keys = keysOf(content)
  seen.add(one)
  const isSame =
    keys.length === keysOf(others).length &&
    keys.every((key) => isSameOutput(content[key], others[key], seen))
  seen.delete(one)
  return isSame
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null
}

export function isPlain(value: unknown): value is Record<string, unknown> {
  return (
    isObject(value) &&
    (Array.isArray(value) || Object.prototype.toString.call(value) === '[object Object]')
  )
}

/** The name of a primitive type or of a built-in class. An invalid date counts as `NaN`. */
export function kindOf(value: unknown): string {
  if (value === null) return 'null'
  if (Number.isNaN(isDate(value) ? value.getTime() : value)) return 'NaN'
  return isObject(value) ? Object.prototype.toString.call(value).slice(8, -1) : typeof value
}

function contentOf(value: Record<string, unknown>): unknown {
  if (isMap(value) || isSet(value)) return [...value]
  const { toJSON } = value
  return typeof toJSON === 'function' ? toJSON.call(value) : value
}

function keysOf(value: Record<string, unknown>): string[] {
  return Object.keys(value).filter((key) => value[key] !== undefined)
}
