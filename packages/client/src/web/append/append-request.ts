/** The request for an append: JSON, or a large payload as it is. */
import type { AppendPart } from '@goethe/core/internal/append'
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
    // The query string of a raw append has no parameters for these.
    attributes?.metadataJson === undefined &&
    first!.unless === undefined &&
    first!.keepRecords === undefined &&
    first!.changes === undefined &&
    first!.idempotency === undefined &&
    first!.keys === undefined
  if (!isRaw) return jsonRequest('/append-all', [entries], ([body]) => body!)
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

/** The request for several appends, each of which gets its own outcome. */
export function seriesRequest(appends: readonly (readonly AppendPart[])[]): WebRequest {
  return jsonRequest('/append-each', appends, (bodies) => `{"appends":[${bodies.join(',')}]}`)
}

function jsonRequest(
  path: string,
  appends: readonly (readonly AppendPart[])[],
  join: (bodies: string[]) => string,
): WebRequest {
  const bodyOf = (withChecks: boolean): string =>
    join(appends.map((entries) => appendJson(entries, withChecks)))
  const hasChecks = appends.some((entries) => entries.some(({ unless }) => unless?.needsAll))
  const bodyWithoutChecks = hasChecks ? () => bodyOf(false) : undefined
  return { method: 'POST', path, body: bodyOf(true), bodyWithoutChecks }
}

/** The body of `POST /v1/append-all`. */
function appendJson(entries: readonly AppendPart[], withChecks: boolean): string {
  const head = JSON.stringify({ ...entries[0]!.idempotency, entries: [] }).slice(0, -2)
  return `${head}${entries.map((entry) => entryJson(entry, withChecks)).join(',')}]}`
}
