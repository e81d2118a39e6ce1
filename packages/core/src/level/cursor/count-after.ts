/** Counts the events of several topics after an id, without reading all of them. */
import type { CheckedSelector, CheckedTopics } from '../../contract/arguments/position.js'
import type { DamagedRange } from '../../contract/errors.js'
import type { Block } from '../../contract/format/block.js'
import { lagStepBytes } from '../../contract/limits.js'
import { lagCommitsMax } from './tuning.js'
import { trailingId, within } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { blockAt } from '../store/stored-entry.js'
import { damageAround } from '../store/damaged-range.js'
import { blocksOfCommit } from '../store/commit-blocks.js'
import type { TopicState, TopicStates } from '../state/topic-state.js'

type Several = CheckedSelector & { type: 'prefix' }

type BlockStart = Pick<Block, 'firstId' | 'firstSequence'>

interface Count {
  count: number
  /** True if there are further topics. */
  isPartial: boolean
}

interface CountContext {
  store: Store
  states: TopicStates
  largeBlocks?: LargeBlocks | undefined
}

/**
 * The large blocks that a list of cursors has read, by their topics and last ids. The count for each cursor would
 * otherwise read them again.
 */
export type LargeBlocks = Map<string, Map<bigint, BlockStart>>

interface CountLimit {
  /** The count looks at so many commits at most, and at as many topics. */
  stepsMax?: number
  /** Called for each of them. */
  onStep?: () => void
  /** If a prefix has more topics, the count has only those of the first commits, and at most so many. */
  topicsMax?: number
}

export async function countAfter(
  context: CountContext,
  selector: CheckedTopics,
  id: bigint,
  { stepsMax = Infinity, onStep, topicsMax = Infinity }: CountLimit = {},
): Promise<Count> {
  const { store, states } = context
  let topics: Iterable<string> | AsyncIterable<string>
  let isPartial = false
  if (selector.type === 'prefix') {
    const commitsMax = Math.min(stepsMax, lagCommitsMax)
    const recent = await topicsAfter(store, selector, id, commitsMax, onStep)
    isPartial = !recent.areAll && (await hasMoreTopics(store, selector, topicsMax))
    topics = recent.areAll || isPartial ? recent.topics : allTopics(store, selector)
  } else topics = selector.type === 'topic' ? [selector.topic] : selector.topics
  let count = 0
  let left = Math.min(stepsMax, topicsMax)
  for await (const topic of topics) {
    if (left-- === 0) return { count, isPartial: true }
    onStep?.()
    const state = await states.load(topic)
    if (state.lastId <= id) continue
    const next = await sequenceAfter(context, state, id)
    if (next === undefined) continue
    // Sequences have no gaps, so the first event after the id tells how many there are.
    count += Math.max(state.lastSequence - Math.max(next - 1, state.trimmed.sequence), 0)
  }
  return { count, isPartial }
}

/**
 * The topics with events after an id, as the commits after it name them. They are not all if there are so
 * many commits that it is faster to look at each topic.
 */
async function topicsAfter(
  store: Store,
  selector: Several,
  id: bigint,
  commitsMax: number,
  onStep: CountLimit['onStep'],
): Promise<{ topics: Set<string>; areAll: boolean }> {
  const { commits } = store.keyspaces
  const range = { ...commits.range(), gte: commits.idKey(id + 1n) }
  const topics = new Set<string>()
  let count = 0
  for await (const entry of store.scan(range, { limit: commitsMax + 1 })) {
    if (++count > commitsMax) return { topics, areAll: false }
    onStep?.()
    for (const { topic, lastId } of await blocksOfCommit(store, entry)) {
      if (lastId > id && selector.matches(topic)) topics.add(topic)
    }
  }
  return { topics, areAll: true }
}

async function hasMoreTopics(store: Store, selector: Several, countMax: number): Promise<boolean> {
  if (countMax === Infinity) return false
  let count = 0
  for await (const _ of allTopics(store, selector)) if (++count > countMax) return true
  return false
}

async function* allTopics(store: Store, { prefix, matches }: Several): AsyncGenerator<string> {
  const { topics } = store.keyspaces
  const range = prefix === '' ? topics.range() : topics.rangeOf(prefix)
  for await (const [key] of store.scan(range, { keysOnly: true })) {
    const topic = topics.text(key)
    if (matches(topic)) yield topic
  }
}

async function sequenceAfter(
  { store, largeBlocks }: CountContext,
  state: TopicState,
  id: bigint,
): Promise<number | undefined> {
  const { topic } = state
  const range = { gte: state.eventKey(id + 1n), lt: within(state.eventsPrefix).lt }
  const large = largeBlocks?.get(topic)
  if (large !== undefined) {
    for await (const [key] of store.scan(range, { keysOnly: true, limit: 1 })) {
      const known = large.get(trailingId(key))
      if (known) return sequenceIn(known, id)
    }
  }
  const found = await store.first(range)
  if (found === undefined) return undefined
  const [key, value] = found
  const lastId = trailingId(key)
  const block = blockAt(topic, key, value)
  const isDamaged = block instanceof Error
  // The ids of a merged block have gaps.
  if (!isDamaged && (block.isMerged || value.length <= lagStepBytes))
    return block.firstSequence + block.indexOf(id + 1n)
  const { firstId, firstSequence } = isDamaged
    ? latestStartOf(await damageAround(store, { topic, lastId }))
    : block
  const start = { firstId, firstSequence }
  largeBlocks?.set(topic, new Map(large).set(lastId, start))
  return sequenceIn(start, id)
}

/** The first sequence after an id, among events whose ids have no gaps. */
function sequenceIn({ firstId, firstSequence }: BlockStart, id: bigint): number {
  return firstSequence + Math.max(Number(id + 1n - firstId), 0)
}

/**
 * Assumes that the ids of damaged events have no gaps, which is true within a block that was not merged. Otherwise
 * some of them lie earlier than assumed, so a count may be too high.
 */
function latestStartOf({ firstSequence, lastSequence, lastId }: DamagedRange): BlockStart {
  return { firstId: lastId - BigInt(lastSequence - firstSequence), firstSequence }
}
