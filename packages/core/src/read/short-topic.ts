/** Loads a short topic as a whole, as an application does before each decision. That takes one iterator. */
import type { AbortSignalLike } from '../api/abort-signal.js'
import type { LogEvent } from '../api/log-event.js'
import type { Block } from '../format/block.js'
import { JoinedBlocks } from '../format/joined-blocks.js'
import type { ErasedTopics } from '../state/erased-topics.js'
import type { TopicCache } from '../state/topic-cache.js'
import type { TopicState, TopicStates } from '../state/topic-state.js'
import type { StoreEntry } from '../store/store-scan.js'
import { blockAt } from '../store/stored-entry.js'
import { firstKeptId } from './topic-scan.js'

interface LoadContext {
  states: TopicStates
  topicCache: TopicCache
  erased: ErasedTopics
}

/**
 * Resolves with undefined if this needs a scan: because the topic is long or damaged, or has changed meanwhile.
 * If it reads the store, `onRead` gets blocks that nobody else has.
 */
export function loadShortTopic(
  { states, topicCache }: LoadContext,
  topic: string,
  onRead?: (blocks: Block[], state: TopicState) => void,
): Promise<JoinedBlocks | undefined> {
  return topicCache.load(topic, async () => {
    const { state, entries } = await states.loadWithEntries(topic)
    const blocks = entries && wholeTopic(state, entries)
    if (blocks === undefined) return undefined
    const joined = new JoinedBlocks(topic)
    joined.add(...blocks)
    onRead?.(blocks, state)
    return joined
  })
}

/** The events of a short topic that is not in memory. Resolves with undefined if this needs a reader. */
export async function loadEvents(
  context: LoadContext,
  topic: string,
  signal: AbortSignalLike | undefined,
): Promise<LogEvent[] | undefined> {
  const erasures = context.erased.count
  let events: LogEvent[] | undefined
  await loadShortTopic(context, topic, (blocks, state) => {
    const firstId = firstKeptId(state)
    events = []
    for (const block of blocks) {
      for (const event of block.events()) if (event.id >= firstId) events.push(event)
    }
  })
  return context.erased.count === erasures && !signal?.aborted ? events : undefined
}

/** Undefined unless the blocks are intact, and have every event that the state knows. */
function wholeTopic(
  { topic, trimmed, lastId }: TopicState,
  entries: StoreEntry[],
): Block[] | undefined {
  const blocks: Block[] = []
  let next = trimmed.sequence + 1
  for (const [key, value] of entries) {
    const block = blockAt(topic, key, value)
    if (block instanceof Error) return undefined
    // The first block may begin with trimmed events.
    if (blocks.length === 0 ? block.firstSequence > next : block.firstSequence !== next)
      return undefined
    next = block.lastSequence + 1
    blocks.push(block)
  }
  return (blocks.at(-1)?.lastId ?? trimmed.id) === lastId ? blocks : undefined
}
