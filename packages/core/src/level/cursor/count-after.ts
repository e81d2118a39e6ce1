/**
 * Counts the events of several topics after an id, without reading all of them. A *block* is a stored value with
 * consecutive events of one topic, and its key ends with its last id. A *commit* names the blocks of one write.
 */
import type { CheckedSelector, CheckedTopics } from '../../contract/arguments/position.js'
import type { DamagedRange } from '../../contract/errors.js'
import type { Block } from '../../contract/format/block.js'
import { lagStepBytes } from '../../contract/limits.js'
import { blocksPerLagTopic, firstLagTopics, lagCommitsMax, sharedCountsMax } from './tuning.js'
import { trailingId, within } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { blockAt } from '../store/stored-entry.js'
import { damageAround } from '../store/damaged-range.js'
import { blocksOfCommit } from '../store/commit-blocks.js'
import { firstKeptId } from '../state/first-kept-id.js'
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
  sharedCounts?: SharedCounts | undefined
}

/** What the counts for one list of cursors have read. The count for each cursor would otherwise read it again. */
export class SharedCounts {
  /** By their topics and last ids. */
  readonly largeBlocks = new Map<string, Map<bigint, BlockStart>>()
  /** For each topic, the event that the last count has found, and the id after which it has searched. */
  readonly nextEvents = new Map<string, NextEvent & { afterId: bigint }>()
}

interface NextEvent {
  readonly id: bigint
  readonly sequence: number
}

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
  let left = Math.min(stepsMax, topicsMax)
  if (selector.type === 'prefix') {
    const commitsMax = Math.min(stepsMax, lagCommitsMax)
    const recent = await topicsAfter(store, selector, id, { commitsMax, topicsMax: left, onStep })
    isPartial = !recent.areAll && (await hasMoreTopics(store, selector, topicsMax))
    topics = recent.areAll || isPartial ? recent.topics : allTopics(store, selector)
  } else topics = selector.type === 'topic' ? [selector.topic] : selector.topics
  let count = 0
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
 * The topics that may have events after an id. The commits after it name them, but also those of all other prefixes.
 * So once the commits have cost as much as a look at each topic of the prefix would, the result has all of these.
 * It lacks some if there are more than `commitsMax` commits, and too many topics.
 */
async function topicsAfter(
  store: Store,
  selector: Several,
  id: bigint,
  {
    commitsMax,
    topicsMax,
    onStep,
  }: { commitsMax: number; topicsMax: number; onStep: CountLimit['onStep'] },
): Promise<{ topics: Set<string>; areAll: boolean }> {
  const { commits } = store.keyspaces
  const range = { ...commits.range(), gte: commits.idKey(id + 1n) }
  const topics = new Set<string>()
  let [count, blocks] = [0, 0]
  // The topics are listed after so many blocks, so the scan must not read much further ahead.
  const step = { next: firstLagTopics * blocksPerLagTopic }
  for await (const entry of store.scan(range, { limit: commitsMax + 1, step })) {
    if (blocks >= step.next) {
      const countMax = Math.min(Math.floor(blocks / blocksPerLagTopic), topicsMax)
      const all = await fewTopics(store, selector, countMax)
      if (all !== undefined) return { topics: all, areAll: true }
      step.next = 4 * blocks
    }
    if (++count > commitsMax) return { topics, areAll: false }
    onStep?.()
    for (const { topic, lastId } of await blocksOfCommit(store, entry)) {
      blocks++
      if (lastId > id && selector.matches(topic)) topics.add(topic)
    }
  }
  return { topics, areAll: true }
}

/** The topics of a prefix, or undefined if more than `countMax` names start with it. */
async function fewTopics(
  store: Store,
  { prefix, matches }: Several,
  countMax: number,
): Promise<Set<string> | undefined> {
  const names: string[] = []
  for await (const name of namesWith(store, prefix, countMax + 1)) names.push(name)
  return names.length > countMax ? undefined : new Set(names.filter(matches))
}

async function hasMoreTopics(store: Store, selector: Several, countMax: number): Promise<boolean> {
  if (countMax === Infinity) return false
  let count = 0
  for await (const _ of allTopics(store, selector)) if (++count > countMax) return true
  return false
}

async function* allTopics(store: Store, { prefix, matches }: Several): AsyncGenerator<string> {
  for await (const topic of namesWith(store, prefix)) if (matches(topic)) yield topic
}

async function* namesWith(store: Store, prefix: string, limit = -1): AsyncGenerator<string> {
  const { topics } = store.keyspaces
  const range = prefix === '' ? topics.range() : topics.rangeOf(prefix)
  for await (const [key] of store.scan(range, { keysOnly: true, limit })) yield topics.text(key)
}

async function sequenceAfter(
  context: CountContext,
  state: TopicState,
  id: bigint,
): Promise<number | undefined> {
  if (id < firstKeptId(state)) return state.trimmed.sequence + 1
  const nextEvents = context.sharedCounts?.nextEvents
  const known = nextEvents?.get(state.topic)
  if (known !== undefined && known.afterId <= id && id < known.id) return known.sequence
  const next = await eventAfter(context, state, id)
  if (next !== undefined && nextEvents !== undefined) {
    if (nextEvents.size >= sharedCountsMax) nextEvents.clear()
    nextEvents.set(state.topic, { id: next.id, sequence: next.sequence, afterId: id })
  }
  return next?.sequence
}

async function eventAfter(
  { store, sharedCounts }: CountContext,
  state: TopicState,
  id: bigint,
): Promise<NextEvent | undefined> {
  const { topic } = state
  const range = { gte: state.eventKey(id + 1n), lt: within(state.eventsPrefix).lt }
  const large = sharedCounts?.largeBlocks.get(topic)
  if (large !== undefined) {
    for await (const [key] of store.scan(range, { keysOnly: true, limit: 1 })) {
      const known = large.get(trailingId(key))
      if (known) return eventIn(known, id)
    }
  }
  const found = await store.first(range)
  if (found === undefined) return undefined
  const [key, value] = found
  const lastId = trailingId(key)
  const block = blockAt(topic, key, value)
  const isDamaged = block instanceof Error
  // The ids of a merged block have gaps.
  if (!isDamaged && (block.isMerged || value.length <= lagStepBytes)) {
    const index = block.indexOf(id + 1n)
    return { id: block.idAt(index), sequence: block.firstSequence + index }
  }
  const { firstId, firstSequence } = isDamaged
    ? latestStartOf(await damageAround(store, { topic, lastId }))
    : block
  const start = { firstId, firstSequence }
  sharedCounts?.largeBlocks.set(topic, new Map(large).set(lastId, start))
  return eventIn(start, id)
}

/** The first event after an id, among events whose ids have no gaps. */
function eventIn({ firstId, firstSequence }: BlockStart, id: bigint): NextEvent {
  const nextId = id < firstId ? firstId : id + 1n
  return { id: nextId, sequence: firstSequence + Number(nextId - firstId) }
}

/**
 * Assumes that the ids of damaged events have no gaps, which is true within a block that was not merged. Otherwise
 * some of them lie earlier than assumed, so a count may be too high.
 */
function latestStartOf({ firstSequence, lastSequence, lastId }: DamagedRange): BlockStart {
  return { firstId: lastId - BigInt(lastSequence - firstSequence), firstSequence }
}
