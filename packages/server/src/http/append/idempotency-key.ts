import type { IncomingHttpHeaders } from 'node:http'
import { type AppendOptions, GoetheError, type NewEvent } from '@goethe/core'

interface Entry extends Pick<AppendOptions, 'producer'> {
  readonly payloads: readonly (Uint8Array | NewEvent)[]
}

/** True if a producer or the keys of the events already make the append safe to repeat. */
export function needsNoKey(entries: readonly Entry[]): boolean {
  return entries.some(
    ({ producer, payloads }) =>
      (producer ?? (payloads[0] as NewEvent | undefined)?.key) !== undefined,
  )
}

/** The key in the header Idempotency-Key, with or without quotes, or that of the body. Throws GOETHE_INVALID_ARGUMENT. */
export function idempotencyKeyOf(
  headers: IncomingHttpHeaders,
  entries: readonly Entry[],
  ofBody?: string,
): string | undefined {
  const text = headers['idempotency-key'] as string | undefined
  // Some HTTP libraries add the header by themselves, and their requests with a producer or keys must work.
  if (text === undefined || needsNoKey(entries)) return ofBody
  // Clients encode other characters in different ways.
  if (/[^ -~]/.test(text)) throw invalid('The header Idempotency-Key must be printable ASCII')
  const key = /^"(.*)"$/.exec(text)?.[1]!.replaceAll(/\\(["\\])/g, '$1') ?? text
  if (ofBody === undefined || ofBody === key) return key
  throw invalid("The header Idempotency-Key differs from 'idempotencyKey': send only one of them")
}

function invalid(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_ARGUMENT', message)
}
