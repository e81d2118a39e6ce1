/** Turns what an append schedules and unschedules into the `changes` of `change_waiting` in scheduled.sql. */
import {
  type AppendPart,
  type CheckedSchedule,
  type ScheduleChanges,
  checkConflict,
} from '@goethe/core/internal/append'
import { waitingName } from '@goethe/core/internal/arguments'
import { nanoseconds, scheduleTimeMsMax } from '@goethe/core/internal/basics'
import { textOfCondition } from '@goethe/core/internal/format'
import { Calendar, checkRecurring } from '@goethe/core/internal/schedule'
import { type Payloads, rowOf } from '../database/event-rows.js'
import { textOfId } from '../database/ids.js'
import { searchOf } from '../database/search.js'

/** It keeps only parsed patterns, so all logs share it. */
export const calendar: Calendar = new Calendar()

/** Throws ArgumentError for a recurring event that the log could never append. Any clock is good enough for that. */
export function checkRecurrences(parts: readonly AppendPart[]): void {
  checkRecurring(calendar, parts, () => nanoseconds(new Date()))
}

/** If so, the process needs the time of the database, because it computes the first occurrence. */
export function hasCron(appends: readonly { readonly parts: readonly AppendPart[] }[]): boolean {
  return appends.some(({ parts }) =>
    parts.some(({ changes }) => changes?.added.some(({ recurrence }) => recurrence?.cron)),
  )
}

/** Adds the payloads, whose offsets count from `shift`. */
export function rowOfChanges(
  { removed, added }: ScheduleChanges,
  payloads: Payloads,
  shift: number,
  nowMs: number | undefined,
): object {
  return {
    removed: removed.map(({ topic, key }) => [topic, key]),
    added: lastOfEachKey(added).map((one) => {
      const event = rowOf(one.attributes, payloads.length - shift, one.payload.length)
      payloads.add(one.payload)
      return { event, ...timeOf(one, nowMs), ...conditionOf(one), topic: one.topic, key: one.key }
    }),
  }
}

/** One statement cannot change a row twice. */
function lastOfEachKey(added: readonly CheckedSchedule[]): CheckedSchedule[] {
  const last = new Map(added.map((one) => [waitingName(one.topic, one.key), one]))
  return added.filter((one) => last.get(waitingName(one.topic, one.key)) === one)
}

function timeOf({ atMs, delayMs, recurrence }: CheckedSchedule, nowMs: number | undefined): object {
  if (recurrence === undefined) return { at_ms: atMs, delay_ms: delayMs }
  const text = JSON.stringify(recurrence)
  if (recurrence.cron === undefined) return { delay_ms: recurrence.everyMs, recurrence: text }
  if (nowMs === undefined) throw new Error('A cron pattern needs the time of the database')
  return { at_ms: calendar.next(recurrence, nowMs) ?? scheduleTimeMsMax, recurrence: text }
}

export function conditionOf({
  topic,
  unless,
}: Pick<CheckedSchedule, 'topic' | 'unless'>): object | undefined {
  if (unless === undefined) return undefined
  const { selector, query, after } = checkConflict(topic, unless)
  return {
    unless: textOfCondition(unless),
    search: searchOf(selector, query, true),
    after: textOfId(after),
  }
}
