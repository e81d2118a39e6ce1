/**
 * Folds events into a state, for `decide` and `fold`. It also keeps the state's *place*: how far it has read, and its
 * *head*, which is its first events up to the first one of each topic. With those, a caller can check later that no
 * trim has taken any of the events.
 */
import type { FoldOptions } from '../api/decision-api.js'
import type { LogEvent } from '../api/log-event.js'
import { checkQuery } from '../arguments/event-query.js'
import { type CheckedTopics, readsTopic } from '../arguments/position.js'
import { ArgumentError } from '../errors.js'
import { isCopyWithin, originsOf } from '../format/dead-letter-origin.js'
import { isPromise } from '../support/kinds.js'
import { headTopicsMax } from '../tuning.js'
import { type Place as TimeKey, placeAt } from '../time/places.js'
import { trimmedHistory } from './blind-commands.js'
import type { Sample } from './cache-samples.js'
import { type FoldPlace, firstPlace } from './place.js'

/** A state and its place. The tally that gets them changes both. */
export interface Start<State> {
  readonly state: State
  readonly place: FoldPlace
  readonly sample?: Sample<State> | undefined
}

export class Tally<State> {
  readonly place: FoldPlace
  /** The last event that was added. */
  last: LogEvent | undefined
  redactedCount = 0
  sample: Sample<State> | undefined
  /** True while the added events are of one topic, without a gap. */
  isConsecutive = true
  /** After `watchStarts`: a topic whose first added event is not the first that it has had. */
  trimmedTopic: string | undefined
  /** After `watchStarts`: true if a topic is trimmed that seems to have only dead letters of the others. */
  hasTrimmedCopies = false
  /** The topic to which the decision appends. */
  readonly #topic: string
  readonly #selector: CheckedTopics
  readonly #options: FoldOptions<State>
  /**
   * The option `until`. Later events count for the place, so that it tells of removals as usual, but not for the state.
   */
  readonly #end: TimeKey | undefined
  #state: State
  #failure: { error: unknown } | undefined
  #headTopics: Set<string> | undefined
  #begunTopics: Set<string> | undefined

  constructor(
    topic: string,
    selector: CheckedTopics,
    options: FoldOptions<State>,
    end: TimeKey | undefined,
    start?: Start<State>,
  ) {
    this.#end = end
    this.#topic = topic
    this.#selector = selector
    this.#options = options
    this.place = start?.place ?? firstPlace()
    this.#state = start === undefined ? checkState('initial', options.initial()) : start.state
  }

  /**
   * Throws the error of `evolve`. It is kept until here, because a gap that a concurrent trim has left may have caused
   * it.
   */
  get state(): State {
    if (this.#failure !== undefined) throw this.#failure.error
    return this.#state
  }

  /** Call it if all events of the topics will be added. A state that has events already does not know their topics. */
  watchStarts(): void {
    if (this.place.count === 0) this.#begunTopics = new Set()
  }

  /** After `watchStarts`: whether an event of the topic was added. */
  hasBegun(topic: string): boolean {
    return this.#begunTopics?.has(topic) === true
  }

  add(event: LogEvent): void {
    const { place, last } = this
    const { id, topic } = event
    place.count++
    if (topic !== last?.topic && this.#mayBeFirstOf(topic)) {
      place.headCount = place.count
      place.headId = id
    }
    if (topic !== last?.topic) this.#noteStart(event)
    if (last !== undefined && (topic !== last.topic || event.sequence !== last.sequence + 1))
      this.isConsecutive = false
    place.lastId = place.throughId = id
    if (topic === this.#topic) place.ownId = id
    if (event.redacted !== undefined) this.redactedCount++
    this.last = event
    if (this.#failure !== undefined || this.#isCopy(event)) return
    if (this.#end !== undefined && placeAt(event.time.getTime(), id) >= this.#end) return
    // Retention redacts an old event that it cannot trim, because younger ones lie before it.
    if (event.redacted?.expired) {
      // As after a trim, a state with a query has the events that are left.
      const { match, skipTrimmed } = this.#options
      if (checkQuery(match) === undefined && !skipTrimmed)
        this.#failure = { error: trimmedHistory([topic]) }
      return
    }
    try {
      const before = this.#state
      this.#state = checkState('evolve', this.#options.evolve(this.#state, event))
      this.sample?.add(event, this.#state !== before)
    } catch (error) {
      this.#failure = { error }
    }
  }

  #noteStart(event: LogEvent): void {
    if (this.#begunTopics?.has(event.topic) !== false) return
    this.#begunTopics.add(event.topic)
    // The state leaves out the dead letters of its own events, so it loses nothing if those are trimmed.
    const hasOnlyCopies = this.#selector.type !== 'topic' && this.#isCopy(event)
    if (event.sequence === 1) return
    if (hasOnlyCopies) this.hasTrimmedCopies = true
    else this.trimmedTopic ??= event.topic
  }

  #mayBeFirstOf(topic: string): boolean {
    const { place } = this
    if (this.#selector.type === 'topic') return place.headCount === 0
    const known = (this.#headTopics ??= new Set(place.headTopics))
    if (known.has(topic)) return false
    if (known.size < headTopicsMax) place.headTopics = [...known.add(topic)]
    return true
  }

  /** A dead letter repeats a fact of these topics, also if it came back to the only one. */
  #isCopy(event: LogEvent): boolean {
    if (isCopyWithin(this.#selector, event)) return true
    if (event.attributes?.metadataJson === undefined) return false
    return originsOf(event).some(({ topic }) => readsTopic(this.#selector, topic))
  }
}

function checkState<State>(name: string, state: State): State {
  if (!isPromise(state)) return state
  // Unhandled, its rejection would end the program.
  state.catch(() => undefined)
  throw new ArgumentError(
    `'${name}' must return the state, not a promise; only the callback may be async`,
  )
}
