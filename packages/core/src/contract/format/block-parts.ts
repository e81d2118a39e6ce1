/** Makes new blocks of the events of others. */
import { EventAttributes } from '../api/event-attributes.js'
import { LogEvent } from '../api/log-event.js'
import { mapped } from '../support/mapped.js'
import { Block, blockHeaderBytes, encodeBlock, payloadBytesInBlock } from './block.js'
import type { BlockRange } from './block-range.js'
import { encodeAttributes } from './encode-attributes.js'
import { encodeIds } from './merged-ids.js'

/**
 * Copies events into blocks of their own. Events with consecutive ids share a block. With `attributes`
 * false, leaves out types, tags and metadata.
 */
export function partsOf(range: BlockRange, attributes = true): Block[] {
  const events = range.events()
  const parts: Block[] = []
  for (let from = 0, to = 1; from < events.length; from = to++) {
    while (to < events.length && events[to]!.id === events[to - 1]!.id + 1n) to++
    const some = events.slice(from, to)
    const bytes = encodeEvents(some, { attributes })
    parts.push(new Block(some[0]!.topic, bytes, attributes ? some : undefined))
  }
  return parts
}

/** The block for programs that would take the hidden tags of idempotency keys and times for those of the events. */
export function withoutHiddenTags(block: Block): Block {
  const { attributes } = block
  if (attributes === undefined || !(attributes.hasKeys || attributes.hasTimes)) return block
  const events = mapped(block.events(), (event) => {
    const { id, sequence, topic, payload, type, tags } = event
    const json = event.attributes?.metadataJson
    const own =
      (type ?? tags[0] ?? json) === undefined ? undefined : new EventAttributes(type, tags, json)
    return new LogEvent(id, sequence, topic, payload, own)
  })
  return new Block(block.topic, encodeEvents(events, { isMerged: block.isMerged }), events)
}

/** Encodes consecutive events of a topic as one block. Only that of `isMerged` may have gaps in its ids. */
export function encodeEvents(
  events: readonly LogEvent[],
  { isMerged = false, attributes = true },
): Uint8Array {
  const { id, sequence } = events[0]!
  const payloads = mapped(events, ({ payload }) => payload)
  const size = payloads.reduce(
    (sum, { length }) => sum + payloadBytesInBlock(length),
    blockHeaderBytes,
  )
  const ids = isMerged ? encodeIds(events.map((event) => event.id)) : undefined
  const encoded =
    attributes && events.some((event) => event.attributes !== undefined)
      ? encodeAttributes(mapped(events, (event) => event.attributes)).bytes
      : undefined
  return encodeBlock(id, sequence, payloads, size, encoded, ids)
}
