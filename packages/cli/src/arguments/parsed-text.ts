import type { ParsedText } from '@goethe/core/internal/text'
import { InvalidArgumentError } from 'commander'

/** Returns the value of a parsed argument, or throws a usage error that says what was expected. */
export function valueOfText<Value>(parsed: ParsedText<Value>): Value {
  if ('value' in parsed) return parsed.value
  throw new InvalidArgumentError(`It must be ${parsed.expected}.`)
}
