/** Loads a short topic as a whole, as an application does before each decision. */
import type { AbortSignalLike } from '../api/abort-signal.js'
import type { LogEvent } from '../api/log-event.js'
import type { Block } from '../format/block.js'
import { JoinedBlocks } from '../format/joined-blocks.js'
import type { ErasedTopics } from '../state/erased-topics.js'
import { type TopicState, type TopicStates, isShort } from '../state/topic-state.js'
import type { ReadCaches } from '../state/read-caches.js'
import { namedEventsMax } from '../limits.js'
import { keysOfBlockIds, withBlockIds } from '../format/block-ids.js'
import type { Store } from '../store/store.js'
import type { StoreEntry } from '../store/store-scan.js'
import { blockAt } from '../store/stored-entry.js'
import { firstKeptId } from './topic-scan.js'

interface LoadContext {
  store: Store
  states: TopicStates
  caches: ReadCaches
  erased: ErasedTopics
}

/**
 * Resolves with undefined if this needs a scan: because the topic is long or damaged, or has changed meanwhile.
 * If it reads the store, `onRead` gets blocks that nobody else has.
 */
export function loadShortTopic(
  { states, caches }: LoadContext,
  topic: string,
  onRead?: (blocks: Block[], state: TopicState) => void,
): Promise<JoinedBlocks | undefined> {
  return caches.topics.load(topic, async () => {
    const { state, entries } = await states.loadWithEntries(topic)
    const blocks = entries && wholeTopic(state, entries)
    if (blocks === undefined) return undefined
    const joined = new JoinedBlocks(topic)
    joined.add(...blocks)
    // The next append stores them, also if an earlier version has written the topic.
    if (state.lastSequence < namedEventsMax)
      state.earlierBlocks = withBlockIds([], ...blocks.slice(0, -1).map(({ lastId }) => lastId))
    onRead?.(blocks, state)
    return joined
  })
}

/** The events of a short topic that is not in memory. Resolves with undefined if this needs a reader. */
export function loadEvents(
  context: LoadContext,
  topic: string,
  signal: AbortSignalLike | undefined,
): LogEvent[] | Promise<LogEvent[] | undefined> {
  return namedEvents(context, topic) ?? scannedEvents(context, topic, signal)
}

async function scannedEvents(
  context: LoadContext,
  topic: string,
  signal: AbortSignalLike | undefined,
): Promise<LogEvent[] | undefined> {
  const erasures = context.erased.count
  let events: LogEvent[] | undefined
  await loadShortTopic(context, topic, (blocks, state) => {
    events = eventsOf(state, blocks)
  })
  return context.erased.count === erasures && !signal?.aborted ? events : undefined
}

/** Needs no iterator. Undefined unless the index names all blocks, and the store answers at once. */
function namedEvents(
  { store, states, caches }: LoadContext,
  topic: string,
): LogEvent[] | undefined {
  const known = states.peek(topic)
  const state = known ?? states.indexedNow(topic)
  if (state?.record === undefined || state.lastSequence > namedEventsMax || !isShort(state))
    return undefined
  const keys = keysOfBlockIds(state.eventsPrefix, state.earlierBlocks ?? [])
  keys.push(state.eventKey(state.lastId))
  const values = store.getNow(keys)
  if (values === undefined) return undefined
  const entries: StoreEntry[] = []
  for (let at = 0; at < keys.length; at++) if (values[at]) entries.push([keys[at]!, values[at]!])
  const blocks = wholeTopic(state, entries)
  if (blocks === undefined || (known === undefined && !states.offer(topic, state))) return undefined
  caches.topics.set(topic, blocks)
  return eventsOf(state, blocks)
}

function eventsOf(state: TopicState, blocks: readonly Block[]): LogEvent[] {
  const firstId = firstKeptId(state)
  const events: LogEvent[] = []
  for (const block of blocks) {
    for (const event of block.events()) if (event.id >= firstId) events.push(event)
  }
  return events
}

/** Undefined unless the blocks are intact, and have every event that the state knows. */
function wholeTopic(
  { topic, trimmed, lastId }: TopicState,
  entries: StoreEntry[],
): Block[] | undefined {
  const blocks: Block[] = []
  let next = trimmed.sequence + 1
  for (const entry of entries) {
    const block = blockAt(topic, entry[0], entry[1])
    if (block instanceof Error) return undefined
    // The first block may begin with trimmed events.
    if (blocks.length === 0 ? block.firstSequence > next : block.firstSequence !== next)
      return undefined
    next = block.lastSequence + 1
    blocks.push(block)
  }
  return (blocks.at(-1)?.lastId ?? trimmed.id) === lastId ? blocks : undefined
}
