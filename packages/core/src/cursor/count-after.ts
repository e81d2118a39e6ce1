/** Counts the events of several topics after an id, without reading all of them. */
import type { CheckedSelector, CheckedTopics } from '../arguments/position.js'
import { lagCommitsMax } from '../limits.js'
import { trailingId, within } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { blockAt } from '../store/stored-entry.js'
import { damageAround } from '../store/damaged-range.js'
import { blocksOfCommit } from '../store/commit-blocks.js'
import type { TopicState, TopicStates } from '../state/topic-state.js'

type Several = CheckedSelector & { type: 'prefix' }

interface Count {
  count: number
  /** True if there are further topics. */
  isPartial: boolean
  /** The commits and topics that the count has looked at. */
  steps: number
}

/** Looks at `stepsMax` commits at most, and at as many topics. */
export async function countAfter(
  store: Store,
  states: TopicStates,
  selector: CheckedTopics,
  id: bigint,
  stepsMax = Infinity,
): Promise<Count> {
  const counted: Count = { count: 0, isPartial: false, steps: 0 }
  let topics: Iterable<string> | AsyncIterable<string>
  if (selector.type === 'prefix') {
    const named = await topicsAfter(store, selector, id, Math.min(stepsMax, lagCommitsMax))
    counted.steps = named.commits
    topics = named.topics ?? allTopics(store, selector)
  } else topics = selector.type === 'topic' ? [selector.topic] : selector.topics
  let left = stepsMax
  for await (const topic of topics) {
    if (left-- === 0) return { ...counted, isPartial: true }
    counted.steps++
    const state = await states.load(topic)
    if (state.lastId > id) counted.count += await countInTopic(store, state, id)
  }
  return counted
}

/**
 * The topics with events after an id, as the commits after it name them; undefined if there are so
 * many commits that it is faster to look at each topic.
 */
async function topicsAfter(
  store: Store,
  selector: Several,
  id: bigint,
  commitsMax: number,
): Promise<{ topics: Set<string> | undefined; commits: number }> {
  const { commits } = store.keyspaces
  const range = { ...commits.range(), gte: commits.idKey(id + 1n) }
  const topics = new Set<string>()
  let count = 0
  for await (const entry of store.scan(range, { limit: commitsMax + 1 })) {
    if (++count > commitsMax) return { topics: undefined, commits: commitsMax }
    for (const { topic, lastId } of await blocksOfCommit(store, entry)) {
      if (lastId > id && selector.matches(topic)) topics.add(topic)
    }
  }
  return { topics, commits: count }
}

async function* allTopics(store: Store, { prefix }: Several): AsyncGenerator<string> {
  const { topics } = store.keyspaces
  const range = prefix === '' ? topics.range() : topics.rangeOf(prefix)
  for await (const [key] of store.scan(range, { keysOnly: true })) yield topics.text(key)
}

/** Sequences have no gaps, so the first event after the id tells how many there are. */
async function countInTopic(store: Store, state: TopicState, id: bigint): Promise<number> {
  const { lt } = within(state.eventsPrefix)
  const found = await store.first({ gte: state.eventKey(id + 1n), lt })
  if (found === undefined) return 0
  const [key, value] = found
  const { topic } = state
  const block = blockAt(topic, key, value)
  const next =
    block instanceof Error
      ? (await damageAround(store, { topic, lastId: trailingId(key) })).firstSequence
      : block.firstSequence + block.indexOf(id + 1n)
  const passed = Math.max(next - 1, state.trimmed.sequence)
  return Math.max(state.lastSequence - passed, 0)
}
