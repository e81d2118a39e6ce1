/**
 * For a repair: what other entries of the damaged store (`remains`) tell about a topic whose record or blocks may be
 * lost. A `Remnant` is the last known version of a key there. It `isDoubtful` if a damaged file may have had a later
 * version, and `isForgotten` if the log had lost it without notice.
 */
import type { EventReference } from '../../../../contract/api/cursor-api.js'
import { Block } from '../../../../contract/format/block.js'
import { decodeTimeIndexEntry } from '../../../format/time-index-entry.js'
import { ProducerResults } from '../../../../contract/format/producers.js'
import type { TopicRecord } from '../../../../contract/format/topic-record.js'
import { trailingId, within } from '../../../store/keyspace.js'
import type { Rebuild } from './rebuild.js'
import { remainingCursor } from './remaining-cursor.js'
import { type Remnant, decodeRemnant, exists, lastIn } from './remains.js'

/** A deletion removes the record together with the last entry of the time index, and an append writes that entry. */
export async function topicExists(
  { remains, keyspaces }: Rebuild,
  topic: string,
  record: Remnant,
): Promise<boolean> {
  const isCertain = (remnant: Remnant | undefined): boolean =>
    remnant !== undefined && exists(remnant) && !remnant.isDoubtful
  if (isCertain(record)) return true
  const entry = await lastIn(remains, within(keyspaces.index.topicPrefix(topic)))
  if (isCertain(entry)) return true
  if (record.state === 'deleted') return false
  for await (const block of remains.scan(within(keyspaces.events.topicPrefix(topic)))) {
    if (isCertain(block)) return true
  }
  // Without any trace of a deletion, a lost write may have created the topic.
  return entry?.state !== 'deleted' && (record.isDoubtful || entry === undefined)
}

/** Yields events that the time index, the producers and the cursors name. The id is 0 if they lack it. */
export async function* namedEvents(
  rebuild: Rebuild,
  topic: string,
  createdId: bigint,
): AsyncGenerator<EventReference, void, undefined> {
  const { remains, keyspaces } = rebuild
  const { index, producers, cursors } = keyspaces
  for await (const remnant of remains.scan(within(index.topicPrefix(topic)))) {
    const entry = await decodeRemnant(remnant, decodeTimeIndexEntry)
    if (entry !== undefined) yield { id: entry.lastId, sequence: entry.lastSequence }
  }
  for await (const remnant of remains.scan(within(producers.topicPrefix(topic)))) {
    const last = await decodeRemnant(remnant, (bytes) => new ProducerResults(bytes).last)
    if (last === undefined) continue
    const { firstId, firstSequence, count } = last
    yield { id: firstId + BigInt(count - 1), sequence: firstSequence + count - 1 }
  }
  for await (const remnant of remains.scan(within(cursors.topicPrefix(topic)))) {
    const cursor = (await remainingCursor(rebuild, remnant))?.record
    if (cursor === undefined || (cursor.sequence > 0 && cursor.id < createdId)) continue
    yield cursor
    for (const { to, toId } of cursor.acknowledged.slice(-1)) yield { id: toId, sequence: to }
    if (!remnant.isForgotten) yield { id: 0n, sequence: cursor.deliveredTo }
  }
}

/**
 * Compares the payload bytes of the blocks with what the time index and the record have counted. The result is
 * positive if a block has content that was redacted, negative if blocks are missing, and undefined if the
 * count is lost.
 */
export async function surplusBytes(
  { remains, keyspaces }: Rebuild,
  topic: string,
  { trimmed, createdId }: TopicRecord,
): Promise<number | undefined> {
  const last = await lastIn(remains, within(keyspaces.index.topicPrefix(topic)))
  const entry = last && (await decodeRemnant(last, decodeTimeIndexEntry))
  if (entry === undefined) return undefined
  let bytes = trimmed.bytes
  let nextId = entry.lastId + 1n
  const range = { ...within(keyspaces.events.topicPrefix(topic)), reverse: true }
  for await (const remnant of remains.scan(range)) {
    if (!exists(remnant)) continue
    const id = trailingId(remnant.key)
    if (id > entry.lastId) return undefined
    if (id >= nextId || id <= trimmed.id || id < createdId) continue
    const block = await intactBlock(topic, remnant)
    bytes += block?.payloadBytes ?? 0
    nextId = block?.firstId ?? nextId
  }
  return bytes - entry.bytes
}

/** An outdated block does not count, because a redaction may have replaced it. */
export async function intactBlock(topic: string, remnant: Remnant): Promise<Block | undefined> {
  if (remnant.state !== 'stored') return undefined
  return decodeRemnant(remnant, (bytes) => {
    const block = Block.decode(topic, bytes)
    return block.events().at(-1)!.id === trailingId(remnant.key) ? block : undefined
  })
}
