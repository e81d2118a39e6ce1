import { ArgumentError } from '../errors.js'
import { listPageDefault } from '../limits.js'
import { describeValue } from './names.js'
import { kindOf } from '../support/kinds.js'

/** Throws ArgumentError for an unknown option, and lists the known ones. */
export function checkOptions(
  options: unknown,
  known: readonly string[],
  hints?: Readonly<Record<string, string>>,
): void {
  if (options === undefined) return
  if (typeof options !== 'object' || options === null) {
    throw new ArgumentError(`Options must be an object; got ${describeValue(options)}`)
  }
  const names = Object.keys(options)
  // A Date, a Map or a promise has no keys, and would pass for empty options.
  if (names.length === 0 && kindOf(options) !== 'Object') {
    throw new ArgumentError(
      `Options must be a plain object; got ${describeValue(options)}. The options are ${known.join(', ')}`,
    )
  }
  for (const name of names) {
    if (known.includes(name)) continue
    const hint = hints && Object.hasOwn(hints, name) ? `. ${hints[name]}` : ''
    throw new ArgumentError(`Unknown option '${name}'; the options are ${known.join(', ')}${hint}`)
  }
}

/** Returns a whole number within bounds, or the default. Throws ArgumentError for anything else. */
export function checkNumber(
  name: string,
  value: number | undefined,
  bounds: { default: number; min: number; max?: number },
): number {
  if (value === undefined) return bounds.default
  const { min, max = Number.MAX_SAFE_INTEGER } = bounds
  if (Number.isSafeInteger(value) && value >= min && value <= max) return value
  const upTo = bounds.max === undefined ? ` of at least ${min}` : ` from ${min} to ${max}`
  throw new ArgumentError(`'${name}' must be a whole number${upTo}; got ${describeValue(value)}`)
}

/** Throws ArgumentError unless the value is undefined, true or false. */
export function checkBoolean(name: string, value: unknown): boolean {
  if (value === undefined) return false
  if (typeof value === 'boolean') return value
  throw new ArgumentError(`'${name}' must be true or false; got ${describeValue(value)}`)
}

/** Throws ArgumentError unless the value is undefined or an AbortSignal. */
export function checkSignal(signal: unknown): void {
  if (signal === undefined) return
  if (typeof signal === 'object' && signal !== null && 'addEventListener' in signal) return
  throw new ArgumentError(`'signal' must be an AbortSignal; got ${describeValue(signal)}`)
}

/**
 * Returns the size of a page: 1 to 10,000, by default 1,000. Throws ArgumentError for anything
 * else.
 */
export function checkPageLimit(limit: number | undefined): number {
  return checkNumber('limit', limit, { default: listPageDefault, min: 1, max: 10_000 })
}
