/** Lists the topics of a log, and describes one from its state: its first and last event, its count and its bytes. */
import type { TopicDescription } from '../../contract/api/topic-api.js'
import { dateOf } from '../../contract/clock.js'
import { damagedRangeOf, topicNotFoundError } from '../../contract/errors.js'
import { type KeyRange, compareBytes } from '../store/keyspace.js'
import { latestTrimmedMs } from '../../contract/format/topic-record.js'
import type { Store } from '../store/store.js'
import { TopicScan, onceOf } from './topic-scan.js'
import type { FirstEvent, TopicState, TopicStates } from '../state/topic-state.js'

/** Lists topic names in byte order, starting after `after`. */
export async function topicNames(
  store: Store,
  prefix: string,
  after: string | undefined,
  limit: number,
): Promise<string[]> {
  const { topics } = store.keyspaces
  const from = topicRange(store, prefix, after)
  const names: string[] = []
  for await (const [key] of store.scan(from, { limit, keysOnly: true })) {
    names.push(topics.text(key))
  }
  return names
}

/** The keys of the topics with a prefix, starting after `after`. */
export function topicRange(store: Store, prefix: string, after: string | undefined): KeyRange {
  const { topics } = store.keyspaces
  const range = prefix === '' ? topics.range() : topics.rangeOf(prefix)
  const afterKey = after === undefined ? undefined : topics.key(after)
  return afterKey === undefined || compareBytes(afterKey, range.gte!) < 0
    ? range
    : { gt: afterKey, lt: range.lt! }
}

/** Returns the state of a topic. Rejects with GOETHE_TOPIC_NOT_FOUND if it does not exist. */
export async function existingTopic(states: TopicStates, topic: string): Promise<TopicState> {
  const state = await states.load(topic)
  if (state.record === undefined) throw topicNotFoundError(topic)
  return state
}

/** Takes all times from the ids. The caller corrects them if the topic has events whose times are out of order. */
export async function describeTopic(store: Store, state: TopicState): Promise<TopicDescription> {
  const { topic, lastId, lastSequence, bytes, trimmed } = state
  // A trim or an append may come before this read. The count follows the read, so that a caller sees no gap.
  const found = await firstOf(store, state)
  const first = found !== undefined && found.sequence <= lastSequence ? found : undefined
  return {
    topic,
    createdAt: dateOf(state.record?.createdId ?? 0n),
    first: first && { id: first.id, sequence: first.sequence, time: dateOf(first.id) },
    last: { id: lastId, sequence: lastSequence, time: dateOf(lastId) },
    lastArrivedAt: dateOf(lastId),
    earliestTime: first && dateOf(first.id),
    latestTime: first && dateOf(lastId),
    count: first === undefined ? 0 : lastSequence - first.sequence + 1,
    bytes: first === undefined ? 0 : bytes - trimmed.bytes - first.trimmedBytes,
    ...(trimmed.sequence > 0 && { trimmedThrough: new Date(latestTrimmedMs(trimmed)) }),
    retention: state.record?.retention ?? null,
  }
}

/** Finds the first event of a topic that was not trimmed. */
export async function firstOf(store: Store, state: TopicState): Promise<FirstEvent | undefined> {
  const { record, trimmed } = state
  if (state.first?.trimmedId === trimmed.id) return state.first
  if (record !== undefined && trimmed.sequence === 0) {
    return { id: record.createdId, sequence: 1, trimmedId: trimmed.id, trimmedBytes: 0 }
  }
  try {
    return await readFirst(store, state)
  } catch (error) {
    const damaged = damagedRangeOf(error)
    if (damaged === undefined) throw error
    const { firstId: id, firstSequence: sequence } = damaged
    return { id, sequence, trimmedId: trimmed.id, trimmedBytes: 0 }
  }
}

async function readFirst(store: Store, state: TopicState): Promise<FirstEvent | undefined> {
  const { record, trimmed } = state
  const [range] = await onceOf(new TopicScan(store, state, 0n, { needed: 1 }))
  if (range === undefined) return undefined
  const { block, from, firstId: id } = range
  const trimmedBytes = block.payloadBytesBefore(from)
  const first = { id, sequence: block.firstSequence + from, trimmedId: trimmed.id, trimmedBytes }
  // Otherwise the block may have lost its trimmed events meanwhile.
  if (state.record === record) state.first = first
  return first
}
