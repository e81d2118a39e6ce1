/**
 * The session of a cursor is a fencing token: taking over the cursor raises it, and commits with an
 * older session are refused.
 */
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import { takenOverError } from '../../contract/cursor/cursor-errors.js'

/** Throws GOETHE_FENCED unless the session still owns the cursor. */
export function checkSession(
  record: CursorRecord,
  session: number | undefined,
  topic: string,
  consumer: string,
): void {
  if (record.session === session) return
  throw takenOverError(topic, consumer)
}
