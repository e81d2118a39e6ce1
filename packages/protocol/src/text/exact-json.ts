/**
 * Parses the JSON of a request without losing anything. JavaScript silently reads
 * 1769860800000000001 as another number, and replaces bytes that are not text. The log would then
 * store something else than the client has sent, or look up another id. So numbers that would change
 * are refused. Payloads are cut out of the original text instead.
 */
import { GoetheError } from '@goethe/core'
import { checkJson, countJsonValues } from './json-check.js'
import { lostNumberOfJson } from './json-text.js'
import { decoderOf } from './text-encoding.js'

const encoder = new TextEncoder()

/** More than any valid request has outside its payloads. */
const depthMax = 1000

/**
 * Parses a body. `place` names the part of the request in errors. Throws GOETHE_INVALID_ARGUMENT.
 */
export function parseExactJson(body: Uint8Array, place: string, charset?: string): unknown {
  return parseExactText(textOfBody(body, place, charset), place)
}

/** Like `parseExactJson`, for a text. */
export function parseExactText(text: string, place: string): unknown {
  const value: unknown = asJson(JSON.parse, text, place)
  const lost = lostNumberOfJson(text)
  if (lost === undefined) return value
  throw invalid(
    `${place} contains the number ${lost.slice(0, 60)}, which would lose digits; write it as text ` +
      'in quotes, like all ids',
  )
}

/** Checks a text that the caller stores as it is. Returns true if it is an array. */
export function checkJsonText(text: string, place: string): boolean {
  asJson(checkJson, text, place)
  return text.trimStart().startsWith('[')
}

/** Returns the number of values in a text that the caller is about to parse, and limits their depth. */
export function countValues(text: string, place: string): number {
  return asJson(() => countJsonValues(text, depthMax), text, place)
}

function asJson<Result>(read: (text: string) => Result, text: string, place: string): Result {
  try {
    return read(text)
  } catch (cause) {
    throw invalid(`${place} is not valid JSON: ${(cause as Error).message}`, cause)
  }
}

/** Decodes a body and removes its byte order mark. */
export function textOfBody(body: Uint8Array, place: string, charset?: string): string {
  const text = decoded(body, place, charset)
  if (text[0] !== '\0' && text[1] !== '\0') return text
  throw invalid(
    `${place} is not valid JSON: it has zero bytes, as UTF-16 does; send UTF-8, or add charset=utf-16le or charset=utf-16be to its content type`,
  )
}

function decoded(body: Uint8Array, place: string, charset: string | undefined): string {
  try {
    return decoderOf(body, charset).decode(body)
  } catch (cause) {
    const encoding = charset ?? 'utf-8'
    throw cause instanceof RangeError
      ? invalid(`${place} is in an unknown charset (${encoding.slice(0, 60)}); send UTF-8`, cause)
      : invalid(
          `${place} is not valid JSON: it contains bytes that are not ${encoding.toUpperCase()}; send UTF-8, or name the charset in its content type`,
          cause,
        )
  }
}

/** Returns a JSON body unchanged, unless it has a byte order mark or another encoding than UTF-8. */
export function utf8OfBody(body: Uint8Array, charset: string | undefined): Uint8Array {
  // JSON begins with ASCII, so any other first byte may belong to a mark.
  const isPlain = body.subarray(0, 2).every((byte) => byte > 0 && byte < 0xef)
  const isUtf8 = charset === undefined || /^utf-?8$/.test(charset)
  return isUtf8 && isPlain ? body : encoder.encode(textOfBody(body, 'The body', charset))
}

function invalid(message: string, cause?: unknown): GoetheError {
  return new GoetheError('GOETHE_INVALID_ARGUMENT', message, { cause })
}
