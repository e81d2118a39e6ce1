/**
 * Supplies one iteration of a period in the order of time. `TimeMerge` finds the events, and this class deals with
 * concurrent removals: it begins a new merge after a redaction or a deletion, and checks for trims at the end. Its
 * bounds are *places*, which are sort keys of millisecond and id.
 */
import type { AbortSignalLike } from '../api/abort-signal.js'
import type { LogEvent } from '../api/log-event.js'
import { beyondAllIds } from '../arguments/position.js'
import { abortedError } from '../errors.js'
import type { AnyRange, RangeSource } from '../read/range-source.js'
import { AgeFloors } from './age-floors.js'
import { type RangeForm, rangesOfEvents } from './event-ranges.js'
import type { ListedOptions } from './listed-stream.js'
import type { Period } from './period.js'
import { Direction, type Place, type Span, placeOf } from './places.js'
import { TimeMerge } from './time-merge.js'
import type { TimeContext, TimeSource } from './time-source.js'

export class TimeOrderSource implements RangeSource<AnyRange> {
  /** True if a trim has removed events that the reader has got, so that it may also have missed some. */
  isTorn = false
  /** With `isTorn`: if this is set, the events from this id on have no gap, so the read need not begin again. */
  firstKeptId: bigint | undefined
  readonly #source: TimeSource
  readonly #options: ListedOptions
  readonly #form: RangeForm
  readonly #signal: AbortSignalLike | undefined
  /** The bounds of what the reader has not got yet. */
  #start: Place
  readonly #end: Place
  #left: number
  /** The merge keeps events that it has read ahead, so it is replaced after an erasure. */
  #merge: TimeMerge | undefined
  #isErased = (): boolean => false
  /** The events of the last step. */
  #last: readonly LogEvent[] = []
  #lowestId = beyondAllIds
  #isClosed = false

  /** `disordered` names the read's topics that have events out of order, whose time is not that of their arrival. */
  static async open(
    source: TimeContext,
    period: Period,
    disordered: readonly string[],
    form: RangeForm,
  ): Promise<TimeOrderSource> {
    const { selector: topics, bounds } = period.read
    // This rejects an id that looks like a time in the wrong unit.
    for (const id of [period.since, period.until]) await source.byId.checkUnit(id)
    const direction = new Direction(form.reverse)
    const endId = (await source.byId.lastId()) + 1n
    const page = await period.page(source.byId, direction, disordered.length > 0)
    const options = {
      topics,
      match: bounds.match,
      direction,
      endId,
      disordered,
      passed: source.passed,
      // Floors hide the events that exceed their topic's retention, but stay behind younger ones.
      floors: period.read.expired ? undefined : await AgeFloors.of(source, topics, disordered),
    }
    return new TimeOrderSource(source, options, page, form, bounds)
  }

  private constructor(
    source: TimeSource,
    options: ListedOptions,
    { low, high }: Span,
    form: RangeForm,
    { limit, signal }: Period['read']['bounds'],
  ) {
    this.#source = source
    this.#options = options
    this.#form = form
    this.#signal = signal
    this.#start = form.reverse ? high : low
    this.#end = form.reverse ? low : high
    this.#left = limit
  }

  get isStale(): boolean {
    return this.#isErased()
  }

  /** Makes the source return the last `count` events once more, as they are now. The first of them has this id. */
  rewind(id: bigint, count: number): void {
    const event = this.#last.find((one) => one.id === id)!
    this.#start = this.#options.direction.before(placeOf(event))
    this.#left += count
    this.#merge = undefined
  }

  async next(): Promise<AnyRange[] | undefined> {
    const { topics, direction } = this.#options
    let events: LogEvent[] | undefined = []
    while (events?.length === 0) {
      if (this.#isClosed) return undefined
      if (this.#signal?.aborted) throw abortedError(this.#signal)
      if (this.#merge === undefined || this.isStale) {
        const rest = direction.between(this.#start, this.#end)
        this.#isErased = this.#source.byId.watchErasures(topics)
        this.#merge = new TimeMerge(this.#source, this.#options, rest)
      }
      events = await this.#merge.step(this.#left)
    }
    if (events !== undefined) this.#moveAfter(events)
    if (events === undefined || this.#left === 0) await this.#checkTrims()
    return events && rangesOfEvents(events, this.#form)
  }

  async close(): Promise<void> {
    this.#isClosed = true
  }

  #moveAfter(events: readonly LogEvent[]): void {
    this.#last = events.slice()
    this.#start = this.#options.direction.behind(placeOf(events.at(-1)!))
    this.#left -= events.length
    for (const { id } of events) if (id < this.#lowestId) this.#lowestId = id
  }

  /**
   * A trim takes the lowest ids. So if the topic still has all events that the reader has got, these are the result
   * of a read after that trim.
   */
  async #checkTrims(): Promise<void> {
    const { topics } = this.#options
    if (topics.type !== 'topic' || this.#lowestId === beyondAllIds) return
    const firstId = await this.#source.byId.firstId(topics.topic)
    this.isTorn = firstId > this.#lowestId
    if (this.#left > 0) this.firstKeptId = firstId
  }
}
