import { ArgumentError } from '../errors.js'
import { nameBytesMax } from '../limits.js'
import { escapeTopic } from './topic-escape.js'
import { bytesOfText } from '../text/utf8.js'

// Forbidden characters: control characters of ASCII and Latin-1, the separator ':', and lone
// surrogates, which UTF-8 cannot encode.
const forbidden = /[:\p{Cc}\p{Surrogate}]/u

/** The kind of a name, used only in messages. */
type NameKind = 'topic' | 'consumer' | 'producer id'

/**
 * Encodes the name of a topic, consumer or producer in UTF-8: 1 to 255 bytes without ':' and
 * control characters. Throws ArgumentError that names the mistake in any other value.
 */
export function nameBytes(kind: NameKind, name: unknown): Uint8Array {
  if (typeof name !== 'string') {
    throw new ArgumentError(`A ${kind} must be a string; got ${describeValue(name)}`)
  }
  if (name === '') throw new ArgumentError(`A ${kind} must have at least one character; got ''`)
  if (name.length <= nameBytesMax * 4 && forbidden.test(name)) {
    throw new ArgumentError(
      `A ${kind} cannot contain ':', control characters or lone surrogates; got ${JSON.stringify(name)}` +
        (kind === 'topic' ? remedyFor(name) : ''),
    )
  }
  if (kind === 'topic' && name === '*') {
    throw new ArgumentError("A topic cannot have the name '*', which means all topics")
  }
  const bytes = bytesOfText(name)
  if (bytes.length > nameBytesMax) {
    throw new ArgumentError(
      `A ${kind} can have at most ${nameBytesMax} bytes of UTF-8; got ${bytes.length} ` +
        `(${JSON.stringify(name.slice(0, 40))}…)`,
    )
  }
  return bytes
}

/** Suggests the escaped topic name for an invalid one; empty if there is none. */
function remedyFor(text: string): string {
  const topic = escapeTopic(text)
  return forbidden.test(topic) ? '' : `; write it as ${JSON.stringify(topic)}`
}

/** Describes a value briefly, for messages about wrong arguments. */
export function describeValue(value: unknown): string {
  if (value === null || value === undefined) return String(value)
  if (typeof value === 'object') return `an instance of ${value.constructor?.name ?? 'Object'}`
  if (typeof value === 'function') return 'a function'
  if (typeof value === 'string') return JSON.stringify(value.slice(0, 60))
  return `${String(value)} (${typeof value})`
}
