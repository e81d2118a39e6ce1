/** The rows that one call appends, and the entries of that call. */
import type { AppendEntry, NewEvent } from '@goethe/core'
import { eventTimeArgument } from '@goethe/core/internal/arguments'
import { type InputEvent, eventToAppend } from '../events/new-event.js'

export interface BatchRow {
  readonly event: InputEvent
  /** Where the row is in the input, for messages: `Line 3 of events.ndjson`. */
  readonly place: string
  /** The sequence that the topic should have before the event. */
  readonly sequence: number | undefined
}

type Entry = AppendEntry & { payloads: (Uint8Array | NewEvent)[] }

/**
 * Returns the first row of each topic, if it has an expectation. An atomic append compares all expectations with the
 * state before it, so no later row may have one.
 */
export function expectingRowsOf(rows: readonly BatchRow[]): BatchRow[] {
  const first = new Map<string, BatchRow>()
  for (const row of rows) {
    if (row.sequence !== undefined && !first.has(row.event.topic)) first.set(row.event.topic, row)
  }
  return [...first.values()]
}

/** Consecutive rows of one topic become one entry. With `isTimeOfEntry`, each row with a time has an entry of its own. */
export function entriesOf(
  rows: readonly BatchRow[],
  expecting: readonly BatchRow[] = [],
  isTimeOfEntry = false,
): Entry[] {
  const entries: Entry[] = []
  let expected = 0
  for (const row of rows) {
    const { topic, payload, attributes, key, keepRecords } = row.event
    const given = row.event.time && eventTimeArgument(row.event.time)
    const [time, ownTime] = isTimeOfEntry ? [given] : [undefined, given]
    const { type, tags, metadata } = attributes ?? {}
    const event =
      (key ?? ownTime) === undefined
        ? eventToAppend(payload, attributes)
        : { payload, type, tags, metadata, time: ownTime, key }
    const expect = row === expecting[expected] ? expecting[expected++]!.sequence : undefined
    const last = time === undefined ? entries.at(-1) : undefined
    if (last?.topic === topic && last.time === undefined && last.keepRecords === keepRecords)
      last.payloads.push(event)
    else entries.push({ topic, payloads: [event], time, keepRecords, expect })
  }
  return entries
}
