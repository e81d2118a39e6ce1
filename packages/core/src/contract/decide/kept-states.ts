/**
 * The cache of folded states behind the option `cache`, one for each log. Only copies go in and out.
 *
 * A state may hold data of events that are redacted or deleted later, so it must not stay for ever. An embedded log
 * reports its removals here. A client learns only of its own, so its states expire after two sweeps of a timer.
 */
import { shareTopic } from '../arguments/cursor-topics.js'
import type { FoldOptions } from '../api/decision-api.js'
import type { TopicSelector } from '../api/read-api.js'
import {
  type CheckedTopics,
  checkSelector,
  wholeLog,
  withLetters,
  readsTopic,
  topicsArgument,
} from '../arguments/position.js'
import { type Clock, systemClock } from '../clock.js'
import { keptSweepMs } from '../limits.js'
import { keptBytesMax, keptStatesMax, rereadEventsMax } from '../tuning.js'
import type { RemovalFeed } from '../read/range-source.js'
import { CacheSamples, type Sample } from './cache-samples.js'
import { statesOfLog } from './own-erasure.js'
import { copyState } from './state-copy.js'
import type { Start } from './tally.js'
import { keyOfQuery } from './turn-keys.js'
import { redactionsOf } from './version.js'

interface Kept extends Start<unknown> {
  readonly topics: CheckedTopics
  readonly bytes: number
  /** The sweeps after which it expires. Infinity while an embedded log has reported no trim of its topics. */
  sweepsLeft: number
}

/**
 * A client's own redactions and deletions form a linked list. A fold remembers the last link when it begins, and so
 * finds the later ones. Nothing else keeps earlier links alive.
 */
interface Erasure {
  readonly topics: CheckedTopics
  next?: Erasure
}

export class KeptStates {
  lastErasure: Erasure = { topics: wholeLog() }
  /** Some events of a few states. They reveal different folds that share a cache by mistake. */
  readonly samples: CacheSamples = new CacheSamples()
  /** In the order of their last use. */
  readonly #states = new Map<string, Kept>()
  /** Numbers for the wrappers of the log, and for the source texts of functions. They keep the keys short. */
  readonly #views = new WeakMap<object, number>()
  readonly #sources = new Map<string, number>()
  readonly #longQueries = new Set<string>()
  /** What the last version of some topics said of their redactions. */
  readonly #redactions = new Map<string, string>()
  readonly #isEmbedded: boolean
  readonly #clock: Clock
  #lastNumber = 0
  #bytes = 0
  #stopTimer: (() => void) | undefined

  private constructor(isEmbedded: boolean, clock: Clock) {
    this.#isEmbedded = isEmbedded
    this.#clock = clock
  }

  static of(log: object, feed: RemovalFeed | undefined, clock?: Clock): KeptStates {
    const known = ((feed ?? log) as { [statesOfLog]?: KeptStates })[statesOfLog]
    if (known !== undefined) return known
    const states = new KeptStates(feed !== undefined, clock ?? systemClock())
    Reflect.defineProperty(feed ?? log, statesOfLog, { value: states })
    if (feed !== undefined) feed.listener = states
    return states
  }

  get size(): number {
    return this.#states.size
  }

