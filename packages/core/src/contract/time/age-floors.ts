/**
 * A trim removes only the start of a topic. If the topic has events out of order, whose time is not that of their
 * arrival, some that exceed the age of its retention stay behind younger ones. A seek would find them in place of newer
 * ones that are gone. So such a topic has a *floor*, the first millisecond within that age: seeks, periods in time
 * order and histograms leave out all its events before it.
 *
 * Each call computes the floor anew, so a longer retention lowers it at once. PostgreSQL has it in age-floors.sql.
 */
import type { EventReader, ReadOptions } from '../api/read-api.js'
import type { HistogramBucket } from '../api/topic-api.js'
import type { CheckedSelector, CheckedTopics } from '../arguments/position.js'
import { dateOf, nanosecondsPerMs, roundDown } from '../clock.js'
import type { HistogramRange } from '../histogram/histogram.js'
import { mergedTopicsMax } from '../tuning.js'
import { type Place, beginOfTime, placeAt } from './places.js'
import { joinParts } from './time-counts.js'
import type { TimeSource } from './time-source.js'

/** A limit that no log reaches, and that every store takes. */
const allTopics = 2 ** 31 - 1

/** The floors that one seek or period has met. */
export class AgeFloors {
  /** None of the topics has an event to return before this place. A `Place` is a sort key of millisecond and id. */
  readonly low: Place
  /** The same for their events that are out of order. */
  readonly listedLow: Place
  readonly #source: TimeSource
  readonly #floors: Map<string, Place>
  /** False if the read has too many topics to look all of them up in advance. */
  readonly #hasAllFloors: boolean

  /**
   * `disordered` names the topics that have events out of order. If they exceed `mergedTopicsMax`, it may lack some,
   * and floors are looked up as the events come. Resolves with undefined if no topic has a floor.
   */
  static async of(
    source: TimeSource,
    topics: CheckedTopics,
    disordered: readonly string[],
  ): Promise<AgeFloors | undefined> {
    if (disordered.length > mergedTopicsMax) return new AgeFloors(source, new Map())
    const floors = await source.floorsOf(disordered)
    if (floors.size === 0) return undefined
    const named = topics.type === 'list' ? topics.topics : undefined
    const all = topics.type === 'topic' ? [topics.topic] : named
    return new AgeFloors(source, floors, disordered, all)
  }

  private constructor(
    source: TimeSource,
    floors: ReadonlyMap<string, number>,
    disordered?: readonly string[],
    all?: readonly string[],
  ) {
    const lowestOf = (topics: readonly string[] | undefined): Place =>
      topics?.every((topic) => floors.has(topic))
        ? placeAt(Math.min(...floors.values()), 0n)
        : beginOfTime
    this.#source = source
    this.#floors = new Map(Array.from(floors, ([topic, ms]) => [topic, placeAt(ms, 0n)]))
    this.#hasAllFloors = disordered !== undefined
    this.low = lowestOf(all)
    this.listedLow = lowestOf(disordered)
  }

  /** Leaves out the items that are below the floor of their topic. */
  async above<Item extends { readonly topic: string }>(
    items: readonly Item[],
    placeOf: (item: Item) => Place,
  ): Promise<Item[]> {
    if (!this.#hasAllFloors) await this.#lookUp(new Set(items.map(({ topic }) => topic)))
    return items.filter((item) => placeOf(item) >= (this.#floors.get(item.topic) ?? beginOfTime))
  }

  async #lookUp(topics: ReadonlySet<string>): Promise<void> {
    const { lists, floorsOf } = this.#source
    const unknown = [...topics].filter((topic) => !this.#floors.has(topic))
    if (unknown.length === 0) return
    const matches = (topic: string): boolean => topics.has(topic)
    const list = { type: 'list', topics: unknown, matches } as const
    const floors = await floorsOf(await lists.disorderedTopics(list, unknown.length))
    for (const topic of unknown) {
      const ms = floors.get(topic)
      this.#floors.set(topic, ms === undefined ? beginOfTime : placeAt(ms, 0n))
    }
  }
}

/**
 * Counts events for a histogram, without those below their floors. The engine counts only whole intervals, so `read`
 * fetches the events of an interval that a floor cuts.
 */
export async function countAboveFloors(
  { count, lists, floorsOf }: TimeSource,
  topics: CheckedSelector,
  range: HistogramRange,
  read: (topic: string, period: ReadOptions) => EventReader,
): Promise<HistogramBucket[]> {
  const floors = await floorsOf(await lists.disorderedTopics(topics, allTopics))
  for (const [topic, ms] of floors)
    if (BigInt(ms) * nanosecondsPerMs <= range.from) floors.delete(topic)
  if (floors.size === 0) return await count(topics, range)
  const parts: HistogramBucket[][] = []
  if (topics.type === 'prefix') {
    const matches = (topic: string): boolean => topics.matches(topic) && !floors.has(topic)
    parts.push(await count({ ...topics, matches }, range))
  }
  for (const [topic, ms] of floors) {
    const since = BigInt(ms) * nanosecondsPerMs
    if (since >= range.to || (topics.type === 'prefix' && !topics.matches(topic))) continue
    const start = roundDown(since, range.intervalNs)
    const from = start + range.intervalNs
    const cut = { start: dateOf(start), count: 0, bytes: 0 }
    for await (const events of read(topic, { since, until: from }).batches()) {
      cut.count += events.length
      for (const { payload } of events) cut.bytes += payload.length
    }
    if (cut.count > 0) parts.push([cut])
    if (from < range.to) parts.push(await count({ type: 'topic', topic }, { ...range, from }))
  }
  return joinParts(parts.flat(), range)
}
