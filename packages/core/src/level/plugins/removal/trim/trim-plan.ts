/**
 * Decides what one step of a trim, which is one atomic write, removes from one topic. The plan deletes whole blocks
 * from the start of the topic. The topic's record then stores `trimmed`: the last removed event, and the bytes removed
 * so far.
 */
import type { Block } from '../../../../contract/format/block.js'
import { encodeEvents } from '../../../../contract/format/block-parts.js'
import { intervalStart } from '../../../format/time-index-entry.js'
import type { IdSpan } from '../../../format/pack.js'
import { msOfTime } from '../../../../contract/clock.js'
import { type Trimmed, latestTrimmedMs } from '../../../../contract/format/topic-record.js'
import type { TopicState } from '../../../state/topic-state.js'
import { trailingId } from '../../../store/keyspace.js'
import type { Store, StoreOperation } from '../../../store/store.js'
import type { StoreEntry } from '../../../store/store-scan.js'
import { replaceBlock } from '../../merges/rewrites.js'
import type { TrimThrottle } from '../trim-throttle.js'
import { blockAt } from '../../../store/stored-entry.js'
import { damageAround } from '../../../store/damaged-range.js'
import type { TimeLists } from '../../../../contract/time/time-source.js'
import { trimmedTimesMax } from '../tuning.js'
import { TrimmedTimes } from './trimmed-times.js'
import { oldestBlocks } from './oldest-blocks.js'
import { damagedBytes } from './damaged-bytes.js'

interface PlanContext {
  store: Store
  throttle: Pick<TrimThrottle, 'afterRead'>
  intervalNs: bigint
  lists: TimeLists
}

export interface TrimPlan {
  /** The changes of the topic's blocks, time index and totals. */
  readonly operations: StoreOperation[]
  readonly trimmed: Trimmed
  /** The last ids of the blocks of which all events go. */
  readonly gone: readonly bigint[]
  /** Covers all blocks that lose events. */
  readonly changed: readonly IdSpan[]
  /** The size of the block that is written again without its first events. */
  readonly rewrittenBytes: number
  /** The ids of the removed events that are out of order. */
  readonly disordered: readonly bigint[]
  readonly isLast: boolean
}

/** How far a step gets. `rest` replaces the block in which it ends. */
interface StepEnd extends Pick<TrimPlan, 'trimmed' | 'isLast'> {
  readonly rest?: StoreEntry
}

/** Returns undefined if there is nothing to remove. */
export async function planTrim(
  context: PlanContext,
  state: TopicState,
  throughId: bigint,
  blocksMax: number,
): Promise<TrimPlan | undefined> {
  const through = throughId < state.lastId ? throughId : state.lastId
  if (state.record === undefined || through <= state.trimmed.id) return undefined
  const blocks = { gone: [], changed: [] }
  const { store, lists, intervalNs } = context
  const { topic } = state
  const isInOrder = lists.orderOf({ type: 'topic', topic }) === 'ordered'
  // Events that are out of order, whose id does not tell their time, also have entries that the step must update.
  const times = isInOrder ? undefined : new TrimmedTimes(topic, state.trimmed.id + 1n, intervalNs)
  const { trimmed, isLast, rest } = await readBlocks(
    context,
    state,
    through,
    blocksMax,
    blocks,
    times,
  )
  if (trimmed.id === state.trimmed.id) return undefined
  const keys = [
    ...blocks.gone.map((id) => state.eventKey(id)),
    ...(await staleTimeIndex(context, state, blocks.changed, trimmed.id)),
  ]
  const count = trimmed.sequence - state.trimmed.sequence
  const operations = (await times?.operations(store, lists, trimmed.id, count)) ?? []
  for (const key of keys) operations.push({ type: 'del', key })
  if (rest !== undefined) operations.push(replaceBlock(...rest))
  const [rewrittenBytes, disordered] = [rest?.[1].length ?? 0, times?.ids ?? []]
  const removedMs = times === undefined ? msOfTime(trimmed.id) : times.latestMs(count)
  const latestMs = latestAfter(state.trimmed, removedMs)
  return {
    operations,
    trimmed: { ...trimmed, latestMs },
    rewrittenBytes,
    disordered,
    isLast,
    ...blocks,
  }
}

/** The latest time that all trims have removed, after a step that removes this one. */
function latestAfter(before: Trimmed, removedMs: number | undefined): number | undefined {
  if (removedMs === undefined || before.id === 0n) return removedMs
  return Math.max(latestTrimmedMs(before), removedMs)
}

