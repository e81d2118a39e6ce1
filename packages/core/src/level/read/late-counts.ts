/**
 * Corrects a histogram for the late events, whose times are out of order. The time index counts an event in the
 * interval of its id, so a late one must move to the interval of its time. Stored totals have these corrections
 * (`time-totals.ts`), except for the last commits. Each of those has a note, which lists its late events until a
 * background job merges it into a section of the index.
 */
import type { HistogramBucket } from '../../contract/api/topic-api.js'
import { type CheckedSelector, readsTopic } from '../../contract/arguments/position.js'
import { dateOf } from '../../contract/clock.js'
import { RecordError } from '../../contract/format/record.js'
import type { HistogramRange } from '../../contract/histogram/histogram.js'
import { trailingId } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import type { ListedEvent } from '../times/listed-event.js'
import { readingTimes } from '../times/section-reads.js'
import type { StoredTimes } from '../times/stored-times.js'
import { decodeNote } from '../times/time-notes.js'
import { lastIdKey } from '../times/time-records.js'
import {
  type Totals,
  addCorrection,
  addTotal,
  decodeTotals,
  topicOfTotalsKey,
  totalsRange,
} from '../times/time-totals.js'

/** One correction for each interval of the range that needs one. No write may change the view meanwhile. */
export async function lateCounts(
  view: Store,
  times: StoredTimes,
  topics: CheckedSelector,
  { from, to, intervalNs }: HistogramRange,
): Promise<HistogramBucket[]> {
  if (!(await hasLateEvents(view, topics))) return []
  times.assertIntact()
  const keyspace = view.keyspaces.times
  const [first, end] = [Number(from / intervalNs), Number(to / intervalNs)]
  const totals: Totals = new Map()
  for await (const entries of view.scan(totalsRange(keyspace, topics, first, end)).batches()) {
    for (const [key, value] of entries) {
      if (!readsTopic(topics, topicOfTotalsKey(keyspace, key))) continue
      const stored = readingTimes(view, key, () => decodeTotals(key, value))
      for (const [interval, { count, bytes }] of stored) addTotal(totals, interval, count, bytes)
    }
  }
  for await (const [key] of view.scan(keyspace.rangeOf('c'), { keysOnly: true })) {
    // A note never changes, but memory may have lost it to a section, or may not know it yet.
    for (const event of times.notes.get(trailingId(key)) ?? (await readNote(view, key)))
      if (readsTopic(topics, event.topic)) addCorrection(totals, intervalNs, event, 1, event.bytes)
  }
  return [...totals]
    .filter(([interval]) => interval >= first && interval < end)
    .map(([interval, total]) => ({ start: dateOf(BigInt(interval) * intervalNs), ...total }))
}

async function hasLateEvents(view: Store, topics: CheckedSelector): Promise<boolean> {
  const { times } = view.keyspaces
  const found = await (topics.type === 'topic'
    ? view.get(lastIdKey(times, topics.topic))
    : view.first(times.rangeOf(`t${topics.prefix}`)))
  return found !== undefined
}

async function readNote(view: Store, key: Uint8Array): Promise<ListedEvent[]> {
  const value = await view.get(key)
  return readingTimes(view, key, () => {
    if (value === undefined) throw new RecordError('it is missing')
    return decodeNote(value)
  })
}
