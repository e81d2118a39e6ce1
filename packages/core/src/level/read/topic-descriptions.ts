/** Describes topics. A list asks for many neighbours at once, and one scan of the time index answers for them. */
import type { EventPlace, TopicDescription } from '../../contract/api/topic-api.js'
import { isGoetheError } from '../../contract/errors.js'
import type { TimeLists } from '../../contract/time/time-source.js'
import { TopicState, type TopicStates } from '../state/topic-state.js'
import { compareBytes, within } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import type { StoreEntry } from '../store/store-scan.js'
import type { Positions } from './positions.js'
import { readTimeIndexEntry } from './time-index.js'
import { describeTopic, existingTopic } from './topic-catalog.js'
import { topicRecords } from '../store/topic-records.js'

/** Fewer topics are not worth a scan. */
const topicsMin = 8

/** To scan so many entries costs about as much as to load a topic. */
const entriesPerTopic = 32

/** Steady trims must not keep a description from ending. */
const attemptsMax = 8

export class TopicDescriptions {
  readonly #store: Store
  readonly #states: TopicStates
  /** The index of the events whose times are out of order. */
  readonly #lists: TimeLists
  readonly #positions: Positions
  /** The topics that wait for a shared scan, which begins in the next microtask. */
  #next: { topics: Set<string>; found: Promise<Map<string, TopicState>> } | undefined

  constructor(store: Store, states: TopicStates, lists: TimeLists, positions: Positions) {
    this.#store = store
    this.#states = states
    this.#lists = lists
    this.#positions = positions
  }

  /** Rejects with GOETHE_TOPIC_NOT_FOUND. For a topic with events out of order, the result needs `withTimeSpan`. */
  async describe(topic: string): Promise<TopicDescription> {
    const topics = { type: 'topic', topic } as const
    const lists = this.#lists
    for (let attempt = 1; ; attempt++) {
      const order = lists.orderOf(topics)
      const wasInOrder =
        order === 'unknown'
          ? (await lists.disorderedTopics(topics, 1)).length === 0
          : order === 'ordered'
      const scanned =
        this.#states.peek(topic) === undefined ? await this.#scanned(topic) : undefined
      const state = scanned ?? (await existingTopic(this.#states, topic))
      const description = await describeTopic(this.#store, state)
      const { first, last } = description
      if (first === undefined || (wasInOrder && lists.orderOf(topics) === 'ordered'))
        return description
      description.earliestTime = description.latestTime = undefined
      const hasFirst = await this.#setTime(topic, first)
      const hasLast = await this.#setTime(topic, last)
      if ((hasFirst && hasLast) || attempt === attemptsMax) return description
      // The state of the topic has the trim only once its write has ended.
      await this.#store.written()
    }
  }

  /** Resolves with false if a trim has removed the event meanwhile. A damaged one keeps the time of its id. */
  async #setTime(topic: string, described: EventPlace): Promise<boolean> {
    try {
      const event = await this.#positions.readOne(topic, described.id)
      if (event !== undefined) described.time = event.time
      return event !== undefined
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_CORRUPT')) return true
      throw error
    }
  }

  async #scanned(topic: string): Promise<TopicState | undefined> {
    if (this.#next === undefined) {
      const topics = new Set<string>()
      const found = Promise.resolve().then(() => {
        this.#next = undefined
        // After an error each topic is loaded by itself, so that only a damaged one fails.
        return scanStates(this.#store, topics).catch(() => new Map<string, TopicState>())
      })
      this.#next = { topics, found }
    }
    this.#next.topics.add(topic)
    return (await this.#next.found).get(topic)
  }
}

/** The states of those topics that a scan of limited length finds. Later writes do not change them. */
async function scanStates(
  store: Store,
  topics: ReadonlySet<string>,
): Promise<Map<string, TopicState>> {
  const states = new Map<string, TopicState>()
  if (topics.size < topicsMin) return states
  const entries = await lastEntries(store, topics)
  for (const [topic, record] of await topicRecords(store, [...entries.keys()])) {
    const last = readTimeIndexEntry(topic, ...entries.get(topic)!)
    // The topic was trimmed or created again since the scan.
    if (last.lastId < record.createdId || last.lastId <= record.trimmed.id) continue
    states.set(topic, Object.assign(new TopicState(topic, store), last, { record }))
  }
  return states
}

async function lastEntries(
  store: Store,
  topics: ReadonlySet<string>,
): Promise<Map<string, StoreEntry>> {
  const { index } = store.keyspaces
  const prefixes = Array.from(topics, (topic) => index.topicPrefix(topic)).sort(compareBytes)
  const range = { gte: prefixes[0]!, lt: within(prefixes.at(-1)!).lt }
  const entries = new Map<string, StoreEntry>()
  let left = topics.size * entriesPerTopic
  for await (const entry of store.scan(range, { limit: left })) {
    const topic = index.topic(entry[0])
    // The topic at which the scan stops may have more entries.
    if (--left === 0) entries.delete(topic)
    else if (topics.has(topic)) entries.set(topic, entry)
  }
  return entries
}