/** Adds the blocks that the step removes or changes to the two lists. */
async function readBlocks(
  context: PlanContext,
  state: TopicState,
  through: bigint,
  blocksMax: number,
  { gone, changed }: { gone: bigint[]; changed: IdSpan[] },
  times: TrimmedTimes | undefined,
): Promise<StepEnd> {
  const { store, throttle } = context
  const { topic, lastSequence } = state
  let { trimmed } = state
  for await (const entries of oldestBlocks(store, state, blocksMax)) {
    for (const [key, value] of entries) {
      const id = trailingId(key)
      if (id <= trimmed.id) continue
      const block = blockAt(topic, key, value)
      if (block instanceof Error) {
        // Damaged events in a row go together or stay, because nothing tells the id of each.
        const damage = await damageAround(store, { topic, lastId: id })
        if (damage.lastId > through) return { trimmed, isLast: true }
        changed.push({ firstId: trimmed.id + 1n, lastId: damage.lastId })
        for (const blockId of damage.blockIds) gone.push(blockId)
        trimmed = trimmedAfter(trimmed, damage, await damagedBytes(context, state, damage))
      } else {
        // A pack, which is a second copy of many small blocks, may still have a block that is missing here.
        const firstId = block.firstSequence > trimmed.sequence + 1 ? trimmed.id + 1n : block.firstId
        if (firstId <= through) changed.push({ firstId, lastId: id })
        times?.addBlock(block, through)
        if (id > through) return cut(block, key, trimmed, through)
        gone.push(id)
        trimmed = trimmedAfter(trimmed, block, block.payloadBytes)
        if (id === through) return { trimmed, isLast: true }
      }
      const isFull = gone.length >= blocksMax || (times?.ids.length ?? 0) >= trimmedTimesMax
      if (isFull && trimmed.id < through) return { trimmed, isLast: false }
    }
    await throttle.afterRead(entries.reduce((sum, [, value]) => sum + value.length, 0))
  }
  if (trimmed.sequence < lastSequence)
    changed.push({ firstId: trimmed.id + 1n, lastId: state.lastId })
  return { trimmed: { ...trimmed, id: through, sequence: lastSequence }, isLast: true }
}

/**
 * Ends a trim at a block that stays. Readers skip its trimmed events. A block that a merge has made of small ones is
 * written again without them, because those small blocks would have gone.
 */
function cut(block: Block, key: Uint8Array, before: Trimmed, throughId: bigint): StepEnd {
  const kept = block.indexOf(throughId + 1n)
  // The id of a removed event, so that a reader can tell whether it has missed one.
  const lastId = kept === 0 ? 0n : block.idAt(kept - 1)
  const id = lastId > before.id ? lastId : before.id
  const { bytes } = before
  const trimmed = { id, sequence: block.firstSequence + kept - 1, bytes }
  if (kept === 0 || !block.isMerged) return { trimmed, isLast: true }
  trimmed.bytes += block.payloadBytesBefore(kept)
  const rest = encodeEvents(block.slice(kept, block.count), { isMerged: true })
  return { trimmed, isLast: true, rest: [key, rest] }
}

/** What is trimmed after some more events. */
function trimmedAfter(
  { bytes }: Trimmed,
  { lastId, lastSequence }: Pick<Block, 'lastId' | 'lastSequence'>,
  payloadBytes: number,
): Trimmed {
  return { id: lastId, sequence: lastSequence, bytes: bytes + payloadBytes }
}

/** The keys of the time index for the intervals before the last trimmed event. */
async function staleTimeIndex(
  { store, intervalNs }: PlanContext,
  state: TopicState,
  changed: readonly IdSpan[],
  trimmedId: bigint,
): Promise<Uint8Array[]> {
  const startOf = (id: bigint): bigint => intervalStart(id, intervalNs)
  const [from, end] = [startOf(state.trimmed.id), startOf(trimmedId)]
  if (from === end) return []
  // The blocks tell the intervals with events, unless some are damaged or the log was indexed again with shorter intervals.
  if (changed.every(({ firstId, lastId }) => startOf(firstId) === startOf(lastId))) {
    const starts = new Set(changed.map(({ lastId }) => startOf(lastId)))
    if (state.trimmed.id > 0n) starts.add(from)
    return [...starts].filter((start) => start < end).map((start) => state.indexKey(start))
  }
  const range = { gte: state.indexKey(from), lt: state.indexKey(end) }
  const keys: Uint8Array[] = []
  for await (const [key] of store.scan(range, { keysOnly: true })) keys.push(key)
  return keys
}
