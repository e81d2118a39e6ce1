/** Puts together what the cursors of an open log use. */
import type { CursorContext } from './cursor/cursor-context.js'
import { TakeoverGuard } from './cursor/takeover-guard.js'
import type { LogReading } from './log-reading.js'
import type { LogState } from './log-state.js'
import type { LogWriting } from './log-writing.js'

export function createCursorContext(
  { store, states, history, clock, lastId }: LogState,
  { access, cursors }: LogWriting,
  { readers }: LogReading,
): CursorContext {
  const { positions } = readers
  const guard = new TakeoverGuard({
    isReplaceable: () => store.root.whenReplaced !== undefined,
    now: () => clock.now(),
    lastId,
    lineage: () => history.eventLineage,
    nextId: (topics, id) => readers.nextId(topics, id),
    committedId: async (topics, consumer) => (await cursors.position(topics, consumer))?.id,
  })
  return {
    store,
    clock,
    states,
    cursors,
    guard,
    lastId,
    placeBefore: (topics, position) => positions.placeBefore(topics, position),
    readFrom: (topics, begin, options) => readers.readFrom(topics, begin, options),
    cachedId: (state, sequence) => positions.cachedId(state, sequence),
    readOne: (topic, id) => positions.readOne(topic, id),
    assertOpen: () => access.assertOpen(),
  }
}