  /**
   * Each wrapper of a log and each definition has its own states, because it may see events in its own way. Programs
   * make their functions anew for each call, so only the source text can tell definitions apart.
   */
  keyOf<State>(log: object, { initial, evolve }: FoldOptions<State>, name: string): string {
    if (!this.#views.has(log)) this.#views.set(log, ++this.#lastNumber)
    return `${this.#views.get(log)} ${this.#numberOf(String(initial))} ${this.#numberOf(String(evolve))} ${name}`
  }

  get<State>(key: string): Start<State> | undefined {
    const kept = this.#states.get(key)
    return kept && { state: copyState(kept.state as State).state, place: { ...kept.place } }
  }

  /**
   * Throws ArgumentError for a state that cannot be copied, also if it does not keep it. `isRight` is false for a state
   * that must not be kept, as when an erasure has come during its fold.
   */
  set<State>(key: string, topics: CheckedTopics, start: Start<State>, isRight: boolean): void {
    this.delete(key)
    const { version } = start.place
    if (!this.#isEmbedded && version) this.#noteRedactions(topics, redactionsOf(version))
    const { state, bytes: stateBytes } = copyState(start.state)
    // A character takes up to two bytes.
    const bytes = stateBytes + 2 * (key.length + (start.place.headTopics?.join().length ?? 0))
    if (!isRight || bytes > keptBytesMax) return
    const kept = { state, place: { ...start.place }, topics, bytes, sweepsLeft: Infinity }
    this.#states.set(key, kept)
    if (start.sample !== undefined) this.samples.set(key, start.sample as Sample)
    this.#bytes += bytes
    if (!this.#isEmbedded) this.#expire(kept)
    while (this.#bytes > keptBytesMax || this.#states.size > keptStatesMax)
      this.delete(this.#states.keys().next().value!)
  }

  delete(key: string): void {
    this.#bytes -= this.#states.get(key)?.bytes ?? 0
    this.#states.delete(key)
    this.samples.delete(key)
  }

  /** Whether a query without a kept state needed a second read, and still has too many events for that. */
  isLong(query: string): boolean {
    return this.#longQueries.size > 0 && this.#longQueries.has(query)
  }

  noteCount(query: string, count: number): void {
    if (this.#longQueries.size >= keptStatesMax) this.#longQueries.clear()
    if (count > rereadEventsMax) this.#longQueries.add(query)
    else this.#longQueries.delete(query)
  }

  noteRemoval(topic: string, isErasure: boolean): void {
    this.#states.forEach((kept, key) => {
      if (!readsTopic(kept.topics, topic)) return
      if (isErasure) this.delete(key)
      // Its next use tells whether the trim took one of its events.
      else this.#expire(kept)
    })
  }

  /** Drops the states of topics in which this client has redacted or deleted events. */
  noteErasure(selector: TopicSelector): void {
    let topics: CheckedTopics
    try {
      topics = withLetters(checkSelector(selector))
    } catch {
      // The call has erased nothing, and has its own error.
      return
    }
    this.lastErasure = this.lastErasure.next = { topics }
    for (const [key, kept] of this.#states) if (shareTopic(topics, kept.topics)) this.delete(key)
    if (this.#states.size === 0) this.clear()
  }

  clear(): void {
    this.#states.clear()
    this.samples.clear()
    this.#bytes = 0
    this.#stopTimer?.()
    this.#stopTimer = undefined
  }

  /**
   * If a new state shows that another process has redacted events of its topics, this drops all states that include
   * them.
   */
  #noteRedactions(topics: CheckedTopics, redactions: string): void {
    const name = nameOf(topics)
    const before = this.#redactions.get(name)
    if (before === redactions) return
    if (this.#redactions.size >= keptStatesMax) this.#redactions.clear()
    this.#redactions.set(name, redactions)
    if (before === undefined) return
    for (const [key, kept] of this.#states) if (includes(kept.topics, topics)) this.delete(key)
  }

  #numberOf(source: string): number {
    let number = this.#sources.get(source)
    if (number !== undefined) return number
    if (this.#sources.size >= keptStatesMax) this.#sources.clear()
    this.#sources.set(source, (number = ++this.#lastNumber))
    return number
  }

  #expire(kept: Kept): void {
    kept.sweepsLeft = Math.min(kept.sweepsLeft, 2)
    this.#stopTimer ??= this.#clock.setTimer(() => this.#sweep(), keptSweepMs, 'background')
  }

  #sweep(): void {
    this.#stopTimer = undefined
    for (const [key, kept] of this.#states) {
      if (--kept.sweepsLeft === 0) this.delete(key)
      else if (kept.sweepsLeft !== Infinity) this.#expire(kept)
    }
  }
}

export function isErasedAfter(erasure: Erasure | undefined, topics: CheckedTopics): boolean {
  for (let later = erasure?.next; later !== undefined; later = later.next)
    if (shareTopic(later.topics, topics)) return true
  return false
}

function includes(all: CheckedTopics, part: CheckedTopics): boolean {
  if (part.type === 'topic') return readsTopic(all, part.topic)
  if (part.type === 'list') return part.topics.every((topic) => readsTopic(all, topic))
  return all.type === 'prefix' && part.prefix.startsWith(all.prefix)
}

function nameOf(topics: CheckedTopics): string {
  return topics.type === 'topic' ? topics.topic : keyOfQuery(topicsArgument(topics))
}
