import type { RedactOptions } from '../api/upkeep-api.js'
import { ArgumentError, GoetheError } from '../errors.js'

/**
 * The messages of a server of release 0.14. Over gRPC, it misses the reason or the query. Over HTTP, it misses the
 * query or finds an unknown field.
 */
const refusal =
  /'reason' must be|The field 'match'|'match'.* required|required.*'match'|'(?:since|until)'/

/**
 * A server of release 0.14 refuses the redaction of a period, with a message about a field. The client has checked the
 * options, so this names the real cause.
 */
export async function withPeriodRefusal<Result>(
  { since, until }: RedactOptions,
  call: Promise<Result>,
): Promise<Result> {
  try {
    return await call
  } catch (error) {
    const isRefused = error instanceof ArgumentError && refusal.test(error.message)
    if (!isRefused || (since ?? until) === undefined) throw error
    throw new GoetheError(
      'GOETHE_FORMAT',
      "The server cannot redact a period, and has changed nothing. Upgrade all its members to release 0.15 before you pass 'since' or 'until'",
      { cause: error },
    )
  }
}
