/**
 * Adds a `toJSON` method to a result, which writes ids as decimal text: they are bigint, which JSON
 * lacks. Returns the same object.
 */
export function withJson<Result extends object>(result: Result): Result {
  // Not enumerable, so that printing or comparing the result shows only its fields.
  return Object.defineProperty(result, 'toJSON', { value: toJson, configurable: true })
}

function toJson(this: object): object {
  return Object.fromEntries(Object.entries(this).map(([name, value]) => [name, jsonOf(value)]))
}

function jsonOf(value: unknown): unknown {
  if (typeof value === 'bigint') return String(value)
  if (Array.isArray(value)) return value.map(jsonOf)
  const isPlain = typeof value === 'object' && value !== null && !('toJSON' in value)
  return isPlain ? toJson.call(value) : value
}
