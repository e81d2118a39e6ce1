/** What a decision rests on: the state that its events give, and the condition that these are still all. */
import type { AppendOptions } from '../api/append-api.js'
import type { DecideOptions, DecidedWrite, DecisionLog } from '../api/decision-api.js'
import type { LogEvent } from '../api/log-event.js'
import type { Consistency, EventReader, ReadTopics } from '../api/read-api.js'
import { checkQuery } from '../arguments/event-query.js'
import { type CheckedTopics, checkReadTopics, readsTopic } from '../arguments/position.js'
import { ArgumentError, GoetheError } from '../errors.js'
import { isCopyWithin, originsOf } from '../format/dead-letter-origin.js'
import { Reader } from '../read/reader.js'
import { ReadHead } from './read-head.js'

export class Basis<State> {
  readonly topics: ReadTopics
  state!: State
  /** True if the state has everything that was acknowledged before the decision began. */
  isCurrent = false
  /** The last event that was read. */
  last: LogEvent | undefined
  readonly #log: DecisionLog
  readonly #topic: string
  readonly #options: DecideOptions<State>
  readonly #readsMax: number
  #head!: ReadHead
  #count = 0
  #redactedCount = 0
  /** The last event that was read from the topic that the decision appends to. */
  #ownId: bigint | undefined
  #selector: CheckedTopics | undefined

  constructor(log: DecisionLog, topic: string, options: DecideOptions<State>, readsMax: number) {
    this.topics = options.in === undefined ? topic : options.in
    this.#log = log
    this.#topic = topic
    this.#options = options
    this.#readsMax = readsMax
  }

  /** Throws ArgumentError for wrong topics, a wrong query or a wrong signal. */
  read(consistency?: Consistency, from?: bigint): EventReader {
    const { match, signal } = this.#options
    return this.#log.read(this.topics, { match, from, consistency, signal })
  }

  /**
   * A trim or a deletion may overtake a read, which then has only some of the removed events. Such a read would give a
   * state that never existed, so it counts only if the log still has its events. A local or short read of the own
   * topic without a gap needs no check, because the append or `confirm` notices a deletion.
   */
  load(reader: EventReader, from?: bigint): Promise<LogEvent[]> {
    return this.#loadIntact(reader, from, this.topics === this.#topic)
  }

