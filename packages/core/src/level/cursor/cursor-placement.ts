/**
 * Moves a cursor to a position. The log first has to look up the position. If the topic was deleted
 * and created again before the cursor is written, it looks the position up again.
 */
import type { EventReference } from '../../contract/api/cursor-api.js'
import type { CursorTopics } from '../../contract/arguments/cursor-topics.js'
import type { CursorRecord } from '../../contract/format/cursor-record.js'
import type { CursorStore } from './cursor-store.js'
import type { CheckedPosition, CheckedTopics } from '../../contract/arguments/position.js'
import type { TopicStates } from '../state/topic-state.js'

export interface PlacementContext {
  states: TopicStates
  cursors: CursorStore
  /** Finds the event right before a position: all events up to it count as handled. */
  placeBefore(topics: CheckedTopics, position: CheckedPosition): Promise<EventReference>
}

/** Returns the record of the moved cursor. `place` is the last event that then counts as handled. */
export type Placement = (before: CursorRecord, place: EventReference) => CursorRecord

/** Both run before any later call of the cursor. */
interface PlacementHooks {
  onAccepted?: (record: CursorRecord) => void
  onStored?: () => void
}

/** Signals that the topic was deleted after the position was looked up. */
const topicChanged = new Error('The topic was deleted in the meantime')

/** Moves a cursor to the first event at or after a position. */
export async function placeCursor(
  { states, cursors, placeBefore }: PlacementContext,
  { name, selector }: CursorTopics,
  consumer: string,
  position: CheckedPosition,
  placement: Placement,
  { onAccepted, onStored }: PlacementHooks = {},
): Promise<CursorRecord> {
  const lookUp = async (): Promise<(before: CursorRecord) => CursorRecord> => {
    // Ids never come again, so a place among several topics remains right.
    const state = selector.type === 'topic' ? await states.load(name) : undefined
    const createdId = state?.record?.createdId
    const { id, sequence } = await placeBefore(selector, position)
    return (before) => {
      if (state?.record?.createdId !== createdId) throw topicChanged
      return placement(before, { id, sequence })
    }
  }
  const move = cursors.inTurn(name, consumer, lookUp(), async (first) => {
    for (let change = first; ; change = await lookUp()) {
      try {
        const record = await cursors.change(name, consumer, change, { onAccepted })
        onStored?.()
        return record
      } catch (error) {
        if (error !== topicChanged) throw error
      }
    }
  })
  // Later calls wait for the whole move, or they would overtake its retry.
  return cursors.inTurn(name, consumer, move, async (record) => record)
}
