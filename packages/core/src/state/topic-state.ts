import type { EventReference } from '../api/cursor-api.js'
import type { Block } from '../format/block.js'
import type { BlockIds } from '../format/block-ids.js'
import { damageError } from '../errors.js'
import { type IndexEntry, decodeIndexEntry, intervalStart } from '../format/index-entry.js'
import { appendId, trailingId, within } from '../store/keyspace.js'
import { shortTopicBytesMax, shortTopicEventsMax, topicStatesMax } from '../limits.js'
import { LoadedStates } from './loaded-states.js'
import { nameBytes } from '../arguments/names.js'
import type { Store } from '../store/store.js'
import { blockAt, decoded, reading } from '../store/stored-entry.js'
import { type TopicRecord, decodeTopicRecord, nothingTrimmed } from '../format/topic-record.js'
import type { StoreEntry } from '../store/store-scan.js'
import { readSmallRange } from '../store/small-range.js'
import { type IndexedLog, TopicCensus } from './topic-census.js'

export interface FirstEvent extends EventReference {
  /** The last trimmed event when this one was looked up. */
  readonly trimmedId: bigint
  /** Payload bytes of trimmed events that are still in the block. */
  readonly trimmedBytes: number
}

export type Landmark = Pick<Block, 'lastId' | 'firstSequence' | 'count'>

/** The state of a topic that appends and reads need, as of the last commit. */
export class TopicState {
  readonly topic: string
  /** The prefix `topic:` in the events sublevel, and in the index. */
  readonly eventsPrefix: Uint8Array
  readonly indexPrefix: Uint8Array
  /** Undefined while the topic does not exist. */
  record: TopicRecord | undefined
  /** The last event ever appended; 0n and 0 before the first. */
  lastId = 0n
  lastSequence = 0
  /** Payload bytes of all events ever appended. */
  bytes = 0
  /** See `IndexEntry`. */
  earlierBlocks: BlockIds | undefined
  /** The first event that was not trimmed, if it was looked up. */
  first: FirstEvent | undefined
  /** Some blocks that searches by sequence have found. They are only hints, and may be gone. */
  landmarks: Landmark[] | undefined

  constructor(topic: string, store: Store) {
    const name = nameBytes('topic', topic)
    this.topic = topic
    this.eventsPrefix = store.keyspaces.events.topicPrefix(name)
    this.indexPrefix = store.keyspaces.index.topicPrefix(name)
  }

  get trimmed(): TopicRecord['trimmed'] {
    return this.record?.trimmed ?? nothingTrimmed
  }

  eventKey(id: bigint): Uint8Array {
    return appendId(this.eventsPrefix, id)
  }

  indexKey(start: bigint): Uint8Array {
    return appendId(this.indexPrefix, start)
  }

  /** Resets the state to that of a topic without events. */
  forget(): void {
    this.record = undefined
    this.landmarks = undefined
    this.earlierBlocks = undefined
    this.lastId = 0n
    this.lastSequence = 0
    this.bytes = 0
  }
}

/** The states of the topics in use. */
export class TopicStates extends LoadedStates<TopicState> {
  readonly census: TopicCensus
  readonly #store: Store
  readonly #log: IndexedLog

