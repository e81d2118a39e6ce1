/** Checks the cursors of a log that have no stored position yet. */
import type { Position } from '../api/read-api.js'
import { describeTopics, isOverSeveral } from '../arguments/cursor-topics.js'
import { isFirstCheck, warn } from '../warnings/warn.js'
import { type CursorName, keyOf } from './cursor-name.js'

export interface StartingCursor extends CursorName {
  /** Whether the cursor has no position, although its name has one in other topics that overlap with its own. */
  startsAnew(): Promise<boolean>
  /** Moves the cursor, unless somebody has used it. It fences no reader, and does not make this object the owner. */
  saveStart(from: Position): Promise<void>
}

export class NewCursors {
  /** Each scope bounds its checks. So a cursor in each of many topics leaves some for those over several topics. */
  readonly #scopes = { ofOne: {}, ofSeveral: {} }

  /** The text names only the cursor's own topics, because its caller may have no right to know of others. */
  async warnIfStartsAnew(cursor: StartingCursor): Promise<void> {
    const scope = isOverSeveral(cursor.topic) ? this.#scopes.ofSeveral : this.#scopes.ofOne
    if (!isFirstCheck('GOETHE_STARTS_ANEW', scope, keyOf(cursor))) return
    // A failed check must not fail the read.
    if (!(await cursor.startsAnew().catch(() => false))) return
    warn(
      'GOETHE_STARTS_ANEW',
      `The cursor '${cursor.consumer}' of ${describeTopics(cursor.topic)} starts anew, although this name has already ` +
        'read some of these events with other topics. It may repeat handled events or skip a backlog. To continue, ' +
        "take the id from the earlier cursor's position(), and call seek({ after: id }) once",
      { scope },
    )
  }
}
