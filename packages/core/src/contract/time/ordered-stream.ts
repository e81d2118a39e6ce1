/**
 * One of the two inputs of `TimeMerge`: the events that are *in order*, which means that their id tells their time. An
 * ordinary read by ids finds them, and this stream drops the others.
 *
 * A *run* is a series of events out of order with no other event between them, as an import leaves it. Each of them has
 * a hidden tag with the id at which its run begins. If a step ends with many such events, the stream jumps over the
 * rest of their run.
 */
import type { LogEvent } from '../api/log-event.js'
import { type CheckedQuery, queryOf } from '../arguments/event-query.js'
import { type CheckedTopics, wholeLog } from '../arguments/position.js'
import { type GoetheError, isGoetheError } from '../errors.js'
import { carriedMs, runOf, runTag } from '../format/time-tags.js'
import { addEvents } from '../read/collect-events.js'
import { bytesOfText } from '../text/utf8.js'
import { orderedStepMax, passedEventsMax, timeStepBytesMax } from '../tuning.js'
import type { PassedRuns } from './passed-runs.js'
import { type Direction, type Place, firstIdAt, lower, placeOfId } from './places.js'
import { type IdReads, type Step, readOfIds } from './time-source.js'

export interface StreamOptions {
  readonly topics: CheckedTopics
  readonly match: CheckedQuery | undefined
  readonly direction: Direction
  /** The read leaves out the events from this id on, which have arrived since its start. */
  readonly endId: bigint
  /** The ids in which earlier reads have found no event in order. */
  readonly passed: PassedRuns
}

export class OrderedStream {
  /** The events that the merge has not taken yet. */
  events: LogEvent[] = []
  /** The bound up to which the stream has found all events. A `Place` is a sort key of millisecond and id. */
  frontier: Place
  /** Why it cannot get beyond that bound. */
  damage: GoetheError | undefined
  readonly #byId: IdReads
  readonly #options: StreamOptions
  #limit = 0

  constructor(byId: IdReads, options: StreamOptions, start: Place) {
    this.#byId = byId
    this.#options = options
    this.frontier = start
  }

  /** Takes one step towards a bound. The first one reads `wanted` events, and the later ones grow. */
  async advance(goal: Place, wanted: number): Promise<void> {
    const { direction, endId, passed } = this.#options
    const { reverse } = direction
    const { low, high } = direction.between(this.frontier, goal)
    const grown = this.#limit === 0 ? wanted : Math.max(4 * this.#limit, passedEventsMax)
    const limit = (this.#limit = Math.min(grown, orderedStepMax))
    const span = { low: firstIdAt(low), high: lower(firstIdAt(high), endId) }
    // This narrows the span by the ids in which earlier reads have found nothing.
    const ids = passed.rest(this.#options, span, reverse)
    const all: LogEvent[] = []
    const isWhole = ids.low >= ids.high || (await this.#read({ reverse, limit, ...ids }, all))
    this.events = all.filter(isInOrder)
    if (isWhole) this.frontier = goal
    if (isWhole || all.length === 0) return
    const isInRun = all.length >= passedEventsMax && !all.slice(-passedEventsMax).some(isInOrder)
    const id = isInRun ? await this.#endOfRun(all.at(-1)!) : all.at(-1)!.id
    this.frontier = direction.nearer(goal, direction.behind(placeOfId(id)))
    if (!isInRun) return
    // Another run may follow soon.
    this.#limit = 1
    if (this.events.length === 0)
      passed.add(
        this.#options,
        direction.between(reverse ? ids.high : ids.low, direction.behind(id)),
      )
  }

  /** Adds the events of a step to `all`. Resolves with false if the span may have more. */
  async #read(step: Step, all: LogEvent[]): Promise<boolean> {
    const { topics, match } = this.#options
    const read = { onlyInOrder: true, ...readOfIds(topics, match, step) }
    let bytes = 0
    try {
      for await (const ranges of this.#byId.read(read).blocks()) {
        for (const range of ranges) {
          addEvents(all, range, step.reverse)
          bytes += range.heldBytes
        }
        if (bytes >= timeStepBytesMax) return false
      }
    } catch (error) {
      if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
      // The next step may jump over the damage. If it meets the damage at once, the stream ends there.
      if (all.length === 0) this.damage = error
      return false
    }
    return all.length < step.limit
  }

  /** The last id of an event's run, in the direction of the read. */
  async #endOfRun({ id, attributes }: LogEvent): Promise<bigint> {
    const { topics, direction, endId } = this.#options
    const kind = topics.type === 'topic' ? 'topicRun' : 'logRun'
    const firstId = runOf(attributes!, kind)
    if (direction.reverse) return firstId
    const text = runTag(kind, firstId)
    const match = queryOf([{ types: undefined, tags: [{ text, bytes: bytesOfText(text) }] }])
    const rest = { low: id, high: endId, reverse: true, limit: 1 }
    const read = readOfIds(kind === 'logRun' ? wholeLog() : topics, match, rest)
    try {
      return (await this.#byId.read(read).toArray())[0]?.id ?? id
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_CORRUPT')) return id
      throw error
    }
  }
}

function isInOrder({ attributes }: LogEvent): boolean {
  // Only an event that is out of order carries its time in a hidden tag.
  return carriedMs(attributes) === undefined
}
