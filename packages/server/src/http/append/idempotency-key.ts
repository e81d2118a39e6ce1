import type { IncomingHttpHeaders } from 'node:http'
import { type AppendOptions, GoetheError } from '@goethe/core'

/** The key in the header Idempotency-Key, with or without quotes, or that of the body. Throws GOETHE_INVALID_ARGUMENT. */
export function idempotencyKeyOf(
  headers: IncomingHttpHeaders,
  entries: readonly Pick<AppendOptions, 'producer'>[],
  ofBody?: string,
): string | undefined {
  const text = headers['idempotency-key'] as string | undefined
  // Some HTTP libraries add the header by themselves, and their requests with a producer must keep working.
  if (text === undefined || entries[0]?.producer !== undefined) return ofBody
  // Clients encode other characters in different ways.
  if (/[^ -~]/.test(text)) throw invalid('The header Idempotency-Key must be printable ASCII')
  const key = /^"(.*)"$/.exec(text)?.[1]!.replaceAll(/\\(["\\])/g, '$1') ?? text
  if (ofBody === undefined || ofBody === key) return key
  throw invalid("The header Idempotency-Key differs from 'idempotencyKey': send only one of them")
}

function invalid(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_ARGUMENT', message)
}
