/**
 * Checks an append before it joins the queue or a transaction: as every log does, and against the limits of one statement.
 * A part is what one append adds to one topic, with its conditions. An `appendAll` has several parts.
 */
import type { AppendAllOptions, AppendEntry, AppendOptions } from '@goethe/core/internal/api'
import {
  type AppendPart,
  addKeys,
  bytesOfPart,
  checkAppend,
  checkAppendAll,
  sizeRefusal,
} from '@goethe/core/internal/append'
import { checkSignal, nameBytes } from '@goethe/core/internal/arguments'
import { type Clock, GoetheError } from '@goethe/core/internal/basics'
import { postgresAppendBytesMax, postgresAppendEventsMax } from '../limits.js'
import { checkRecurrences } from '../schedule/changes.js'

/** Parts that are appended atomically. */
export interface CheckedAppend {
  readonly parts: readonly AppendPart[]
  readonly bytes: number
}

export function checkOne(
  topic: string,
  events: AppendEntry['payloads'],
  options: AppendOptions | undefined,
  eventBytesMax: number,
  clock?: Clock,
): CheckedAppend {
  nameBytes('topic', topic)
  const part = checkAppend(topic, events, options, clock)
  checkSignal(options?.signal)
  return checkParts([part], eventBytesMax)
}

export function checkAll(
  entries: readonly AppendEntry[],
  options: AppendAllOptions | undefined,
  eventBytesMax: number,
  clock?: Clock,
): CheckedAppend {
  const parts = checkAppendAll(entries, options, clock)
  checkSignal(options?.signal)
  return checkParts(parts, eventBytesMax)
}

function checkParts(parts: readonly AppendPart[], eventBytesMax: number): CheckedAppend {
  addKeys(parts)
  let bytes = 0
  let events = 0
  for (const part of parts) {
    const refusal = sizeRefusal(part, eventBytesMax)
    if (refusal !== undefined) throw refusal
    bytes += bytesOfPart(part)
    events += part.payloads.length
  }
  checkRecurrences(parts)
  if (bytes <= postgresAppendBytesMax && events <= postgresAppendEventsMax) return { parts, bytes }
  throw new GoetheError(
    'GOETHE_EVENT_TOO_LARGE',
    `One append to PostgreSQL can have at most ${postgresAppendEventsMax} events and ${postgresAppendBytesMax} ` +
      `bytes, but this one has ${events} and ${bytes}; split it into several appends`,
    { details: { topic: parts[0]!.topic } },
  )
}
