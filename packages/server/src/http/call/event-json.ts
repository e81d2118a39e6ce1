/**
 * Events and receipts as JSON. Ids are text, because a JSON number would lose their last digits.
 */
import type { LogEvent, Receipt } from '@goethe/core'
import type { EventAttributes } from '@goethe/core/internal/api'
import { carriedMs } from '@goethe/core/internal/format'
import { base64Of, isJson, onOneLine, textOf } from '@goethe/protocol/text'

/**
 * The preferred format of payloads. A payload that is not JSON is sent as text, and one that is not
 * UTF-8 in base64.
 */
export type PayloadFormat = 'text' | 'json' | 'base64'

/**
 * Formats an event as JSON on one line. After its place in the log come its type, tags and metadata,
 * if it has them. Its payload is in `payload` as text, in `payloadJson` as JSON, or in
 * `payloadBase64`.
 */
export function eventJson(event: LogEvent, format: PayloadFormat): string {
  const { topic, id, sequence } = event
  const ms = carriedMs(event.attributes) ?? Number(id / 1_000_000n)
  const head = `"topic":${JSON.stringify(topic)},"id":"${id}","sequence":${sequence},"time":"${timeText(ms)}"`
  return `{${head},${contentFields(event, format)}}`
}

/** The members of an object for the type, tags, metadata and payload of an event. */
export function contentFields(
  { attributes, payload }: Pick<LogEvent, 'attributes' | 'payload'>,
  format: PayloadFormat,
): string {
  return attributeFields(attributes) + payloadField(payload, format)
}

/** Successive events often have the same second, and `toISOString` is the slowest part of an event. */
let last = { second: NaN, text: '' }

function timeText(ms: number): string {
  const second = Math.floor(ms / 1000) * 1000
  if (second !== last.second) last = { second, text: new Date(second).toISOString().slice(0, -4) }
  return `${last.text}${String(ms - second).padStart(3, '0')}Z`
}

function attributeFields(attributes: EventAttributes | undefined): string {
  if (attributes === undefined) return ''
  const { type, tags, metadataJson } = attributes
  const typeField = type === undefined ? '' : `"type":${JSON.stringify(type)},`
  const tagsField = tags.length === 0 ? '' : `"tags":${JSON.stringify(tags)},`
  const metadataField = metadataJson === undefined ? '' : `"metadata":${onOneLine(metadataJson)},`
  return typeField + tagsField + metadataField
}

function payloadField(payload: Uint8Array, format: PayloadFormat): string {
  const text = format === 'base64' ? undefined : textOf(payload)
  if (text === undefined) return `"payloadBase64":"${base64Of(payload)}"`
  if (format === 'json' && isJson(text)) return `"payloadJson":${onOneLine(text)}`
  return `"payload":${JSON.stringify(text)}`
}

export function receiptJson(receipt: Receipt): Record<string, unknown> {
  return { ...receipt, firstId: String(receipt.firstId), lastId: String(receipt.lastId) }
}

/** Like `JSON.stringify`, for values that contain ids. */
export function toJson(value: unknown): string {
  return JSON.stringify(value, (_key, inner: unknown) => {
    return typeof inner === 'bigint' ? String(inner) : inner
  })
}
