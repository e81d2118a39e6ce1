import type { RedactOptions } from '../api/upkeep-api.js'
import { warnOnce } from '../warnings/warn.js'

/** Gives the warnings of a server to the caller of `redact`. */
export function warnOfRedaction(
  log: object,
  { keepTags, onWarning }: RedactOptions,
  warnings: readonly string[],
): void {
  const report = warnOnce(onWarning, onWarning ?? log)
  // A server of the last release cannot tell an empty list from none, and then asks for one.
  for (const text of warnings)
    if (keepTags === undefined || !text.includes("'keepTags'")) report(text)
}
