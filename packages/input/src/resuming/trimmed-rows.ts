/** A trimmed event cannot be compared with a row. Only the row's time can show that it is new. */
import type { LogEvent, TopicDescription } from '@goethe/core'
import { futureTimeMsMax } from '@goethe/core/internal/basics'
import { InputError } from '../input-error.js'
import type { InputEvent } from '../events/new-event.js'
import { hasSamePayload, millisecondOf } from '../events/row-content.js'

export function mayBeTrimmed(stored: TopicDescription, { time }: InputEvent): boolean {
  if (stored.first?.sequence === 1) return false
  return time === undefined || millisecondOf(time) <= latestTrimmedMs(stored)
}

/** Whether the first row of an input may be the first remaining event of an import, or a trimmed one before it. */
export function mayHaveBegunWith(
  row: InputEvent,
  start: LogEvent,
  stored: TopicDescription,
): boolean {
  const hasItsTime = millisecondOf(row.time!) === start.time.getTime()
  return hasItsTime || hasSamePayload(row, start) || mayBeTrimmed(stored, row)
}

/** Release 0.14 does not tell that time. But it is at most a minute after the id of the first remaining event. */
function latestTrimmedMs({ trimmedThrough, first, last }: TopicDescription): number {
  return trimmedThrough?.getTime() ?? millisecondOf((first ?? last).id) + futureTimeMsMax
}

/** An import has come to a row that a trim may have removed. */
export class TrimmedRowError extends InputError {}

export function trimError({ topic }: TopicDescription, place: string, advice: string): InputError {
  return new TrimmedRowError(
    `A trim has removed events of ${topic}, so the command cannot tell whether it has imported ${place}`,
    { advice, concernsAllRows: true },
  )
}

/** For a resumed import. */
export const resumeAdvice =
  'If the rows have times, pass --resume --add, which appends each row that the log lacks, also a trimmed one. ' +
  'Otherwise remove the imported rows from the input, and pass only --add'
