/**
 * The errors for a row that the log refuses. A log refuses a whole batch for one row that its schema does not accept,
 * or whose key it has with other content.
 */
import { ArgumentError, isGoetheError } from '@goethe/core'
import { InputError } from '../input-error.js'
import type { BatchRow } from './batch.js'

/** The log has refused this row. The cause is the error of the log. */
export class RefusedRowError extends InputError {}

/** The key of this row belongs to an event with other content. */
export class ChangedRowError extends RefusedRowError {}

export function isKeyConflict(error: unknown): boolean {
  return isGoetheError(error, 'GOETHE_CONFLICT') && error.details?.idempotencyKey !== undefined
}

/** Whether one of the rows may have caused the error. Only an event with a type has a schema. */
export function isRowRefusal(error: unknown, rows: readonly BatchRow[]): boolean {
  const isInvalid =
    error instanceof ArgumentError || isGoetheError(error, 'GOETHE_INVALID_ARGUMENT')
  if (isInvalid) return rows.some(({ event }) => event.attributes?.type !== undefined)
  return isKeyConflict(error)
}

export function refusalOf(row: BatchRow, cause: unknown): RefusedRowError {
  if (isKeyConflict(cause)) return changedRowError(row, cause)
  return new RefusedRowError(`${row.place} is refused by the log: ${(cause as Error).message}`, {
    advice:
      'Correct or remove the row. If its text should be a number, pass --number-field FIELD. --dry-run lists such rows',
    cause,
  })
}

export function changedRowError({ event, place }: BatchRow, cause?: unknown): ChangedRowError {
  return new ChangedRowError(
    `${place} has the key ${JSON.stringify(event.key!.slice(0, 80))} of an earlier event of ${event.topic}, but another payload, type or tags`,
    {
      advice:
        'If it is another event, add a --key-field that tells them apart, and use a new topic. ' +
        'If the source has edited the row, pass --allow-changed, which keeps the stored version. ' +
        'Otherwise pass the options with which that event was stored',
      cause,
    },
  )
}
