/** Keeps an import without --resume and --add from doubling the rows of an earlier one. */
import type { EventLogApi, LogEvent, TopicDescription } from '@goethe/core'
import type { ComparisonOptions } from './imported-events.js'
import { InputError } from '../input-error.js'
import type { InputEvent } from '../events/new-event.js'
import { hasSamePayload, millisecondOf } from '../events/row-content.js'
import { zoneShiftMsMax } from './row-difference.js'
import { StoredRows, lookalikeError } from './stored-rows.js'
import { mayBeTrimmed, trimError } from './trimmed-rows.js'

/** An import without options has come to a row that the log has. */
export class RepeatedRowError extends InputError {}

const trimAdvice =
  'If the rows are new, pass --resume --add, which appends each row that the log lacks. ' +
  'To continue an import whose first rows are trimmed, pass --resume alone'

/** Returns a function that takes the rows of a topic with events, and throws for the first one that it has or may have had. */
export function refusingRepeats(
  log: EventLogApi,
  stored: TopicDescription,
  { hasTimeInPayload = false }: ComparisonOptions,
): (row: InputEvent, place: string) => Promise<false> {
  const rows = new StoredRows(log, stored, 0n)
  let isFirst = true

  /** An earlier import may have had other options. */
  const findFirst = async (row: InputEvent, timeMs: number): Promise<number | undefined> => {
    const isSame = (event: LogEvent): boolean => hasSamePayload(row, event)
    // A release up to 0.13 may have given the row any later time.
    const start = hasTimeInPayload ? await log.seek(stored.topic, 'start') : undefined
    if (start !== undefined && isSame(start)) return start.sequence
    return (await rows.findNear(timeMs, hasTimeInPayload ? zoneShiftMsMax : 0, isSame))?.sequence
  }

  return async (row, place) => {
    if (row.time === undefined) return false
    const timeMs = millisecondOf(row.time)
    let sequence = await rows.take(row, timeMs)
    const lookalike =
      sequence === undefined ? await rows.takeLookalike(row, timeMs, place) : undefined
    if (lookalike !== undefined) throw lookalikeError(row, place, lookalike)
    if (isFirst) sequence ??= await findFirst(row, timeMs)
    isFirst = false
    if (sequence === undefined) {
      if (mayBeTrimmed(stored, row)) throw trimError(stored, place, trimAdvice)
      return false
    }
    if (rows.isExpired(sequence)) throw trimError(stored, place, trimAdvice)
    throw new RepeatedRowError(
      `${place} is already imported, as event #${sequence} of ${stored.topic}`,
      {
        advice:
          'To continue an interrupted import, pass --resume, which skips the rows that the log has. To append them again, pass --add',
        concernsAllRows: true,
      },
    )
  }
}
