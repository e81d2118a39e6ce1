import type { CursorReadBounds } from '../../contract/cursor/cursor-reads.js'
import type { EventReader } from '../../contract/api/read-api.js'
import type { Clock } from '../../contract/clock.js'
import type { CheckedQuery } from '../../contract/arguments/event-query.js'
import type { PlacementContext } from './cursor-placement.js'
import type { CheckedPosition, CheckedTopics } from '../../contract/arguments/position.js'
import type { TakeoverGuard } from './takeover-guard.js'
import type { Store } from '../store/store.js'
import type { TrackContext } from './track.js'

/** The parts of the log that a cursor uses. */
export interface CursorContext extends PlacementContext, TrackContext {
  clock: Clock
  guard: TakeoverGuard
  /** Reads forward. Each iteration calls `begin` to get its start. */
  readFrom(
    topics: CheckedTopics,
    begin: () => Promise<CheckedPosition>,
    options: Partial<Omit<CursorReadBounds, 'limit'>> & {
      limit?: number | undefined
      match?: CheckedQuery | undefined
      store?: Store
    },
  ): EventReader
  /** Throws GOETHE_CLOSED once the log is closed. */
  assertOpen(): void
}
