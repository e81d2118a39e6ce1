/** What a log knows about its cursors that have no stored position yet. */
import { describeTopics, isOverSeveral } from '../arguments/cursor-topics.js'
import { BoundedCache } from '../support/bounded-cache.js'
import { watchedCursorsMax } from '../tuning.js'
import { isFirstCheck, warn } from '../warnings/warn.js'
import { type CursorName, keyOf } from './cursor-name.js'

export interface StartingCursor extends CursorName {
  /** Whether the cursor has no position, although its name has one in other topics that overlap with its own. */
  startsAnew(): Promise<boolean>
}

export class NewCursors {
  readonly #starting = new Map<string, Promise<unknown>>()
  readonly #readEarly = new BoundedCache<true>(watchedCursorsMax)
  /** Each scope bounds its checks. So a cursor in each of many topics leaves some for those over several topics. */
  readonly #scopes = { ofOne: {}, ofSeveral: {} }

  /** Runs the calls that may store a cursor's `from` one after the other, so that only the first one moves it. */
  async inTurn<Result>(cursor: CursorName, start: () => Promise<Result>): Promise<Result> {
    const key = keyOf(cursor)
    const started = this.#starting.get(key)?.then(start, start) ?? start()
    this.#starting.set(key, started)
    try {
      return await started
    } finally {
      if (this.#starting.get(key) === started) this.#starting.delete(key)
    }
  }

  /** Notes a reader that has begun before the time of its `from`. It owns the cursor, but stores no position. */
  noteEarlyReader(cursor: CursorName): void {
    this.#readEarly.set(keyOf(cursor), true, Infinity)
  }

  hasEarlyReader(cursor: CursorName): boolean {
    return this.#readEarly.get(keyOf(cursor), 0) === true
  }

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
