/**
 * What the log keeps in memory of each topic in use: its record and its end. Loading a state means to read these from
 * the store. The store's event index, if it has one, tells the last block at once; otherwise iterators search for it.
 *
 * The *time index* has an entry for each interval of time in which a topic got events: the last event, and the payload
 * bytes up to it. Its last entry is a second witness of the topic's end.
 */
import type { EventReference } from '../../contract/api/cursor-api.js'
import { type Block, blockHeaderBytes, payloadBytesInBlock } from '../../contract/format/block.js'
import { damageError } from '../../contract/errors.js'
import {
  type TimeIndexEntry,
  decodeTimeIndexEntry,
  intervalStart,
} from '../format/time-index-entry.js'
import { type Keyspaces, trailingId, within } from '../store/keyspace.js'
import {
  restingTopicsMax,
  shortTopicBytesMax,
  shortTopicEventsMax,
  topicStatesMax,
} from './tuning.js'
import { LoadedStates } from './loaded-states.js'
import { RestingTopics } from './resting-topics.js'
import { beyondAllIds } from '../../contract/arguments/position.js'
import type { EventSearch, FoundEvents } from '../store/event-index.js'
import { nameBytes } from '../../contract/arguments/names.js'
import type { Store } from '../store/store.js'
import { blockAt, decoded, reading } from '../store/stored-entry.js'
import {
  type TopicRecord,
  decodeTopicRecord,
  nothingTrimmed,
} from '../../contract/format/topic-record.js'
import type { StoreEntry } from '../store/store-scan.js'

export interface FirstEvent extends EventReference {
  /** The last trimmed event when this one was looked up. */
  readonly trimmedId: bigint
  /** Payload bytes of trimmed events that are still in the block. */
  readonly trimmedBytes: number
}

/** A block from which a later search by sequence can start. */
export type Landmark = Pick<Block, 'lastId' | 'firstSequence' | 'count'>

/**
 * The state of a topic that appends and reads need, as of the last commit. It keeps no keys, because one byte array
 * takes more memory than all its fields.
 */
export class TopicState {
  readonly topic: string
  /** Undefined while the topic does not exist. */
  record: TopicRecord | undefined
  /** The last event ever appended; 0n and 0 before the first. */
  lastId = 0n
  lastSequence = 0
  /** Payload bytes of all events ever appended. */
  bytes = 0
  /** The first event that was not trimmed, if it was looked up. */
  first: FirstEvent | undefined
  /** Some blocks that searches by sequence have found. They are only hints, and may be gone. */
  landmarks: Landmark[] | undefined
  readonly #keyspaces: Keyspaces
  readonly #nameBytes: number

  constructor(topic: string, store: Store) {
    this.#nameBytes = nameBytes('topic', topic).length
    this.topic = topic
    this.#keyspaces = store.keyspaces
  }

  /** The prefix `topic:` in the events sublevel. */
  get eventsPrefix(): Uint8Array {
    return this.#keyspaces.events.topicPrefix(this.topic)
  }

  get timeIndexPrefix(): Uint8Array {
    return this.#keyspaces.index.topicPrefix(this.topic)
  }

  get trimmed(): TopicRecord['trimmed'] {
    return this.record?.trimmed ?? nothingTrimmed
  }

  eventKey(id: bigint): Uint8Array {
    return this.#keyspaces.events.topicKey(this.topic, this.#nameBytes, id)
  }

  indexKey(start: bigint): Uint8Array {
    return this.#keyspaces.index.topicKey(this.topic, this.#nameBytes, start)
  }

  /** Resets the state to that of a topic without events. */
  forget(): void {
    this.record = undefined
    this.landmarks = undefined
    this.lastId = 0n
    this.lastSequence = 0
    this.bytes = 0
  }
}

interface IndexedLog {
  readonly intervalNs: bigint
  lastId(): bigint
}

/** The states of the topics in use. */
export class TopicStates extends LoadedStates<TopicState> {
  readonly #store: Store
  readonly #log: IndexedLog
  /** A compact second cache for evicted states. */
  readonly #resting = new RestingTopics(restingTopicsMax)

