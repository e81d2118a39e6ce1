/**
 * Counts events and bytes by time, from the time index alone: index entries are running totals, and the
 * counts are their differences.
 */
import type { TopicSelector } from '../../contract/api/read-api.js'
import type { HistogramBucket, HistogramOptions } from '../../contract/api/topic-api.js'
import { type HistogramRange, checkHistogram } from '../../contract/arguments/histogram-options.js'
import { dateOf } from '../../contract/clock.js'
import { type TimeIndexEntry, intervalStart } from '../format/time-index-entry.js'
import { nothingTrimmed } from '../../contract/format/topic-record.js'
import { trailingId, within } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { timeIndexEntryBefore, readTimeIndexEntry } from './time-index.js'
import { statesOf, topicRecords } from './topic-catalog.js'
import type { TopicState, TopicStates } from '../state/topic-state.js'
import { checkIdUnit } from './id-units.js'

const nanosecondsPerMs = 1_000_000n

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
  const { selector, ...range } = checkHistogram(topics, options, indexIntervalMs)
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
