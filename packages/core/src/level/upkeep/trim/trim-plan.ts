/** Decides what one step of a trim removes. */
import type { Block } from '../../../contract/format/block.js'
import { encodeEvents } from '../../../contract/format/block-parts.js'
import { intervalStart } from '../../format/time-index-entry.js'
import type { IdSpan } from '../../format/pack.js'
import type { Trimmed } from '../../../contract/format/topic-record.js'
import { blockBytesMax, deletesPerBatch } from '../../tuning.js'
import type { TopicState } from '../../state/topic-state.js'
import { trailingId, within } from '../../store/keyspace.js'
import type { Store, StoreOperation } from '../../store/store.js'
import { withoutBlocks } from './commit-edit.js'
import { replaceBlock } from '../rewrites.js'
import type { Packs } from '../merges/packs.js'
import type { TrimThrottle } from '../trim-throttle.js'
import { blockAt } from '../../store/stored-entry.js'
import { damageAround } from '../../store/damaged-range.js'
import { damagedBytes } from './damaged-bytes.js'

interface PlanContext {
  store: Store
  packs: Packs
  throttle: TrimThrottle
  intervalNs: bigint
  lastId(): bigint
}

interface TrimPlan {
  /** Without the record of the topic. */
  readonly operations: StoreOperation[]
  readonly trimmed: Trimmed
  /** Covers all blocks that lose events. */
  readonly changed: readonly IdSpan[]
  readonly isLast: boolean
}

/** Returns undefined if there is nothing to remove. */
export async function planTrim(
  context: PlanContext,
  state: TopicState,
  throughId: bigint,
): Promise<TrimPlan | undefined> {
  const { store } = context
  const through = throughId < state.lastId ? throughId : state.lastId
  if (state.record === undefined || through <= state.trimmed.id) return undefined
  const { gone, ...plan } = await planBlocks(context, state, through)
  if (plan.trimmed.id === state.trimmed.id) return undefined
  const operations: StoreOperation[] = [
    ...gone.map((id): StoreOperation => ({ type: 'del', key: state.eventKey(id) })),
    ...plan.operations,
    ...(await context.packs.without(plan.changed)),
    ...(await withoutBlocks(store, state.topic, gone, context.lastId())),
    ...(await staleTimeIndex(context, state, plan.trimmed.id)),
  ]
  return { ...plan, operations }
}

/** `gone` has the last ids of the blocks of which all events go. */
async function planBlocks(
  context: PlanContext,
  state: TopicState,
  through: bigint,
): Promise<TrimPlan & { gone: bigint[] }> {
  const { store, throttle } = context
  const { topic, lastSequence } = state
  const gone: bigint[] = []
  const changed: IdSpan[] = []
  let { trimmed } = state
  // LevelDB would otherwise walk through everything that earlier steps have deleted.
  const range = { ...within(state.eventsPrefix), gte: state.eventKey(trimmed.id + 1n) }
  throttle.begin()
  // Reads little at a time, because appends wait while this process checks a block.
  for await (const [key, value] of store.scan(range, { bytesAtATime: blockBytesMax })) {
    const id = trailingId(key)
    if (id <= trimmed.id) continue
    const block = blockAt(topic, key, value)
    if (block instanceof Error) {
      // Damaged events in a row go together or stay, because nothing tells the id of each.
      const damage = await damageAround(store, { topic, lastId: id })
      if (damage.lastId > through) return { gone, changed, operations: [], trimmed, isLast: true }
      changed.push({ firstId: trimmed.id + 1n, lastId: damage.lastId })
      for (const blockId of damage.blockIds) gone.push(blockId)
      trimmed = behind(trimmed, damage, await damagedBytes(context, state, damage))
    } else {
      // A pack may still have a block that is missing here.
      const firstId = block.firstSequence > trimmed.sequence + 1 ? trimmed.id + 1n : block.firstId
      if (firstId <= through) changed.push({ firstId, lastId: id })
      if (id > through) return { gone, changed, ...cut(block, key, trimmed, through) }
      gone.push(id)
      await throttle.afterRead(value.length)
      trimmed = behind(trimmed, block, block.payloadBytes)
    }
    if (gone.length >= deletesPerBatch && trimmed.id < through) {
      return { gone, changed, operations: [], trimmed, isLast: false }
    }
  }
  if (trimmed.sequence < lastSequence)
    changed.push({ firstId: trimmed.id + 1n, lastId: state.lastId })
  trimmed = { ...trimmed, id: through, sequence: lastSequence }
  return { gone, changed, operations: [], trimmed, isLast: true }
}

/**
 * Ends a trim at a block that stays. Readers skip its trimmed events. A merged block is written without
 * them, because their own blocks would have gone.
 */
function cut(
  block: Block,
  key: Uint8Array,
  before: Trimmed,
  throughId: bigint,
): Omit<TrimPlan, 'changed'> {
  const kept = block.indexOf(throughId + 1n)
  // The id of a removed event, so that a reader can tell whether it has missed one.
  const lastId = kept === 0 ? 0n : block.idAt(kept - 1)
  const id = lastId > before.id ? lastId : before.id
  const { bytes } = before
  const trimmed = { id, sequence: block.firstSequence + kept - 1, bytes }
  if (kept === 0 || !block.isMerged) return { operations: [], trimmed, isLast: true }
  trimmed.bytes += block.payloadBytesBefore(kept)
  const rest = encodeEvents(block.slice(kept, block.count), { isMerged: true })
  return { operations: [replaceBlock(key, rest)], trimmed, isLast: true }
}

/** What is trimmed after some more events. */
function behind(
  { bytes }: Trimmed,
  { lastId, lastSequence }: Pick<Block, 'lastId' | 'lastSequence'>,
  payloadBytes: number,
): Trimmed {
  return { id: lastId, sequence: lastSequence, bytes: bytes + payloadBytes }
}

/** Index entries of the intervals before the first remaining event. */
async function staleTimeIndex(
  { store, intervalNs }: PlanContext,
  state: TopicState,
  trimmedId: bigint,
): Promise<StoreOperation[]> {
  const gte = state.indexKey(intervalStart(state.trimmed.id, intervalNs))
  const lt = state.indexKey(intervalStart(trimmedId, intervalNs))
  const operations: StoreOperation[] = []
  for await (const [key] of store.scan({ gte, lt }, { keysOnly: true })) {
    operations.push({ type: 'del', key })
  }
  return operations
}
