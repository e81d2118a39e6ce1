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

export async function countAfter(
  store: Store,
  states: TopicStates,
  selector: CheckedTopics,
  id: bigint,
): Promise<number> {
  let count = 0
  for await (const topic of await topicsToCount(store, selector, id)) {
    const state = await states.load(topic)
    if (state.lastId > id) count += await countInTopic(store, state, id)
  }
  return count
}

async function topicsToCount(
  store: Store,
  selector: CheckedTopics,
  id: bigint,
): Promise<Iterable<string> | AsyncIterable<string>> {
  if (selector.type === 'topic') return [selector.topic]
  if (selector.type === 'list') return selector.topics
  return (await topicsAfter(store, selector, id)) ?? allTopics(store, selector)
}

/**
 * The topics with events after an id, as the commits after it name them; undefined if there are so
 * many commits that it is faster to look at each topic.
 */
async function topicsAfter(
  store: Store,
  selector: Several,
  id: bigint,
): Promise<Set<string> | undefined> {
  const { commits } = store.keyspaces
  const range = { ...commits.range(), gte: commits.idKey(id + 1n) }
  const topics = new Set<string>()
  let count = 0
  for await (const entry of store.scan(range, { limit: lagCommitsMax + 1 })) {
    if (++count > lagCommitsMax) return undefined
    for (const { topic, lastId } of await blocksOfCommit(store, entry)) {
      if (lastId > id && selector.matches(topic)) topics.add(topic)
    }
  }
  return topics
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
