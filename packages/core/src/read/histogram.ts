/**
 * Counts events and bytes by time, from the time index alone: index entries are running totals, and the
 * counts are their differences.
 */
import type { TopicSelector } from '../api/read-api.js'
import type { HistogramBucket, HistogramOptions } from '../api/topic-api.js'
import { checkOptions } from '../arguments/arguments.js'
import { dateOf } from '../clock.js'
import { textOfDuration } from '../text/duration-text.js'
import { ArgumentError } from '../errors.js'
import { type TimeIndexEntry, intervalStart } from '../format/time-index-entry.js'
import { nothingTrimmed } from '../format/topic-record.js'
import { intervalMs } from '../api/interval.js'
import { trailingId, within } from '../store/keyspace.js'
import { checkIdOrTime, checkSelector } from '../arguments/position.js'
import type { Store } from '../store/store.js'
import { timeIndexEntryBefore, readTimeIndexEntry } from './time-index.js'
import { statesOf, topicRecords } from './topic-catalog.js'
import type { TopicState, TopicStates } from '../state/topic-state.js'
import { checkIdUnit } from './id-units.js'

const nanosecondsPerMs = 1_000_000n
const dayMs = 86_400_000
const weekMs = 7 * dayMs
/** Monday, 5 January 1970. */
const firstMondayMs = 4 * dayMs

/** The buckets by their start in milliseconds. */
type Buckets = Map<number, HistogramBucket>

/** See `EventLog.histogram`. */
export async function histogramOf(
  store: Store,
  states: TopicStates,
  indexIntervalMs: number,
  topics: TopicSelector,
  options: HistogramOptions,
): Promise<HistogramBucket[]> {
  checkOptions(options, ['from', 'to', 'interval'])
  const selector = checkSelector(topics)
  const range: HistogramRange = {
    from: options.from === undefined ? 0n : checkIdOrTime('from', options.from),
    to: options.to === undefined ? 2n ** 63n : checkIdOrTime('to', options.to),
    intervalNs: BigInt(indexIntervalMs) * nanosecondsPerMs,
    bucketStart: bucketStartOf(options.interval, indexIntervalMs),
  }
  for (const id of [range.from, range.to]) await checkIdUnit(store, id)
  const buckets: Buckets = new Map()
  if (selector.type === 'topic') {
    const state = await states.load(selector.topic)
    await addToHistogram(store, state, range, buckets)
  } else if (range.from === 0n) await addAllToHistogram(store, selector.prefix, range, buckets)
  else {
    for await (const state of statesOf(store, states, selector.prefix)) {
      await addToHistogram(store, state, range, buckets)
    }
  }
  return [...buckets.values()].sort((a, b) => a.start.getTime() - b.start.getTime())
}

/**
 * Returns a function that finds the start of a time's bucket. Throws ArgumentError if the time index is
 * too coarse for the interval.
 */
function bucketStartOf(
  interval: HistogramOptions['interval'],
  indexIntervalMs: number,
): (ms: number) => number {
  if (interval === 'month' || interval === 'year') {
    if (dayMs % indexIntervalMs !== 0) {
      throw new ArgumentError(`Buckets by ${interval} need an index interval that divides a day`)
    }
    return (ms) => {
      const date = new Date(ms)
      return Date.UTC(date.getUTCFullYear(), interval === 'month' ? date.getUTCMonth() : 0)
    }
  }
  const width = interval === undefined ? indexIntervalMs : intervalMs(interval)
  if (width % indexIntervalMs !== 0) {
    throw new ArgumentError(
      `'interval' must be a multiple of the index interval (${textOfDuration(indexIntervalMs)}); got ` +
        `'${interval}'`,
    )
  }
  // Weeks start on Mondays, unless an index interval would then belong to two weeks.
  const isWeeks = width % weekMs === 0 && firstMondayMs % indexIntervalMs === 0
  const offset = isWeeks ? firstMondayMs - weekMs : 0
  // The first week starts before 1970, but no event is that old.
  return (ms) => Math.max(ms - ((ms - offset) % width), 0)
}

/** The range in UNIX nanoseconds, and the function that assigns times to buckets. */
interface HistogramRange {
  from: bigint
  to: bigint
  intervalNs: bigint
  bucketStart(ms: number): number
}

/** Adds a topic's events to the buckets. */
async function addToHistogram(
  store: Store,
  state: TopicState,
  range: HistogramRange,
  buckets: Buckets,
): Promise<void> {
  const start = intervalStart(range.from, range.intervalNs)
  const earlier = await timeIndexEntryBefore(store, state, start)
  const { trimmed } = state
  const before =
    earlier !== undefined && earlier.lastSequence > trimmed.sequence
      ? { sequence: earlier.lastSequence, bytes: earlier.bytes }
      : trimmed
  const counter = new TopicCounter(before, range, buckets)
  const { lt } = within(state.timeIndexPrefix)
  const end = range.to < 2n ** 63n ? state.indexKey(range.to) : lt
  for await (const [key, value] of store.scan({ gte: state.indexKey(start), lt: end })) {
    counter.add(key, readTimeIndexEntry(state.topic, key, value))
  }
}

/** Index entries whose topics are looked up together. */
const entriesAtATime = 1000

/** Adds the events of all topics with a prefix: one pass through the time index, whatever their number. */
async function addAllToHistogram(
  store: Store,
  prefix: string,
  range: HistogramRange,
  buckets: Buckets,
): Promise<void> {
  const { index } = store.keyspaces
  let current: { topic: string; counter: TopicCounter } | undefined
  let entries: { topic: string; key: Uint8Array; value: Uint8Array }[] = []
  const count = async (): Promise<void> => {
    const names = [...new Set(entries.map(({ topic }) => topic))]
    const records = await topicRecords(store, names)
    for (const { topic, key, value } of entries) {
      if (current?.topic !== topic) {
        const { trimmed = nothingTrimmed } = records.get(topic) ?? {}
        current = { topic, counter: new TopicCounter(trimmed, range, buckets) }
      }
      // The topic was deleted meanwhile.
      if (!records.has(topic)) continue
      current.counter.add(key, readTimeIndexEntry(topic, key, value))
    }
    entries = []
  }
  for await (const [key, value] of store.scan(
    prefix === '' ? index.range() : index.rangeOf(prefix),
  )) {
    if (trailingId(key) >= range.to) continue
    entries.push({ topic: index.topic(key), key, value })
    if (entries.length === entriesAtATime) await count()
  }
  await count()
}

/** Adds the time index entries of a topic to the buckets. They are running totals. */
class TopicCounter {
  readonly #range: HistogramRange
  readonly #buckets: Buckets
  #sequence: number
  #bytes: number

  /** `before` are the totals before the first entry. */
  constructor(
    before: { sequence: number; bytes: number },
    range: HistogramRange,
    buckets: Buckets,
  ) {
    this.#sequence = before.sequence
    this.#bytes = before.bytes
    this.#range = range
    this.#buckets = buckets
  }

  add(key: Uint8Array, entry: TimeIndexEntry): void {
    if (entry.lastSequence <= this.#sequence) return
    const start = this.#range.bucketStart(Number(trailingId(key) / nanosecondsPerMs))
    let bucket = this.#buckets.get(start)
    if (bucket === undefined) {
      bucket = { start: dateOf(BigInt(start) * nanosecondsPerMs), count: 0, bytes: 0 }
      this.#buckets.set(start, bucket)
    }
    bucket.count += entry.lastSequence - this.#sequence
    bucket.bytes += Math.max(entry.bytes - this.#bytes, 0)
    this.#sequence = entry.lastSequence
    this.#bytes = entry.bytes
  }
}
