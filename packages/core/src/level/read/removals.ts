/**
 * Tells whether topics have lost events, so that a folded state or a cached result can be used again. It stores
 * nothing, and listens to the store only after the first question. It answers in two ways:
 *
 * - Within this process, `mark` returns a count of removals, and `hasSince` tells whether later ones concern some
 *   topics.
 * - For a state that is kept elsewhere, `versionOf` returns a text that changes with each removal from its topics.
 *
 * An erasure is a redaction or the deletion of a topic. A trim is a removal too, but no erasure.
 */
import { type CheckedTopics, readsTopic } from '../../contract/arguments/position.js'
import { contentHash } from '../../contract/format/content-hash.js'
import { decodeTopicRecord } from '../../contract/format/topic-record.js'
import { isOwnTopic } from '../../contract/format/own-records.js'
import {
  type Completeness,
  kindOfRetentions,
  namedTopics,
  textOfCompleteness,
} from '../../contract/history/completeness.js'
import { isBytes } from '../../contract/support/kinds.js'
import { removalSelectorsMax, removalTopicsMax } from './tuning.js'
import type { RemovalFeed } from '../../contract/read/range-source.js'
import { ErasedTopics } from '../state/erased-topics.js'
import type { TopicState, TopicStates } from '../state/topic-state.js'
import type { EarlyRetentions } from '../store/early-retentions.js'
import { reading } from '../store/stored-entry.js'
import { topicRange } from './topic-catalog.js'
import type { WrittenOperation } from '../store/database.js'
import { type PendingErasure, nameStartOfSpan } from '../store/erasure-records.js'
import { within } from '../store/keyspace.js'
import { randomLogId } from '../store/meta.js'
import type { Store } from '../store/store.js'
import { bytesOfText } from '../../contract/text/utf8.js'

interface Version {
  readonly topics: CheckedTopics
  /** A hash of the stored notes of redactions. All members and openings of a log agree on it. */
  redactions: Promise<string> | undefined
  /** Lasts until the next removal. It is random, because a counter would tell of other topics. */
  name: string | undefined
  /** Only for a prefix: one of its topics that lacks its first event. */
  trimmedTopic: Promise<string | undefined> | undefined
}

interface TopicFacts {
  readonly states: TopicStates
  readonly earlyRetentions: EarlyRetentions
}

export class Removals implements RemovalFeed {
  listener: RemovalFeed['listener']
  readonly #store: Store
  readonly #logId: string
  readonly #onErasure: () => void
  readonly #recent = new ErasedTopics()
  readonly #ofTopic = new Map<string, Version>()
  readonly #ofSeveral = new Map<string, Version>()
  #isListening = false
  #isClosed = false

  /** `onErasure` is called when copies of events must leave the memory: after an erasure, and when the log closes. */
  constructor(store: Store, logId: string, onErasure: () => void) {
    this.#onErasure = onErasure
    this.#store = store
    this.#logId = logId
  }

  /** False if a read may have seen a removal that the store has not reported yet. */
  get isSettled(): boolean {
    return !this.#store.mayHideTrim
  }

