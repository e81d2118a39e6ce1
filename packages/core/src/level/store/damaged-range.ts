/**
 * Finds out which events a damaged block had. The block itself cannot tell, but sequences have no gaps,
 * so its intact neighbours can. Damaged blocks in a row form one range.
 */
import { type DamagedRange, type GoetheError, damageError } from '../../contract/errors.js'
import type { Block } from '../../contract/format/block.js'
import { distancesOf } from '../../contract/format/merged-ids.js'
import type { BlockName } from '../format/commit-record.js'
import { decodeTimeIndexEntry } from '../format/time-index-entry.js'
import { decodeTopicRecord } from '../../contract/format/topic-record.js'
import { blocksOfCommit, commitStart } from './commit-blocks.js'
import type { DatabaseSnapshot } from './database.js'
import { appendId, trailingId, within } from './keyspace.js'
import type { Store } from './store.js'
import type { StoreScan } from './store-scan.js'
import { blockAt, reading } from './stored-entry.js'

export interface Damage extends DamagedRange {
  /** The last ids of the damaged blocks, in ascending order. */
  readonly blockIds: readonly bigint[]
}

/** Describes the damage around a block that is damaged or missing, and tells the store. */
export async function damageAround(
  store: Store,
  { topic, lastId: id }: BlockName,
  snapshot?: DatabaseSnapshot,
): Promise<Damage> {
  const prefix = store.keyspaces.events.topicPrefix(topic)
  const { gte, lt } = within(prefix)
  const key = appendId(prefix, id)
  const options = { needed: 1, snapshot }
  const before = await neighbour(topic, store.scan({ gte, lt: key }, { ...options, reverse: true }))
  const after = await neighbour(topic, store.scan({ gt: key, lt }, options))
  const blockIds = [...before.damaged.reverse(), id, ...after.damaged]
  const previous = before.block ?? (await beforeFirstEvent(store, topic, snapshot))
  const lastSequence =
    after.block === undefined
      ? await lastSequenceOf(store, topic, snapshot)
      : after.block.firstSequence - 1
  const countMax = lastSequence - previous.lastSequence - (blockIds.length - 1)
  const lowest = await lowestId(
    store,
    [previous.lastId, blockIds[0]!],
    Math.max(countMax, 1),
    snapshot,
  )
  const damage = {
    topic,
    firstSequence: previous.lastSequence + 1,
    lastSequence,
    firstId: higher(lowest, previous.lastId + 1n),
    lastId: blockIds.at(-1)!,
    blockIds,
  }
  // A reader of a snapshot, such as `verify`, needs the log until it has ended.
  if (snapshot === undefined) store.noteDamage(damagedEventsError(damage))
  return damage
}

/** Creates the error for events that cannot be read. */
export function damagedEventsError(range: DamagedRange, cause?: Error): GoetheError {
  const { topic, firstSequence, lastSequence, firstId, lastId } = range
  const reason = cause === undefined ? '' : `: ${cause.message}`
  return damageError(`Topic '${topic}' is damaged at ${rangeText(range)}${reason}`, {
    cause,
    details: { topic, firstSequence, lastSequence, firstId, lastId },
  })
}

export function rangeText({ firstSequence, lastSequence, firstId, lastId }: DamagedRange): string {
  return firstSequence === lastSequence
    ? `sequence ${firstSequence} (id ${lastId})`
    : `sequences ${firstSequence} to ${lastSequence} (ids ${firstId} to ${lastId})`
}

/** The first intact block of a scan, and the last ids of the blocks before it. */
async function neighbour(
  topic: string,
  scan: StoreScan,
): Promise<{ block?: Block; damaged: bigint[] }> {
  const damaged: bigint[] = []
  for await (const [key, value] of scan) {
    const block = blockAt(topic, key, value)
    if (!(block instanceof Error)) return { block, damaged }
    damaged.push(trailingId(key))
  }
  return { damaged }
}

async function beforeFirstEvent(
  store: Store,
  topic: string,
  snapshot: DatabaseSnapshot | undefined,
): Promise<Pick<Block, 'lastId' | 'lastSequence'>> {
  const key = store.keyspaces.topics.key(topic)
  const value = await store.get(key, snapshot)
  if (value === undefined) throw lacking(topic, 'its record')
  const { trimmed, createdId } = reading('topics', key, topic, () => decodeTopicRecord(value))
  return { lastId: higher(trimmed.id, createdId - 1n), lastSequence: trimmed.sequence }
}

async function lastSequenceOf(
  store: Store,
  topic: string,
  snapshot: DatabaseSnapshot | undefined,
): Promise<number> {
  const range = within(store.keyspaces.index.topicPrefix(topic))
  const last = await store.first(range, { reverse: true, snapshot })
  if (last === undefined) throw lacking(topic, 'its time index')
  return reading('index', last[0], topic, () => decodeTimeIndexEntry(last[1])).lastSequence
}

function lacking(topic: string, part: string): GoetheError {
  const message = `Topic '${topic}' has a damaged block, and ${part} is missing`
  return damageError(message, { details: { topic } })
}

/** The lowest id behind `afterId` that a block with at most `countMax` events can have. */
async function lowestId(
  store: Store,
  [afterId, lastId]: readonly [bigint, bigint],
  countMax: number,
  snapshot: DatabaseSnapshot | undefined,
): Promise<bigint> {
  const { commits } = store.keyspaces
  const commit = await store.first({ ...commits.range(), gte: commits.idKey(lastId) }, { snapshot })
  const names = commit === undefined ? [] : await blocksOfCommit(store, commit, snapshot)
  const at = names.findIndex((name) => name.lastId === lastId)
  // The commit of a merged block lists its ids. Any other block has consecutive ids, after those of the block before it
  // in the commit.
  const merged = names[at]?.merged
  if (merged !== undefined) {
    // A trim may have removed its first events since the merge.
    const ids = distancesOf(merged.ids).map((distance) => merged.firstId + BigInt(distance))
    return ids.find((id) => id > afterId) ?? merged.firstId
  }
  const start = at > 0 ? names[at - 1]!.lastId + 1n : await commitStart(store, lastId, snapshot)
  return at === -1 ? start : higher(start, lastId - BigInt(countMax - 1))
}

function higher(one: bigint, other: bigint): bigint {
  return one > other ? one : other
}
