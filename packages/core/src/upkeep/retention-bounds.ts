/** Finds the events of a topic that exceed its retention. */
import { trailingId, within } from '../store/keyspace.js'
import { isGoetheError } from '../errors.js'
import type { RetentionTime } from './retention-time.js'
import { findSequence, idOf } from '../read/time-index.js'
import { firstOf } from '../read/topic-catalog.js'
import { decodeBlock } from '../read/topic-scan.js'
import type { Store } from '../store/store.js'
import type { TopicState } from '../state/topic-state.js'
import type { TrimContext } from './trim.js'

interface BeyondRetention {
  /** Events up to this id exceed a limit; undefined if none does. */
  throughId: bigint | undefined
  /**
   * True if retention keeps events that are too old by the wall clock, because it does not trust
   * the clock.
   */
  isHeld: boolean
}

export async function beyondRetention(
  context: TrimContext,
  state: TopicState,
  time: RetentionTime,
): Promise<BeyondRetention> {
  const { record, trimmed, lastSequence } = state
  if (record?.retention == null || trimmed.sequence >= lastSequence) {
    return { throughId: undefined, isHeld: false }
  }
  const { ageMs, bytes, count } = record.retention
  const aged = ageMs === undefined ? undefined : await beyondAge(context, state, ageMs, time)
  let through = aged?.throughId ?? trimmed.id
  const raise = (id: bigint): void => {
    if (id > through) through = id
  }
  if (count !== undefined && lastSequence - trimmed.sequence > count) {
    const first = lastSequence - count + 1
    raise(idOf(await findSequence(context.store, state, context.intervalNs, first)) - 1n)
  }
  if (bytes !== undefined) raise(await beyondBytes(context, state, bytes))
  return {
    throughId: through > trimmed.id ? through : undefined,
    isHeld: aged?.isHeld ?? false,
  }
}

async function beyondAge(
  { store }: TrimContext,
  state: TopicState,
  ageMs: number,
  time: RetentionTime,
): Promise<BeyondRetention> {
  const firstId = await firstIdOf(store, state)
  if (firstId === undefined) return { throughId: undefined, isHeld: false }
  const through = time.idOfAge(ageMs)
  if (firstId <= through) return { throughId: through, isHeld: false }
  const byClock = through + BigInt(time.aheadMs) * 1_000_000n
  return { throughId: undefined, isHeld: firstId <= byClock }
}

/** The id of the first event. If its block is damaged, that of the last event in it. */
async function firstIdOf(store: Store, state: TopicState): Promise<bigint | undefined> {
  try {
    return (await firstOf(store, state))?.id
  } catch (error) {
    if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
    const found = await store.first(within(state.eventsPrefix))
    return found && trailingId(found[0])
  }
}

/**
 * Reads only the blocks that will be trimmed: from the start of the topic until the rest is small
 * enough.
 */
async function beyondBytes(
  { store }: TrimContext,
  state: TopicState,
  bytes: number,
): Promise<bigint> {
  let excess = state.bytes - state.trimmed.bytes - bytes
  let through = state.trimmed.id
  if (excess <= 0) return through
  const range = { ...within(state.eventsPrefix), gte: state.eventKey(through + 1n) }
  for await (const [key, value] of store.scan(range)) {
    const block = decodeBlock(state.topic, key, value)
    // The events of a merged block go one by one, as they would have before.
    const parts = block.isMerged
      ? block.events().map(({ id, payload }) => ({ lastId: id, payloadBytes: payload.length }))
      : [block]
    for (const { lastId, payloadBytes } of parts) {
      excess -= payloadBytes
      if (excess < 0) return through
      through = lastId
    }
  }
  return through
}
