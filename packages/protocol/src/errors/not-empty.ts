import { GoetheError } from '@goethe/core'

/** Returns the value, or throws GOETHE_INVALID_ARGUMENT if the message lacks it. */
export function notEmpty<Value>(value: Value | undefined, what: string): Value {
  if (value !== undefined) return value
  throw new GoetheError('GOETHE_INVALID_ARGUMENT', `${what} is missing`)
}