  mark(): number {
    if (!this.#isListening && !this.#isClosed) this.#store.root.on('write', this.#onWrite)
    this.#isListening = true
    return this.#recent.count
  }

  hasSince(mark: number, topics: CheckedTopics): boolean {
    const filter = topics.type === 'topic' ? topics.topic : topics.matches
    return this.#isClosed || this.#recent.hasSince(mark, filter)
  }

  async settle(): Promise<void> {
    await this.#store.confirm()
    if (this.#store.isDeleting) await this.#store.written()
  }

  /**
   * Returns the hash of the redactions, a dot, the version's name, and whether the topics still have all their events.
   * It covers each removal that a read has met before the call.
   */
  async versionOf(topics: CheckedTopics, facts: TopicFacts): Promise<string> {
    this.mark()
    await this.settle()
    const version = this.#version(topics)
    const name = (version.name ??= randomLogId().slice(-17))
    try {
      const redactions = await (version.redactions ??= this.#hashRedactions(topics))
      return `${redactions}.${name}${textOfCompleteness(await this.completenessOf(topics, facts))}`
    } catch (error) {
      version.redactions = undefined
      throw error
    }
  }

  async completenessOf(topics: CheckedTopics, facts: TopicFacts): Promise<Completeness> {
    this.mark()
    if (this.#store.isDeleting) await this.#store.written()
    if (topics.type !== 'prefix') {
      const named: TopicState[] = []
      for (const topic of namedTopics(topics))
        named.push(facts.states.peek(topic) ?? (await facts.states.load(topic)))
      return completenessOfStates(named, facts.earlyRetentions)
    }
    const version = this.#version(topics)
    try {
      const trimmedTopic = await (version.trimmedTopic ??= this.#findTrimmed(topics))
      return { trimmedTopic, retention: 'none' }
    } catch (error) {
      version.trimmedTopic = undefined
      throw error
    }
  }

  noteErasure({ spans }: PendingErasure): void {
    if (spans === undefined) {
      // A replica that jumps to a checkpoint does not learn which events were erased.
      this.#recent.noteAll()
      this.#onErasure()
      return
    }
    // A span with a name stands for scheduled events, which no read has.
    for (const span of spans) if (nameStartOfSpan(span) === undefined) this.#note(span.topic, true)
  }

  close(): void {
    this.#isClosed = true
    this.#store.root.off('write', this.#onWrite)
    this.listener?.clear()
    this.#onErasure()
  }

  readonly #onWrite = (operations: WrittenOperation[]): void => {
    const { topics } = this.#store.keyspaces
    for (const { type, encodedKey: key, encodedValue: value } of operations) {
      if (!isBytes(key) || !topics.owns(key)) continue
      // In the result of several batches, a pending erasure may have come and gone.
      const isErasure = type === 'del' || operations[0]!.isResult === true
      if (isErasure || decodeTopicRecord(value as Uint8Array).trimmed.id > 0n)
        this.#note(topics.text(key), isErasure)
    }
  }

  #note(topic: string, isErasure: boolean): void {
    this.#recent.note(topic)
    for (const version of [this.#ofTopic.get(topic), ...this.#ofSeveral.values()]) {
      if (version === undefined || !readsTopic(version.topics, topic)) continue
      version.name = undefined
      if (isErasure) version.redactions = version.trimmedTopic = undefined
      // The topics with the state of Durable Streams (`isOwnTopic`) do not make a prefix incomplete.
      else if (!isOwnTopic(topic)) version.trimmedTopic = Promise.resolve(topic)
    }
    this.listener?.noteRemoval(topic, isErasure)
    if (isErasure) this.#onErasure()
  }

  #version(topics: CheckedTopics): Version {
    const isOne = topics.type === 'topic'
    const versions = isOne ? this.#ofTopic : this.#ofSeveral
    const key = isOne ? topics.topic : nameStartsOf(topics).join('')
    let version = versions.get(key)
    if (version !== undefined) return version
    if (versions.size >= (isOne ? removalTopicsMax : removalSelectorsMax)) versions.clear()
    versions.set(
      key,
      (version = { topics, redactions: undefined, name: undefined, trimmedTopic: undefined }),
    )
    return version
  }

  async #findTrimmed(topics: CheckedTopics & { type: 'prefix' }): Promise<string | undefined> {
    const store = this.#store
    for await (const [key, value] of store.scan(topicRange(store, topics.prefix, undefined))) {
      const topic = store.keyspaces.topics.text(key)
      const { trimmed } = reading('topics', key, topic, () => decodeTopicRecord(value))
      if (trimmed.sequence > 0 && topics.matches(topic) && !isOwnTopic(topic)) return topic
    }
    return undefined
  }

  async #hashRedactions(topics: CheckedTopics): Promise<string> {
    const { meta } = this.#store.keyspaces
    let hash = contentHash(bytesOfText(this.#logId))
    let count = 0
    for (const start of nameStartsOf(topics)) {
      for await (const [, note] of this.#store.scan(within(meta.key(`redacted:${start}`)))) {
        hash = contentHash(note, hash)
        count++
      }
    }
    return `${count}-${hash.toString(16)}`
  }
}

function completenessOfStates(states: readonly TopicState[], early: EarlyRetentions): Completeness {
  const retentions = states.map(({ topic, record }) =>
    record === undefined ? early.byTopic.get(topic) : record.retention,
  )
  return {
    trimmedTopic: states.find(({ trimmed }) => trimmed.sequence > 0)?.topic,
    retention: kindOfRetentions(retentions),
  }
}

function nameStartsOf(topics: CheckedTopics): string[] {
  if (topics.type === 'prefix') return [topics.prefix]
  const names = topics.type === 'topic' ? [topics.topic] : topics.topics.toSorted()
  return names.map((name) => `${name}:`)
}
