/** The request for an append: JSON, or a large payload as it is. */
import type { AppendPart } from '@goethe/core/internal'
import { idText } from '../query.js'
import { type WebRequest, pathPart } from '../requests.js'
import { entryJson, expectText } from './entry-json.js'

/** In JSON, larger payloads would cost the server much time. */
export const jsonBytesMax = 64 * 1024

export function appendRequest(entries: readonly AppendPart[]): WebRequest {
  const [first] = entries
  const attributes = first!.attributes?.[0]
  const isRaw =
    entries.length === 1 &&
    first!.payloads.length === 1 &&
    first!.payloads[0]!.length > jsonBytesMax &&
    // The query has no place for these.
    attributes?.metadataJson === undefined &&
    first!.unless === undefined &&
    first!.keepRecords === undefined &&
    first!.changes === undefined &&
    first!.idempotency === undefined &&
    first!.keys === undefined
  if (!isRaw) return { method: 'POST', path: '/append-all', body: appendJson(entries) }
  const { topic, payloads, expect, producer, time } = first!
  return {
    method: 'POST',
    path: `/topics/${pathPart(topic)}/events`,
    query: {
      raw: true,
      type: attributes?.type,
      tag: attributes?.tags,
      expect: expect === undefined ? undefined : expectText(expect),
      producerId: producer?.id,
      producerSequence: producer?.sequence,
      time: time === undefined ? undefined : idText(time),
    },
    body: payloads[0] as Uint8Array<ArrayBuffer>,
  }
}

/** The body of `POST /v1/append-all`. */
export function appendJson(entries: readonly AppendPart[]): string {
  const head = JSON.stringify({ ...entries[0]!.idempotency, entries: [] }).slice(0, -2)
  return `${head}${entries.map(entryJson).join(',')}]}`
}
