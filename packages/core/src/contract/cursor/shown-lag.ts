import type { CursorDescription } from '../api/cursor-api.js'
import { onlyMarksPlace } from './place-markers.js'

type Counts = Pick<
  CursorDescription,
  'consumer' | 'hold' | 'lag' | 'waiting' | 'isWaitingPartial' | 'running' | 'retrying'
>

/**
 * The lag of a listed cursor for people. Like `cursor.lag()`, it leaves out the events that the query skips, unless
 * there are too many to search.
 */
export function shownLag(cursor: Counts): number {
  const { lag, waiting, isWaitingPartial, running = 0, retrying = 0 } = cursor
  if (isWaitingPartial || onlyMarksPlace(cursor)) return lag
  return Math.min(lag, waiting + running + retrying)
}