  /** A load rejects with GOETHE_CORRUPT if nothing intact tells where the topic ends. */
  constructor(store: Store, log: IndexedLog) {
    super(topicStatesMax, (topic) => this.#read(topic))
    this.#store = store
    this.#log = log
  }

  override invalidate(topic: string): void {
    super.invalidate(topic)
    this.#resting.delete(topic)
  }

  protected override onEvicted(state: TopicState): void {
    this.#resting.add(state)
  }

  protected override readNow(topic: string): TopicState | undefined {
    const store = this.#store
    const state = new TopicState(topic, store)
    if (this.#resting.moveInto(state)) return state
    // A short read may load a hundred states together, and each search may wait for the disk.
    if (store.dueTurn() !== undefined) return undefined
    const lastId = lastBlockIn(store.eventIndex?.findNow(lastBlockOf(topic)))
    if (lastId === undefined) return undefined
    const keys = this.#keysOf(state, lastId)
    // The time index entry must name the last block.
    const values = store.getNow(keys, keys[1])
    return values && takeRecords(state, lastId, values)
  }

  /** The keys of the topic's record, and of the time index entry of its last block if it has one. */
  #keysOf(state: TopicState, lastId: bigint): Uint8Array[] {
    const record = this.#store.keyspaces.topics.key(state.topic)
    if (lastId === 0n) return [record]
    return [record, state.indexKey(intervalStart(lastId, this.#log.intervalNs))]
  }

  async #read(topic: string): Promise<TopicState> {
    const store = this.#store
    const state = new TopicState(topic, store)
    const lastId = lastBlockIn(await store.eventIndex?.find(lastBlockOf(topic)))
    if (lastId === undefined) return this.#search(state)
    if (takeRecords(state, lastId, await store.getMany(this.#keysOf(state, lastId)))) return state
    await this.#search(state)
    // A search cannot tell a lost key from one that never existed. The block may also have been removed meanwhile.
    if (state.lastId >= lastId) return state
    if (lastBlockIn(await store.eventIndex?.find(lastBlockOf(topic))) !== lastId) return state
    const error = damageError(`The records of topic '${topic}' are missing`, { details: { topic } })
    store.noteDamage(error)
    throw error
  }

  /** Finds the end of a topic without the event index. */
  async #search(state: TopicState): Promise<TopicState> {
    const store = this.#store
    const { topic } = state
    const recordKey = store.keyspaces.topics.key(topic)
    const bytes = await store.get(recordKey)
    if (bytes === undefined) {
      await checkHasNoEvents(store, state, recordKey)
      return state
    }
    state.record = reading('topics', recordKey, topic, () => decodeTopicRecord(bytes))
    // Reads the time index first: a commit between the two reads then makes the block newer than the
    // index, never older.
    const lastIndex = await this.#lastTimeIndexEntry(state)
    const entry =
      lastIndex && reading('index', lastIndex[0], topic, () => decodeTimeIndexEntry(lastIndex[1]))
    state.bytes = (entry ?? state.trimmed).bytes
    findEnd(state, entry, await store.first(within(state.eventsPrefix), { reverse: true }))
    return state
  }

  /** A read by key costs a fraction of a search, and most topics in use have an event in the last interval. */
  async #lastTimeIndexEntry(state: TopicState): Promise<StoreEntry | undefined> {
    const key = state.indexKey(intervalStart(this.#log.lastId(), this.#log.intervalNs))
    const value = await this.#store.get(key)
    if (value !== undefined) return [key, value]
    return this.#store.first(within(state.timeIndexPrefix), { reverse: true })
  }
}

function lastBlockOf(topic: string): EventSearch {
  return { topic, items: undefined, from: beyondAllIds, reverse: true, limit: 1, withBytes: false }
}

/** The last id of the block that was found; 0n if there is none, and undefined if the event index cannot tell. */
function lastBlockIn(found: FoundEvents | undefined): bigint | undefined {
  return found && (found.hits[0]?.id ?? (found.next === undefined ? 0n : undefined))
}

/** Returns undefined unless the records agree that the topic ends with this block. */
function takeRecords(
  state: TopicState,
  lastId: bigint,
  [recordBytes, entryBytes]: readonly (Uint8Array | undefined)[],
): TopicState | undefined {
  if (lastId === 0n) return recordBytes === undefined ? state : undefined
  const record = recordBytes && decoded(() => decodeTopicRecord(recordBytes))
  const entry = entryBytes && decoded(() => decodeTimeIndexEntry(entryBytes))
  if (record === undefined || record instanceof Error || entry instanceof Error) return undefined
  if (entry?.lastId !== lastId || record.trimmed.id >= lastId) return undefined
  state.record = record
  state.lastId = lastId
  state.lastSequence = entry.lastSequence
  state.bytes = entry.bytes
  return state
}

/** Sets the last event of a topic. */
function findEnd(
  state: TopicState,
  entry: TimeIndexEntry | undefined,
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
    // The time index also knows where a damaged block ends.
    if (entry?.lastId === trailingId(key)) return entry
    throw block
  })
  state.lastId = end.lastId
  state.lastSequence = end.lastSequence
}

/** Throws GOETHE_CORRUPT if a topic without a record has events. */
async function checkHasNoEvents(
  store: Store,
  state: TopicState,
  recordKey: Uint8Array,
): Promise<void> {
  const event = await store.first(within(state.eventsPrefix))
  // Reads the record again, because the topic may have been created between the two reads.
  if (event === undefined || (await store.get(recordKey)) !== undefined) return
  throw damageError(`Topic '${state.topic}' has events, but its topic record is missing`, {
    details: { topic: state.topic },
  })
}

/**
 * Compares the last block with the time index, which also knows the last event, to notice a missing
 * block.
 */
function checkEnd(
  state: TopicState,
  entry: TimeIndexEntry,
  lastBlockKey: Uint8Array | undefined,
): void {
  const lastId = lastBlockKey === undefined ? state.lastId : trailingId(lastBlockKey)
  if (lastId >= entry.lastId) return
  throw damageError(
    `The last events of topic '${state.topic}' are missing, up to sequence ${entry.lastSequence}`,
    { details: { topic: state.topic } },
  )
}

/** True if a topic is short enough to be read through the event index. */
export function isShort({ lastSequence, bytes, trimmed }: TopicState): boolean {
  return (
    lastSequence - trimmed.sequence <= shortTopicEventsMax &&
    bytes - trimmed.bytes <= shortTopicBytesMax
  )
}

/** The size of a block with a single event, whose payload has the topic's average size. */
export function loneBlockBytes({ lastSequence, bytes, trimmed }: TopicState): number {
  const average = (bytes - trimmed.bytes) / Math.max(lastSequence - trimmed.sequence, 1)
  return blockHeaderBytes + payloadBytesInBlock(Math.max(Math.ceil(average), 0))
}
