/**
 * Lets `idle()` ask whether a consumer without workers has work left. It gives a temporary consumer group a copy of the
 * stored cursor in memory, so that the group can search for events without taking the cursor over.
 */
import { hasNoPosition } from '../../../cursor/same-name-cursors.js'
import { newCursor } from '../../../../contract/format/cursor-entry.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import type { GroupCursorContext } from './group-cursor.js'

type CursorAccess = Pick<GroupCursorContext, 'cursors' | 'placeCursor'>

/** `seesAll` is true if the group has no query, and so passes over no event that a worker may want. */
export function cursorPreview(
  { cursors, placeCursor, clock }: GroupCursorContext,
  seesAll: boolean,
): CursorAccess {
  let stored: CursorRecord | undefined
  let copy: CursorRecord
  return {
    cursors: {
      async read(topic, consumer) {
        stored = await cursors.read(topic, consumer)
        copy = stored ?? newCursor(topic)
        return stored
      },
      async change(topic, consumer, change) {
        // As in the store, the caller goes on before its change runs.
        await Promise.resolve()
        const changed = (copy = change(copy))
        const original = stored
        // The stored lag would count trimmed events until a worker runs.
        if (seesAll && original !== undefined && openOf(changed) < openOf(original)) {
          stored = undefined
          await cursors.change(topic, consumer, (before) =>
            isSameState(before, original)
              ? { ...before, id: changed.id, ahead: changed.ahead }
              : before,
          )
        }
        return changed
      },
      inTurn: (...call) => cursors.inTurn(...call),
      listen: (topic, consumer, listener) => cursors.listen(topic, consumer, listener),
    },
    async placeCursor(topics, consumer, position, placement) {
      // A program that names a start relies on it from now on, so the log stores that.
      if (position.type !== 'start') {
        copy = await placeCursor(topics, consumer, position, (before, place) =>
          hasNoPosition(before) ? { ...before, ...place, updatedAt: clock.now() } : before,
        )
      }
      return (copy = placement(copy, { id: copy.id, sequence: copy.sequence }))
    },
  }
}

function openOf({ ahead }: CursorRecord): number {
  return ahead?.open ?? 0
}

function isSameState(one: CursorRecord, other: CursorRecord): boolean {
  return one.session === other.session && one.id === other.id && one.updatedAt === other.updatedAt
}
