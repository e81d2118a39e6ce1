/**
 * The step of a repair that copies cursors and producers from the damaged store (`remains`) to the new log (`target`).
 * It runs after the events have been copied.
 *
 * A `Remnant` is the last known version of a key in the damaged store. A `Gap` is a range of lost events. The new log
 * has placeholders for them, with the same sequences but possibly other ids.
 */
import type { EventReference } from '../../../../contract/api/cursor-api.js'
import { isOverSeveral, topicsOfCursor } from '../../../../contract/arguments/cursor-topics.js'
import { selects } from '../../../../contract/arguments/position.js'
import { Block } from '../../../../contract/format/block.js'
import { encodeCursor, featuresOfCursor } from '../../../../contract/format/cursor-entry.js'
import { type CursorRecord, newCursorRecord } from '../../../../contract/format/cursor-record.js'
import { ProducerResults } from '../../../../contract/format/producers.js'
import { type TopicRecord, decodeTopicRecord } from '../../../../contract/format/topic-record.js'
import { appendId, within } from '../../../store/keyspace.js'
import { type Gap, idsOf } from './block-chain.js'
import type { Rebuild } from './rebuild.js'
import { remainingCursor } from './remaining-cursor.js'
import { type Remnant, decodeRemnant, exists } from './remains.js'

/** Copies the records by which the log recognises a producer's repeated appends, if the new log has their topic. */
export async function copyProducers(rebuild: Rebuild): Promise<void> {
  const { producers } = rebuild.keyspaces
  for await (const remnant of rebuild.remains.scan(producers.range())) {
    const { topic, name } = producers.names(remnant.key)
    const record = exists(remnant) ? await newTopicRecord(rebuild, topic) : undefined
    if (record === undefined) continue
    const last = await decodeRemnant(remnant, (bytes) => new ProducerResults(bytes).last)
    reportIfLostOrStale(
      rebuild,
      remnant,
      last !== undefined,
      topic,
      `The record of the producer '${name}'`,
    )
    if (last === undefined) continue
    // Skip a producer of a deleted topic with the same name. If the topic's record was lost, `createdId` is only an
    // estimate, so keep the producer.
    if (last.firstId < record.createdId && (await hasIntactTopicRecord(rebuild, topic))) continue
    await rebuild.target.put(remnant.key, await remnant.read())
  }
}

/** Copies the readable cursors, adjusts them to the events of the new log, and reports what they have lost. */
export async function copyCursors(rebuild: Rebuild, gaps: readonly Gap[]): Promise<void> {
  const { remains, keyspaces, target, features } = rebuild
  for await (const remnant of remains.scan(keyspaces.cursors.range())) {
    if (!exists(remnant)) continue
    const { topic, name } = keyspaces.cursors.names(remnant.key)
    const recovered = await remainingCursor(rebuild, remnant)
    reportIfLostOrStale(rebuild, remnant, recovered !== undefined, topic, `The cursor of '${name}'`)
    if (recovered === undefined) continue
    const stored = recovered.record
    // Deltas are the changes to a cursor that are stored separately from its record.
    if (recovered.deltas === 'lost') {
      const message =
        `The cursor of '${name}' has lost its acknowledgements, delays and replayed dead letters. ` +
        'It gets all events after its position again'
      rebuild.report.unknown.push({ topic, message })
    }
    if (isOverSeveral(topic)) reportCursorInGaps(rebuild, gaps, { topic, name }, stored)
    const cursor = isOverSeveral(topic)
      ? stored
      : await reconcileCursor(rebuild, gaps, { topic, name }, stored)
    if (cursor === undefined) continue
    const needed = featuresOfCursor(topic, cursor)
    for (const feature of needed) features.add(feature)
    const isUnchanged = cursor === stored && recovered.deltas === 'none'
    await target.put(
      remnant.key,
      isUnchanged
        ? await remnant.read()
        : encodeCursor(topic, cursor, needed.includes('attributes')),
    )
  }
}

/**
 * Reports each gap that a cursor over several topics may have partly handled. Such a cursor stores no sequences, so the
 * repair cannot tell which lost events it has passed. It is not moved, because that would repeat or skip intact events.
 */
function reportCursorInGaps(
  { report }: Rebuild,
  gaps: readonly Gap[],
  { topic, name }: { topic: string; name: string },
  cursor: CursorRecord,
): void {
  // This record belongs to a projection, which detects lost events through `log.history`.
  if (cursor.report !== undefined) return
  const reachedId = cursor.ahead?.spans.at(-1)?.to ?? cursor.id
  const topics = topicsOfCursor(topic)
  for (const gap of gaps) {
    const { firstId, lastId } = idsOf(gap)
    if (reachedId < firstId || cursor.id >= lastId || !selects(topics, gap.topic)) continue
    const message =
      `The cursor of '${name}' stands among the lost events ${gap.before.sequence + 1} to ` +
      `${gap.after.sequence - 1}. It may get placeholders of events that it has handled, or miss those of others`
    report.changes.push({ topic: gap.topic, message })
  }
}

