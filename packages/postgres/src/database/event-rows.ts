/** Events as `store` in events.sql takes them, and as `line_of` returns them. */
import { type EventAttributes, LogEvent } from '@goethe/core/internal/api'
import { originsOf, storedAttributes } from '@goethe/core/internal/format'
import { textOfId } from './ids.js'

/** Collects the payloads of a call, which travel beside its JSON as one value. */
export class Payloads {
  /** The number of bytes so far, and so the offset of the next payload. */
  length = 0
  readonly #all: Uint8Array[] = []

  add(payload: Uint8Array): void {
    this.#all.push(payload)
    this.length += payload.length
  }

  joined(): Uint8Array {
    return Buffer.concat(this.#all, this.length)
  }
}

/** `offset` is the number of payload bytes before this event in its part. */
export function rowOf(
  attributes: EventAttributes | undefined,
  offset: number,
  length: number,
): unknown[] {
  if (attributes === undefined) return [null, '', null, offset, length]
  const { type, storedTags, metadataJson } = attributes
  const row = [type, storedTags.join('\t'), metadataJson, offset, length]
  const origins = metadataJson === undefined ? [] : originsOf({ attributes })
  if (origins.length === 0) return row
  const ids = origins.map(({ id }) => textOfId(BigInt(id)))
  return [...row, origins.map(({ topic }) => topic).join('\t'), ids.join('\t')]
}

/** Decodes lines of `line_of`, and their payloads, which follow each other in base64. */
export function eventsOf(lines: string | null, payloads: string | null): LogEvent[] {
  if (lines === null) return []
  const bytes = Buffer.from(payloads!, 'base64')
  let offset = bytes.byteOffset
  return lines.split('\n').map((line) => {
    const fields = line.split('\t')
    const [id, sequence, topic, length, type, metadata] = fields
    const payload = new Uint8Array(bytes.buffer, offset, Number(length))
    offset += payload.length
    const tags = fields.slice(6)
    const attributes =
      type === '' && metadata === '' && tags.length === 0
        ? undefined
        : storedAttributes(type || undefined, tags, metadata || undefined)
    return new LogEvent(BigInt(id!), Number(sequence), topic!, payload, attributes)
  })
}
