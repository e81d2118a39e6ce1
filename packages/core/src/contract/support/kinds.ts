/**
 * Recognizes built-in objects of any realm. Jest and jsdom give a test its own global classes, so there `instanceof`
 * fails for what Node.js makes, such as a Buffer or an error of the file system. So does an iframe.
 */

export function isBytes(value: unknown): value is Uint8Array {
  return value instanceof Uint8Array || (ArrayBuffer.isView(value) && hasTag(value, 'Uint8Array'))
}

/** Fake timers also replace the class `Date`. */
export function isDate(value: unknown): value is Date {
  return value instanceof Date || hasTag(value, 'Date')
}

export function isError(value: unknown): value is Error {
  return value instanceof Error || hasTag(value, 'Error') || hasTag(value, 'DOMException')
}

export function isMap(value: unknown): value is Map<unknown, unknown> {
  return hasTag(value, 'Map')
}

export function isSet(value: unknown): value is Set<unknown> {
  return hasTag(value, 'Set')
}

/** It runs for each event of a fold, so it reads the tag without building a text. */
export function isPromise(value: unknown): value is Promise<unknown> {
  if (typeof value !== 'object' || value === null) return false
  return (value as Partial<Promise<unknown>>)[Symbol.toStringTag] === 'Promise'
}

/** The name of a built-in class, such as 'Map'. It is 'Object' for plain objects and the classes of a program. */
export function kindOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice(8, -1)
}

function hasTag(value: unknown, tag: string): boolean {
  return typeof value === 'object' && kindOf(value) === tag
}
