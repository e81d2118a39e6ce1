/** Recognizes a payload that its sender has probably meant as a whole event, with a type and tags. */
import { warningText } from '@goethe/core/internal'

const fields = ['type', 'tags', 'metadata', 'data', 'payload', 'payloadJson', 'payloadBase64']
const beginning = new RegExp(String.raw`^\s*\{\s*"(${fields.join('|')})"`)

/** People make this mistake in their first tries. A larger payload is not worth parsing. */
const payloadBytesMax = 64 * 1024

const decoder = new TextDecoder()

/** The warning for a payload that the log stores without a type and tags; undefined if it looks like any other. */
export function envelopeWarning(payload: Uint8Array, remedy: string): string | undefined {
  const names = fieldNamesOf(payload).filter((name) => name !== 'time')
  const isEnvelope =
    names.every((name) => fields.includes(name)) &&
    (names.length > 1 || names.includes('payloadJson') || names.includes('payloadBase64'))
  if (!isEnvelope) return undefined
  return warningText(
    'GOETHE_EVENT_AS_PAYLOAD',
    `This JSON looks like an event with the fields ${names.join(', ')}. But the log has stored all of it as the ` +
      `payload of an event without a type and tags, which no query finds. ${remedy}`,
  )
}

function fieldNamesOf(payload: Uint8Array): string[] {
  if (payload.length > payloadBytesMax || !beginning.test(decoder.decode(payload.subarray(0, 40))))
    return []
  try {
    return Object.keys(JSON.parse(decoder.decode(payload)) as object)
  } catch {
    // Any bytes are a valid payload.
    return []
  }
}
