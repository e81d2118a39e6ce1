/** Turns a recurring event into one occurrence, and checks beforehand that this will work. */
import { EventAttributes } from '../api/event-attributes.js'
import type { Occurrence, Recurrence } from '../api/schedule-api.js'
import type { AppendPart, WaitingName } from '../append/append-part.js'
import { describeValue } from '../arguments/names.js'
import { partsOfName } from '../arguments/waiting-position.js'
import { ArgumentError, GoetheError } from '../errors.js'
import { cronPatternsMax, recurringMetadataBytesMax } from '../limits.js'
import { bytesOfText } from '../text/utf8.js'
import { type Calendar, ruleOf } from './calendar.js'

interface RecurringEvent {
  readonly atMs: number
  readonly attributes: EventAttributes | undefined
  readonly recurrence?: Recurrence | undefined
}

export interface DueOccurrence {
  readonly attributes: EventAttributes
  /** Undefined after the last one. */
  readonly nextMs: number | undefined
}

/** The next match of each cron pattern, by `ruleOf`. A commit may have more patterns than the calendar keeps. */
export type FirstTimes = ReadonlyMap<string, number> | undefined

/** Throws ArgumentError for a recurring event that the log could never append. */
export function checkRecurring(
  calendar: Calendar,
  parts: readonly AppendPart[],
  now: () => bigint,
): FirstTimes {
  let times: Map<string, number> | undefined
  for (const { changes } of parts) {
    for (const { recurrence, attributes } of changes?.added ?? []) {
      if (recurrence === undefined) continue
      const { length } = bytesOfText(attributes?.metadataJson ?? '')
      if (length > recurringMetadataBytesMax) {
        throw new ArgumentError(
          `The metadata of a recurring event can have at most ${recurringMetadataBytesMax} bytes; got ${length}`,
        )
      }
      if (recurrence.cron === undefined) continue
      const rule = ruleOf(recurrence)
      if ((times ??= new Map()).has(rule)) continue
      if (times.size === cronPatternsMax) {
        throw new ArgumentError(
          `An append can schedule at most ${cronPatternsMax} different pairs of 'cron' and 'timeZone'; use several appends`,
        )
      }
      const firstMs = calendar.next(recurrence, Number(now() / 1_000_000n))
      if (firstMs === undefined) {
        throw new ArgumentError(
          `'cron' must match some date, but ${describeValue(recurrence.cron)} never does`,
        )
      }
      times.set(rule, firstMs)
    }
  }
  return times
}

/** The event for the occurrence that waits. Throws as `timesOfOccurrence` does. */
export function occurrenceOf(
  calendar: Calendar,
  name: string,
  { atMs, attributes, recurrence }: RecurringEvent,
  untilMs: number,
): DueOccurrence {
  const { occurrence, nextMs } = timesOfOccurrence(
    calendar,
    partsOfName(name),
    recurrence!,
    atMs,
    untilMs,
  )
  const metadata = JSON.stringify({ ...attributes?.metadata, occurrence })
  return {
    attributes: new EventAttributes(attributes?.type, attributes?.tags ?? [], metadata),
    nextMs,
  }
}

/**
 * The occurrence at `atMs`, joined with all later ones up to a time. Throws GOETHE_FORMAT if this process does
 * not know the time zone that another one has stored.
 */
export function timesOfOccurrence(
  calendar: Calendar,
  { topic, key }: WaitingName,
  recurrence: Recurrence,
  atMs: number,
  untilMs: number,
): { occurrence: Occurrence; nextMs: number | undefined } {
  try {
    const lastMs = calendar.last(recurrence, untilMs, atMs)
    const occurrence: Occurrence = {
      key,
      at: new Date(atMs).toJSON(),
      lastAt: new Date(lastMs).toJSON(),
    }
    return { occurrence, nextMs: calendar.next(recurrence, lastMs) }
  } catch (cause) {
    throw new GoetheError(
      'GOETHE_FORMAT',
      `This process cannot compute the times of the recurring event '${key}' of topic '${topic}'. Upgrade ` +
        `its runtime, or schedule the event again: ${(cause as Error).message}`,
      { cause, details: { topic } },
    )
  }
}
