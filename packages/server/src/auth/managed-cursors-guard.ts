/**
 * Protects *managed* cursors, which belong to the workers of a workflow journal or to a projection. It refuses the
 * moves, pauses, deletions and releases of holds that would break them. Workers and projections use the same calls as
 * operators, so the guard recognizes the changes that they send themselves, and lets those through without a lookup.
 */
import type { CursorStart, ReadTopics } from '@goethe/core'
import { checkCursorTopics } from '@goethe/core/internal/arguments'
import {
  type CursorChange,
  checkCursorChange,
  isOwnDeletion,
  isOwnMove,
  mayBeManaged,
} from '@goethe/core/internal/cursor'
import { boundLog } from '../store/bound-log.js'
import type { ServedCursor, ServedCursorOptions, ServedLog } from '../store/served-log.js'

export function guardManagedCursors(log: ServedLog): ServedLog {
  const guarded: Partial<ServedLog> = {
    cursor: (topics, consumer, options) =>
      mayBeManaged(consumer)
        ? guardedCursor(log, topics, consumer, options)
        : log.cursor(topics, consumer, options),
    async pauseConsumer(topics, consumer) {
      await checkCursorChange(log, nameOf(topics, consumer), 'pause')
      return log.pauseConsumer(topics, consumer)
    },
    async setHold(topics, consumer, hold) {
      if (!hold) await checkCursorChange(log, nameOf(topics, consumer), 'release')
      return log.setHold(topics, consumer, hold)
    },
  }
  return Object.setPrototypeOf(guarded, boundLog(log)) as ServedLog
}

function guardedCursor(
  log: ServedLog,
  topics: ReadTopics,
  consumer: string,
  options: ServedCursorOptions | undefined,
): ServedCursor {
  const name = nameOf(topics, consumer)
  const check = (change: CursorChange): Promise<void> => checkCursorChange(log, name, change)
  // A new cursor stores its option `hold` at once, and that must not precede the check.
  let opened: ServedCursor | undefined
  const cursor = (): ServedCursor => (opened ??= log.cursor(topics, consumer, options))
  return {
    ...name,
    get session() {
      return cursor().session
    },
    async begin(from) {
      await check('move')
      return cursor().begin(from)
    },
    async commit(event) {
      // A session proves nothing, because the seek of a worker begins one too.
      await check('move')
      return cursor().commit(event)
    },
    async seek(to: CursorStart) {
      if (!isOwnMove(consumer, to, options?.hold)) await check('move')
      return cursor().seek(to)
    },
    async delete() {
      if (!isOwnDeletion(consumer)) await check('delete')
      return cursor().delete()
    },
    read: (bounds) => cursor().read(bounds),
    lag: (consistency) => cursor().lag(consistency),
    position: (consistency) => cursor().position(consistency),
    missedTo: () => cursor().missedTo(),
    saveStart: async (from) => cursor().saveStart?.(from),
    startsAnew: async () => (await cursor().startsAnew?.()) === true,
  }
}

function nameOf(topics: ReadTopics, consumer: string): { topic: string; consumer: string } {
  return { topic: checkCursorTopics(topics).name, consumer }
}