  /** A load rejects with GOETHE_CORRUPT if nothing intact tells where the topic ends. */
  constructor(store: Store, log: IndexedLog) {
    super(topicStatesMax, (topic) => this.#read(topic, (state) => this.#lastBlock(state)))
    this.census = new TopicCensus(store, log)
    this.#store = store
    this.#log = log
  }

  /**
   * The state of a topic as its record and the index tell it, if the store answers at once. The caller
   * compares it with the blocks, and may `offer` it in the same turn.
   */
  indexedNow(topic: string): TopicState | undefined {
    const store = this.#store
    const state = new TopicState(topic, store)
    const [last, before] = this.#lastIntervals(state)
    const found = store.getNow([store.keyspaces.topics.key(topic), state.indexKey(last!)])
    if (found?.[0] === undefined) return undefined
    let value = found[1]
    if (before !== undefined) value ??= store.getNow([state.indexKey(before)])?.[0]
    if (value === undefined) return undefined
    const record = decoded(() => decodeTopicRecord(found[0]!))
    const entry = decoded(() => decodeIndexEntry(value))
    if (record instanceof Error || entry instanceof Error) return undefined
    state.record = record
    state.lastId = entry.lastId
    state.lastSequence = entry.lastSequence
    state.bytes = entry.bytes
    state.earlierBlocks = entry.earlierBlocks
    return state
  }

  /** Also reads the `events` entries if the topic is short. They save the search for its last block. */
  async loadWithEntries(
    topic: string,
  ): Promise<{ state: TopicState; entries: StoreEntry[] | undefined }> {
    let found: { state: TopicState; entries: StoreEntry[] | undefined } | undefined
    const lastBlock = async (state: TopicState): Promise<StoreEntry | undefined> => {
      found = { state, entries: await this.#entries(state) }
      return found.entries === undefined ? this.#lastBlock(state) : found.entries.at(-1)
    }
    const state = await this.load(topic, () => this.#read(topic, lastBlock))
    if (found?.state === state) return found
    return { state, entries: state.record === undefined ? [] : await this.#entries(state) }
  }

  /** A new topic needs no more than one look at its record. */
  protected override readNow(topic: string): TopicState | undefined {
    const store = this.#store
    const state = new TopicState(topic, store)
    if (!this.census.excludes(state.indexPrefix)) return undefined
    const found = store.getNow([store.keyspaces.topics.key(topic)])
    return found && found[0] === undefined ? state : undefined
  }

  async #read(
    topic: string,
    lastBlock: (state: TopicState) => Promise<StoreEntry | undefined>,
  ): Promise<TopicState> {
    const store = this.#store
    const state = new TopicState(topic, store)
    const recordKey = store.keyspaces.topics.key(topic)
    const bytes = await store.get(recordKey)
    if (bytes === undefined) {
      if (this.census.excludes(state.indexPrefix)) return state
      await checkUnborn(store, state, recordKey)
      await this.census.noteSearch()
      return state
    }
    state.record = reading('topics', recordKey, topic, () => decodeTopicRecord(bytes))
    // Reads the index first: a commit between the two reads then makes the block newer than the
    // index, never older.
    const lastIndex = await this.#lastIndexEntry(state)
    const entry =
      lastIndex && reading('index', lastIndex[0], topic, () => decodeIndexEntry(lastIndex[1]))
    state.earlierBlocks = entry?.earlierBlocks
    state.bytes = (entry ?? state.trimmed).bytes
    state.lastSequence = Math.max(entry?.lastSequence ?? 0, state.trimmed.sequence)
    findEnd(state, entry, await lastBlock(state))
    return state
  }

  /** The intervals that probably have the last index entry of a topic, the latest first. It has no later one. */
  #lastIntervals({ indexPrefix }: TopicState): bigint[] {
    const known = this.census.lastInterval(indexPrefix)
    if (known !== undefined) return [known]
    const { intervalNs } = this.#log
    const last = intervalStart(this.#log.lastId(), intervalNs)
    return last > 0n ? [last, last - intervalNs] : [last]
  }

  /** A read by key costs a fraction of a search. */
  async #lastIndexEntry(state: TopicState): Promise<StoreEntry | undefined> {
    for (const start of this.#lastIntervals(state)) {
      const key = state.indexKey(start)
      const value = await this.#store.get(key)
      if (value !== undefined) return [key, value]
    }
    await this.census.noteSearch()
    return this.#store.first(within(state.indexPrefix), { reverse: true })
  }

  #lastBlock({ eventsPrefix }: TopicState): Promise<StoreEntry | undefined> {
    return this.#store.first(within(eventsPrefix), { reverse: true })
  }

  #entries(state: TopicState): Promise<StoreEntry[] | undefined> | undefined {
    if (!isShort(state)) return undefined
    const { eventsPrefix, lastSequence, trimmed } = state
    // LevelDB would otherwise walk through everything that trims have deleted.
    const range = { gte: state.eventKey(trimmed.id), lt: within(eventsPrefix).lt }
    return readSmallRange(this.#store, range, lastSequence - trimmed.sequence)
  }
}

/** Sets the last event of a topic. */
function findEnd(
  state: TopicState,
  entry: IndexEntry | undefined,
  lastBlock: StoreEntry | undefined,
): void {
  state.lastId = state.trimmed.id
  state.lastSequence = state.trimmed.sequence
  if (entry !== undefined) checkEnd(state, entry, lastBlock?.[0])
  if (lastBlock === undefined) return
  const [key, value] = lastBlock
  const end = reading('events', key, state.topic, () => {
    const block = blockAt(state.topic, key, value)
    if (!(block instanceof Error)) return block
    // The index also knows where a damaged block ends.
    if (entry?.lastId === trailingId(key)) return entry
    throw block
  })
  state.lastId = end.lastId
  state.lastSequence = end.lastSequence
}

/** Throws GOETHE_CORRUPT if a topic without a record has events. */
async function checkUnborn(store: Store, state: TopicState, recordKey: Uint8Array): Promise<void> {
  const event = await store.first(within(state.eventsPrefix))
  // Reads the record again, because the topic may have been created between the two reads.
  if (event === undefined || (await store.get(recordKey)) !== undefined) return
  throw damageError(`Topic '${state.topic}' has events, but its topic record is missing`, {
    details: { topic: state.topic },
  })
}

/**
 * Compares the last block with the index, which also knows the last event, to notice a missing
 * block.
 */
function checkEnd(
  state: TopicState,
  entry: IndexEntry,
  lastBlockKey: Uint8Array | undefined,
): void {
  const lastId = lastBlockKey === undefined ? state.lastId : trailingId(lastBlockKey)
  if (lastId >= entry.lastId) return
  throw damageError(
    `The last events of topic '${state.topic}' are missing, up to sequence ${entry.lastSequence}`,
    { details: { topic: state.topic } },
  )
}

/** True if a topic is short enough to be read and kept as a whole, as far as its state tells. */
export function isShort({ lastSequence, bytes, trimmed }: TopicState): boolean {
  return (
    lastSequence - trimmed.sequence <= shortTopicEventsMax &&
    bytes - trimmed.bytes <= shortTopicBytesMax
  )
}