/** Makes a cursor agree with the events of its topic. Resolves with undefined if its topic was deleted. */
async function reconcileCursor(
  rebuild: Rebuild,
  gaps: readonly Gap[],
  { topic, name }: { topic: string; name: string },
  cursor: CursorRecord,
): Promise<CursorRecord | undefined> {
  if (cursor.sequence === 0 && cursor.acknowledged.length === 0) return cursor
  const record = await newTopicRecord(rebuild, topic)
  if (record === undefined) return undefined
  const topicGaps = gaps.filter((gap) => gap.topic === topic)
  const reconciled = await withPlaceholderIds(rebuild, topicGaps, cursor)
  const { to, toId } = reconciled.acknowledged.at(-1) ?? {
    to: reconciled.sequence,
    toId: reconciled.id,
  }
  const reached = await lastEventAt(rebuild, topic, record, toId || idMax)
  if (to <= reached.sequence) return reconciled
  // The cursor has passed sequences that the new log assigns to other events. Move it back, so that it gets those.
  const { id, sequence } = await lastEventAt(rebuild, topic, record, reconciled.id)
  const message = `The cursor of '${name}' goes back to sequence ${sequence}`
  rebuild.report.changes.push({ topic, message })
  const { session, hold, boundedHold, releasedHold, updatedAt, replays, paused } = cursor
  return {
    ...newCursorRecord,
    id,
    sequence,
    session,
    hold,
    boundedHold,
    releasedHold,
    updatedAt,
    replays,
    paused,
  }
}

const idMax = 2n ** 64n - 1n

/** Replaces the ids of lost events in a cursor with the ids of their placeholders. */
async function withPlaceholderIds(
  rebuild: Rebuild,
  gaps: readonly Gap[],
  cursor: CursorRecord,
): Promise<CursorRecord> {
  if (gaps.length === 0) return cursor
  const idOf = async (id: bigint, sequence: number): Promise<bigint> => {
    const gap = gaps.find(
      ({ before, after }) => sequence > before.sequence && sequence < after.sequence,
    )
    if (gap === undefined || id === 0n) return id
    const prefix = rebuild.keyspaces.events.topicPrefix(gap.topic)
    const range = { gt: appendId(prefix, gap.before.id), lt: within(prefix).lt }
    for await (const [, value] of rebuild.target.store.scan(range)) {
      const block = new Block(gap.topic, value)
      if (block.lastSequence >= sequence) return block.idAt(sequence - block.firstSequence)
    }
    return id
  }
  const acknowledged = []
  for (const range of cursor.acknowledged) {
    acknowledged.push({ ...range, toId: await idOf(range.toId, range.to) })
  }
  return { ...cursor, id: await idOf(cursor.id, cursor.sequence), acknowledged }
}

/** The last event of the new log with this id or a lower one, or else the last trimmed one. */
async function lastEventAt(
  { target: { store }, keyspaces }: Rebuild,
  topic: string,
  { trimmed }: TopicRecord,
  id: bigint,
): Promise<EventReference> {
  const prefix = keyspaces.events.topicPrefix(topic)
  for await (const [, value] of await store.scanBack(within(prefix), appendId(prefix, id), {
    needed: 2,
  })) {
    const block = new Block(topic, value)
    const index = block.indexOf(id + 1n) - 1
    if (index >= 0) return { id: block.idAt(index), sequence: block.firstSequence + index }
  }
  return trimmed
}

async function newTopicRecord(
  { target, keyspaces }: Rebuild,
  topic: string,
): Promise<TopicRecord | undefined> {
  const value = await target.store.get(keyspaces.topics.key(topic))
  return value && decodeTopicRecord(value)
}

async function hasIntactTopicRecord(
  { remains, keyspaces }: Rebuild,
  topic: string,
): Promise<boolean> {
  return (await (await remains.get(keyspaces.topics.key(topic))).read()) !== undefined
}

/** Adds a record to the repair's report if it is unreadable, or if a later version of it may be lost. */
function reportIfLostOrStale(
  { report }: Rebuild,
  { state, isDoubtful }: Remnant,
  isIntact: boolean,
  topic: string,
  what: string,
): void {
  if (isIntact && state === 'stored' && !isDoubtful) return
  report.unknown.push({
    topic,
    message: `${what} ${isIntact ? 'may be an earlier version' : 'is lost'}`,
  })
}
