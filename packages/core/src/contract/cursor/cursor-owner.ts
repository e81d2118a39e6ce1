import type { Clock } from '../clock.js'
import type { StarLog } from '../read/star-topics.js'
import { FutureStarts, type StartsLog } from './future-starts.js'
import { NewCursors } from './new-cursors.js'

/** The log that has made a cursor, and the state that its cursors share. Many programs make a new object for each read. */
export interface CursorOwner {
  readonly log: StartsLog & StarLog
  readonly starts: FutureStarts
  readonly newCursors: NewCursors
}

export function cursorOwner(log: StartsLog & StarLog, clock: Clock): CursorOwner {
  return {
    log,
    starts: new FutureStarts(clock),
    newCursors: new NewCursors(log),
  }
}
