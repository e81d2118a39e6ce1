/** What Goethe's other packages use of `contract/cursor`. */
export {
  alreadyCommittedError,
  endedByOthersError,
  eventNotFoundError,
  missedEventsError,
  takenOverError,
} from '../contract/cursor/cursor-errors.js'
export { checkReference } from '../contract/cursor/cursor-options.js'
export { type CursorOwner, cursorOwner } from '../contract/cursor/cursor-owner.js'
export type { CursorReadBounds } from '../contract/cursor/cursor-reads.js'
export {
  type CheckedCursor,
  CursorShell,
  type CursorTransport,
  type CursorWrites,
} from '../contract/cursor/cursor-shell.js'
export { DeclaredHolds, checkSetHold } from '../contract/cursor/declared-holds.js'
export { FutureStarts } from '../contract/cursor/future-starts.js'
export { HashedQuery } from '../contract/cursor/hashed-query.js'
export { holdFields, wantedHold, withoutDefaultHold } from '../contract/cursor/hold-option.js'
export {
  type CursorCatalog,
  type CursorChange,
  type CursorManager,
  checkCursorChange,
  isOwnDeletion,
  isOwnMove,
  managerOf,
  mayBeManaged,
} from '../contract/cursor/managed-cursors.js'
export { hiddenHolder, holdOfProjection, onlyMarksPlace } from '../contract/cursor/place-markers.js'
export { shownLag } from '../contract/cursor/shown-lag.js'
export { type Spanned, spannedOf } from '../contract/cursor/spanned-events.js'
