/** Copies the cursors and producers, once the new log has its events. */
import type { EventReference } from '../../contract/api/cursor-api.js'
import { isOverSeveral, topicsOfCursor } from '../../contract/arguments/cursor-topics.js'
import { selects } from '../../contract/arguments/position.js'
import { Block } from '../../contract/format/block.js'
import { encodeCursor, featuresOfCursor } from '../../contract/format/cursor-entry.js'
import { type CursorRecord, newCursorRecord } from '../../contract/format/cursor-record.js'
import { ProducerResults } from '../../contract/format/producers.js'
import { type TopicRecord, decodeTopicRecord } from '../../contract/format/topic-record.js'
import { appendId, within } from '../store/keyspace.js'
import { type Gap, idsOf } from './block-chain.js'
import type { Rebuild } from './rebuild.js'
import { remainingCursor } from './remaining-cursor.js'
import { type Remnant, decodeRemnant, exists } from './remains.js'

export async function copyProducers(rebuild: Rebuild): Promise<void> {
  const { producers } = rebuild.keyspaces
  for await (const remnant of rebuild.remains.scan(producers.range())) {
    const { topic, name } = producers.names(remnant.key)
    const record = exists(remnant) ? await recordOf(rebuild, topic) : undefined
    if (record === undefined) continue
    const last = await decodeRemnant(remnant, (bytes) => new ProducerResults(bytes).last)
    noteLoss(rebuild, remnant, last !== undefined, topic, `The record of the producer '${name}'`)
    if (last === undefined) continue
    // The producer belongs to an earlier topic of this name, unless the beginning of this one is a guess.
    if (last.firstId < record.createdId && (await hasOwnRecord(rebuild, topic))) continue
    await rebuild.target.put(remnant.key, await remnant.read())
  }
}

export async function copyCursors(rebuild: Rebuild, gaps: readonly Gap[]): Promise<void> {
  const { remains, keyspaces, target, features } = rebuild
  for await (const remnant of remains.scan(keyspaces.cursors.range())) {
    if (!exists(remnant)) continue
    const { topic, name } = keyspaces.cursors.names(remnant.key)
    const left = await remainingCursor(rebuild, remnant)
    noteLoss(rebuild, remnant, left !== undefined, topic, `The cursor of '${name}'`)
    if (left === undefined) continue
    const stored = left.record
    if (left.deltas === 'lost') {
      const message =
        `The cursor of '${name}' has lost its acknowledgements, delays and replayed dead letters. ` +
        'It gets all events after its position again'
      rebuild.report.unknown.push({ topic, message })
    }
    if (isOverSeveral(topic)) noteGuesses(rebuild, gaps, { topic, name }, stored)
    const cursor = isOverSeveral(topic)
      ? stored
      : await fitCursor(rebuild, gaps, { topic, name }, stored)
    if (cursor === undefined) continue
    const needed = featuresOfCursor(topic, cursor)
    for (const feature of needed) features.add(feature)
    const isUnchanged = cursor === stored && left.deltas === 'none'
    await target.put(
      remnant.key,
      isUnchanged
        ? await remnant.read()
        : encodeCursor(topic, cursor, needed.includes('attributes')),
    )
  }
}

/**
 * A cursor over several topics has only ids, so nothing tells which lost events it has passed. It stays, because
 * any other place would repeat or skip intact events.
 */
function noteGuesses(
  { report }: Rebuild,
  gaps: readonly Gap[],
  { topic, name }: { topic: string; name: string },
  cursor: CursorRecord,
): void {
  // That record stands for a projection, which asks the history.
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
async function fitCursor(
  rebuild: Rebuild,
  gaps: readonly Gap[],
  { topic, name }: { topic: string; name: string },
  cursor: CursorRecord,
): Promise<CursorRecord | undefined> {
  if (cursor.sequence === 0 && cursor.acknowledged.length === 0) return cursor
  const record = await recordOf(rebuild, topic)
  if (record === undefined) return undefined
  const own = gaps.filter((gap) => gap.topic === topic)
  const fitted = await withStandInIds(rebuild, own, cursor)
  const { to, toId } = fitted.acknowledged.at(-1) ?? { to: fitted.sequence, toId: fitted.id }
  const reached = await lastEventAt(rebuild, topic, record, toId || idMax)
  if (to <= reached.sequence) return fitted
  // The cursor has counted events whose sequences now belong to others, which it must not skip.
  const { id, sequence } = await lastEventAt(rebuild, topic, record, fitted.id)
  const message = `The cursor of '${name}' goes back to sequence ${sequence}`
  rebuild.report.changes.push({ topic, message })
  const { session, hold, updatedAt, replays, paused } = cursor
  return { ...newCursorRecord, id, sequence, session, hold, updatedAt, replays, paused }
}

const idMax = 2n ** 64n - 1n

/** A placeholder may have another id than the event that the cursor has acknowledged. */
async function withStandInIds(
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

async function recordOf(
  { target, keyspaces }: Rebuild,
  topic: string,
): Promise<TopicRecord | undefined> {
  const value = await target.store.get(keyspaces.topics.key(topic))
  return value && decodeTopicRecord(value)
}

async function hasOwnRecord({ remains, keyspaces }: Rebuild, topic: string): Promise<boolean> {
  return (await (await remains.get(keyspaces.topics.key(topic))).read()) !== undefined
}

function noteLoss(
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
