/**
 * Finds the events of a topic that exceed its retention.
 *
 * The result's `isHeld` says that a distrusted clock keeps events that seem too old. `young` is the first event if it
 * has not reached the age, and `isPart` says that the search by age has stopped early. A `Turn` is a hold of the lock
 * that merges, trims and redactions share, with a budget of blocks to scan.
 */
import { type TopicRecord, encodeTopicRecord } from '../../../../contract/format/topic-record.js'
import { compareBytes, trailingId, within } from '../../../store/keyspace.js'
import { deletesPerBatch } from '../../tuning.js'
import type { RetentionTime } from '../../../../contract/removal/retention-time.js'
import { findSequence, idOf } from '../../../read/time-index.js'
import { blockAt } from '../../../store/stored-entry.js'
import { damageAround } from '../../../store/damaged-range.js'
import { type BeyondAge, beyondAge } from './aged-events.js'
import { damagedBytes } from './damaged-bytes.js'
import type { TopicState } from '../../../state/topic-state.js'
import type { Turn } from '../../merges/rewrites.js'
import type { TrimContext } from '../trim-context.js'
import type { Retention } from '../../../../contract/api/topic-api.js'
import { boundedHoldMs, keptKeyMs } from '../../../../contract/limits.js'
import { higher } from '../../../../contract/time/places.js'

interface BeyondRetention extends BeyondAge {
  /** Events up to this id exceed a limit; undefined if none does. */
  throughId: bigint | undefined
  /** Events up to this id exceed the limit `bytes`. */
  byBytes?: bigint
  /** If this is set, the result is incomplete. Let other rewrites of stored blocks run, and call again with it. */
  unfinished?: ByteSearch | undefined
}

/** How far the search for the events beyond the limit `bytes` has come. */
export interface ByteSearch {
  readonly record: TopicRecord
  readonly through: bigint
  readonly excess: number
}

export async function beyondRetention(
  context: TrimContext,
  state: TopicState,
  retention: Retention | null,
  time: RetentionTime,
  turn: Turn,
  unfinished?: ByteSearch,
): Promise<BeyondRetention> {
  const { trimmed, lastSequence } = state
  if (retention === null || trimmed.sequence >= lastSequence) {
    return { throughId: undefined, isHeld: false }
  }
  const { ageMs, bytes, count } = retention
  const byBytes =
    bytes === undefined ? 0n : await beyondBytes(context, state, bytes, turn, unfinished)
  if (typeof byBytes !== 'bigint')
    return { throughId: undefined, isHeld: false, unfinished: byBytes }
  const aged = ageMs === undefined ? undefined : await beyondAge(context, state, ageMs, time)
  let through = aged?.throughId ?? trimmed.id
  const raise = (id: bigint): void => {
    if (id > through) through = id
  }
  if (count !== undefined && lastSequence - trimmed.sequence > count) {
    const first = lastSequence - count + 1
    raise(idOf(await findSequence(context.store, state, context.intervalNs, first)) - 1n)
  }
  raise(byBytes)
  return {
    throughId: through > trimmed.id ? through : undefined,
    byBytes,
    isHeld: aged?.isHeld ?? false,
    young: aged?.young,
    isPart: aged?.isPart,
  }
}

/**
 * Bounded holds and idempotency keys keep only the events after these ids. A full disk would stop every topic, so the limit
 * of bytes overrules both.
 */
export function keptBounds(
  time: RetentionTime,
  byBytes = 0n,
): { holdBoundId: bigint; keyBoundId: bigint } {
  return {
    holdBoundId: higher(time.idOfAge(boundedHoldMs), byBytes),
    keyBoundId: higher(time.idOfAge(keptKeyMs), byBytes),
  }
}

/**
 * Reads only the blocks that will be trimmed: from the start of the topic until the rest is small
 * enough. If another rewrite has changed the topic since an earlier call, the search begins again and
 * then goes to its end.
 */
async function beyondBytes(
  context: TrimContext,
  state: TopicState,
  bytes: number,
  turn: Turn,
  earlier: ByteSearch | undefined,
): Promise<bigint | ByteSearch> {
  const record = state.record!
  const continues = earlier !== undefined && isSameRecord(earlier.record, record)
  let { through, excess } = continues
    ? earlier
    : { through: state.trimmed.id, excess: state.bytes - state.trimmed.bytes - bytes }
  if (excess <= 0) return through
  let blocksLeft = earlier === undefined || continues ? deletesPerBatch : Infinity
  const range = { ...within(state.eventsPrefix), gte: state.eventKey(through + 1n) }
  for await (const [key, value] of context.store.scan(range)) {
    turn.blocksLeft--
    if (trailingId(key) <= through) continue
    for (const { lastId, payloadBytes } of await partsAt(context, state, key, value)) {
      // A merge may have joined this block with one that an earlier call has counted.
      if (lastId <= through) continue
      excess -= payloadBytes
      if (excess < 0) return through
      through = lastId
    }
    if (--blocksLeft === 0) return { record, through, excess }
  }
  return through
}

function isSameRecord(one: TopicRecord, other: TopicRecord): boolean {
  return compareBytes(encodeTopicRecord(one), encodeTopicRecord(other)) === 0
}

/** Divides a block into the parts that retention removes as a whole. */
async function partsAt(
  context: TrimContext,
  state: TopicState,
  key: Uint8Array,
  value: Uint8Array,
): Promise<{ lastId: bigint; payloadBytes: number }[]> {
  const { topic } = state
  const block = blockAt(topic, key, value)
  if (block instanceof Error) {
    const damage = await damageAround(context.store, { topic, lastId: trailingId(key) })
    return [{ lastId: damage.lastId, payloadBytes: await damagedBytes(context, state, damage) }]
  }
  if (!block.isMerged) return [block]
  // The events of a merged block go one by one, as they would have before.
  return block.events().map(({ id, payload }) => ({ lastId: id, payloadBytes: payload.length }))
}