  /** Makes a new state from all events. */
  begin(events: readonly LogEvent[]): void {
    this.state = checkState('initial', this.#options.initial())
    this.last = undefined
    this.#head = new ReadHead()
    this.#count = this.#redactedCount = 0
    this.#ownId = undefined
    this.#add(events, 0)
  }

  /** Adds the events after the last one, as far as the nearest member has them. Resolves to false if none came. */
  async catchUp(): Promise<boolean> {
    const lastId = this.last?.id
    // Later events of other topics must not hide that the decision's own topic was deleted.
    const from = this.#ownId ?? lastId
    const reader = this.read('local', from)
    const events = await this.load(reader, from)
    // A known event stands only for its own topic.
    if (
      this.#head.topics.size > 1 &&
      (await this.#endNow(this.#head, reader)) !== this.#head.lastId
    ) {
      return this.confirm()
    }
    // The read begins with a known event. Without it, the history was removed, redacted or restored.
    if (from === undefined) return this.#add(events, 0)
    const known = events.findIndex(({ id }) => id === lastId) + 1
    return events[0]?.id === from && known > 0 ? this.#add(events, known) : this.confirm()
  }

  /**
   * Compares the state with what the leader has, and corrects it. Resolves to false if it was right. It reads all
   * events, because a follower may also lack a trim or a redaction.
   */
  async confirm(): Promise<boolean> {
    const events = await this.#loadIntact(this.read('linearizable'), undefined, false)
    this.isCurrent = true
    const known = events.slice(0, this.#count)
    const isSame =
      known.length === this.#count &&
      known.at(-1)?.id === this.last?.id &&
      known.filter(({ redacted }) => redacted !== undefined).length === this.#redactedCount
    if (isSame) return this.#add(events, this.#count)
    // The removal may have overtaken this read, which then also lacks the events that replace the removed ones.
    this.begin(await this.#loadIntact(this.read('linearizable'), undefined, false))
    return true
  }

  /** Options with which the log refuses a write if the state is out of date. */
  appendOptions({ schedule, unschedule }: DecidedWrite): AppendOptions {
    const { match, signal } = this.#options
    const after = this.last?.id
    if (match === undefined && this.topics === this.#topic && after !== undefined) {
      return { expect: after, schedule, unschedule, signal }
    }
    // `unless` sees only events that exist. It would let a deleted topic begin again with its old state.
    const expect = this.#ownId === undefined ? undefined : 'exists'
    return { expect, unless: { match, in: this.#options.in, after }, schedule, unschedule, signal }
  }

  /** Reads again until a read has lost no event. */
  async #loadIntact(
    reader: EventReader,
    from: bigint | undefined,
    isGuarded: boolean,
  ): Promise<LogEvent[]> {
    for (let reads = 1; ; reads++) {
      const events = await reader.toArray()
      const isWhole = isLocal(reader) || reader.mayBeTorn === false
      // Only for a query does the log always look for a gap itself.
      if (isGuarded && isWhole && (!hasGap(events) || checkQuery(this.#options.match)))
        return events
      const head = new ReadHead()
      for (const event of events) head.add(event)
      const keptId = await this.#endNow(head, reader)
      if (keptId === head.lastId) return events
      // A topic with steady trims loses its first event before each check. The sequences prove that none was skipped.
      if (reads > 1 && areConsecutive(events) && events.some(({ id }) => id === keptId))
        return events
      if (reads >= this.#readsMax) {
        throw new GoetheError(
          'GOETHE_CONFLICT',
          `Events were removed during each read of a decision for topic '${this.#topic}' ` +
            `(attemptsMax is ${reads}); it appended nothing`,
          { details: { topic: this.#topic } },
        )
      }
      // A follower may still have the removed events.
      reader = this.read('linearizable', from)
    }
  }

  /** The id with which the head ends if it is read again. That is its `lastId` if the log still has its events. */
  async #endNow({ firstId, length }: ReadHead, reader: EventReader): Promise<bigint | undefined> {
    if (length === 0) return undefined
    const { match, signal } = this.#options
    // A client may ask another member next, which has not seen the removal.
    const consistency: Consistency = isLocal(reader) ? 'local' : 'linearizable'
    const options = { match, from: firstId, limit: length, consistency, signal }
    return (await this.#log.read(this.topics, options).toArray())[length - 1]?.id
  }

  /** Returns false if there was no event to add. */
  #add(events: readonly LogEvent[], first: number): boolean {
    for (let at = first; at < events.length; at++) {
      const event = events[at]!
      if (!this.#isCopy(event)) {
        this.state = checkState('evolve', this.#options.evolve(this.state, event))
      }
      this.#head.add(event)
      this.#count++
      if (event.redacted !== undefined) this.#redactedCount++
      if (event.topic === this.#topic) this.#ownId = event.id
      this.last = event
    }
    return events.length > first
  }

  /** A dead letter repeats a fact of these topics, also if it came through other dead-letter topics. */
  #isCopy(event: LogEvent): boolean {
    const selector = (this.#selector ??= checkReadTopics(this.topics))
    if (isCopyWithin(selector, event)) return true
    if (event.attributes?.metadataJson === undefined) return false
    return originsOf(event).some(({ topic }) => readsTopic(selector, topic))
  }
}

function isLocal(reader: EventReader): boolean {
  return reader.mayBeTorn === undefined && reader instanceof Reader
}

function hasGap(events: readonly LogEvent[]): boolean {
  return events.length > 0 && events.at(-1)!.sequence - events[0]!.sequence >= events.length
}

function areConsecutive(events: readonly LogEvent[]): boolean {
  const { topic, sequence } = events[0]!
  return events.every((event, at) => event.topic === topic && event.sequence === sequence + at)
}

function checkState<State>(name: string, state: State): State {
  if (!(state instanceof Promise)) return state
  // Unhandled, its rejection would end the program.
  state.catch(() => undefined)
  throw new ArgumentError(
    `'${name}' returns the state, not a promise; only the callback may be async`,
  )
}
