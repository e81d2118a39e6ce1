/** Short forms of payloads for the rows of a table. */
import { beginningOf } from '../parts/cut-text.js'
import type { StoredEvent } from '../server/answers.js'

type Previewed = Pick<StoredEvent, 'type' | 'payload' | 'payloadBase64'>

const previewLength = 300
/** A payload of this length fits into its cell. */
const fittingLength = 80
const comparedLength = 4000
/** This many characters stay of a text that all payloads share. They often show the name of its field. */
const keptLength = 10

/** The beginning of a payload. */
export function previewOf({ payload, payloadBase64 = '' }: Previewed): string {
  return payload === undefined
    ? hexOf(payloadBase64.slice(0, 44))
    : beginningOf(payload, previewLength)
}

/** Shortens the stretches that all payloads of a type have in common, so that the rows show what differs. */
export function previewsOf(events: readonly Previewed[]): string[] {
  const parts = events.map(({ payload }) => (payload ? partsOf(payload) : []))
  const common = new Map<string | undefined, Set<string>>()
  events.forEach(({ type, payload }, at) => {
    const before = common.get(type)
    if (payload) common.set(type, new Set(parts[at]!.filter((part) => before?.has(part) ?? true)))
  })
  return events.map((event, at) => {
    const isCommon = (part: string): boolean => common.get(event.type)!.has(part)
    if ((event.payload ?? '').length <= fittingLength || parts[at]!.every(isCommon))
      return previewOf(event)
    return beginningOf(shortened(parts[at]!, isCommon), previewLength)
  })
}

export function hexOf(base64: string): string {
  return Uint8Array.fromBase64(base64)
    .toHex()
    .replaceAll(/..(?!$)/g, '$& ')
}

/** Splits a payload into fields, words and the parts of paths. A field's name stays with its value. */
function partsOf(payload: string): string[] {
  return beginningOf(payload, comparedLength).split(/(?<=[,/]|[^:] )/)
}

function shortened(parts: readonly string[], isCommon: (part: string) => boolean): string {
  let text = ''
  let stretch = ''
  for (const part of parts) {
    if (isCommon(part)) stretch += part
    else {
      text +=
        (stretch.length > 2 * keptLength ? `${beginningOf(stretch, keptLength)}…` : stretch) + part
      stretch = ''
    }
  }
  return text + stretch
}
