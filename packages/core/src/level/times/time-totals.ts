/**
 * The totals correct the time index, which counts events by their ids. An event that is out of order counts -1 in the
 * interval of its id, and +1 in that of its time.
 *
 * An append changes no record. It lists such events in a note, and histograms count the notes in addition. The events
 * enter the records when a background job merges their notes into a section of the index. Trims and redactions change
 * the records at once. All of these are rewrites, of which only one runs at a time.
 *
 * A record has up to 64 consecutive intervals of a topic, and exists only while one of them needs a correction.
 * Its key is 'h', the topic, ':' and the number of its first interval.
 */
import type { CheckedSelector } from '../../contract/arguments/position.js'
import { nanosecondsPerMs } from '../../contract/clock.js'
import { RecordReader, RecordWriter } from '../../contract/format/record.js'
import { type KeyRange, type Keyspace, appendId, trailingId } from '../store/keyspace.js'
import type { Store, StoreOperation } from '../store/store.js'
import { decoded } from '../store/stored-entry.js'
import type { DatedEvent } from './listed-event.js'
import { signed, unsigned } from './time-records.js'

const recordIntervals = 64

export interface Total {
  count: number
  bytes: number
}

/** By the number of the interval, which counts from 1970, and is negative before. */
export type Totals = Map<number, Total>

export function addTotal(totals: Totals, interval: number, count: number, bytes: number): void {
  const total = totals.get(interval)
  if (total === undefined) return void totals.set(interval, { count, bytes })
  total.count += count
  total.bytes += bytes
}

/** Adds `count` times the correction of an event, with so many bytes in all. */
export function addCorrection(
  totals: Totals,
  intervalNs: bigint,
  { id, ms }: Pick<DatedEvent, 'id' | 'ms'>,
  count: number,
  bytes: number,
): void {
  const received = Number(id / intervalNs)
  const dated = Math.floor(ms / Number(intervalNs / nanosecondsPerMs))
  if (received === dated) return
  addTotal(totals, received, -count, -bytes)
  addTotal(totals, dated, count, bytes)
}

/** What one rewrite adds to the stored totals. */
export class TotalChanges {
  readonly #intervalNs: bigint
  readonly #ofTopics = new Map<string, Totals>()

  constructor(intervalNs: bigint) {
    this.#intervalNs = intervalNs
  }

  /** Moves `count` events and so many bytes from the interval of the event's id to that of its time. */
  add(event: Omit<DatedEvent, 'bytes'>, count: number, bytes: number): void {
    let totals = this.#ofTopics.get(event.topic)
    if (totals === undefined) this.#ofTopics.set(event.topic, (totals = new Map()))
    addCorrection(totals, this.#intervalNs, event, count, bytes)
  }

  /** A damaged record stays as it is, so that it keeps no trim from freeing space. Histograms report it. */
  async operations(store: Store): Promise<StoreOperation[]> {
    const records = [...this.#ofTopics].flatMap(([topic, totals]) =>
      Array.from(byRecord(totals), ([first, changes]) => {
        return { key: totalsKey(store.keyspaces.times, topic, first), changes }
      }),
    )
    const values = await store.getMany(records.map(({ key }) => key))
    return records.flatMap(({ key, changes }, at): StoreOperation[] => {
      const stored = values[at]
      const totals: Totals | Error = stored ? decoded(() => decodeTotals(key, stored)) : new Map()
      if (totals instanceof Error) return []
      for (const [interval, { count, bytes }] of changes) addTotal(totals, interval, count, bytes)
      const value = encodeTotals(totals)
      if (value !== undefined) return [{ type: 'put', key, value }]
      return stored ? [{ type: 'del', key }] : []
    })
  }
}

/** Keys that include the records of these topics with the intervals from `first` up to `end`, which is excluded. */
export function totalsRange(
  times: Keyspace,
  topics: CheckedSelector,
  first: number,
  end: number,
): KeyRange {
  if (topics.type === 'prefix') return times.rangeOf(`h${topics.prefix}`)
  // The keys of the intervals before 1970 come after all others.
  if (first < 0) return times.rangeOf(`h${topics.topic}:`)
  const gte = totalsKey(times, topics.topic, firstOfRecord(first))
  return { gte, lt: totalsKey(times, topics.topic, end) }
}

export function topicOfTotalsKey(times: Keyspace, key: Uint8Array): string {
  return times.topic(key).slice(1)
}

/** Throws RecordError if the bytes are damaged. */
export function decodeTotals(key: Uint8Array, value: Uint8Array): Totals {
  const first = Number(BigInt.asIntN(64, trailingId(key)))
  const totals: Totals = new Map()
  for (const reader = new RecordReader(value); !reader.ended;)
    addTotal(totals, first + reader.number(), signed(reader.number()), signed(reader.number()))
  return totals
}

/** Returns undefined if all are zero. */
function encodeTotals(totals: Totals): Uint8Array | undefined {
  const needed = [...totals].filter(([, { count, bytes }]) => count !== 0 || bytes !== 0)
  if (needed.length === 0) return undefined
  const writer = new RecordWriter(8 * needed.length + 16)
  for (const [interval, { count, bytes }] of needed)
    writer
      .number(interval - firstOfRecord(interval))
      .number(unsigned(count))
      .number(unsigned(bytes))
  return writer.seal()
}

function totalsKey(times: Keyspace, topic: string, interval: number): Uint8Array {
  return appendId(times.key(`h${topic}:`), BigInt.asUintN(64, BigInt(interval)))
}

function byRecord(totals: Totals): Map<number, Totals> {
  const records = new Map<number, Totals>()
  for (const [interval, total] of totals) {
    const first = firstOfRecord(interval)
    records.set(first, (records.get(first) ?? (new Map() as Totals)).set(interval, total))
  }
  return records
}

const firstOfRecord = (interval: number): number =>
  Math.floor(interval / recordIntervals) * recordIntervals
