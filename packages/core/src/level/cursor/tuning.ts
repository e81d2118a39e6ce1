/** Sizes and delays of cursors. Any release may change them, unlike those in the contract's `limits.ts`. */

/**
 * A cursor whose lists of unfinished events have more rows is stored as deltas. This many rows take about a kilobyte.
 */
export const wholeCursorRowsMax = 128

/** Cursors whose record stays in memory between commits. */
export const cursorStatesMax = 10_000

/** Removed blocks whose ids a log with a bucket remembers, because cursors may still commit them. */
export const removedRangesMax = 10_000

/**
 * To count what a cursor over several topics has not passed, the log looks for the topics of this
 * many commits at most. If there are more, it looks at each topic.
 */
export const lagCommitsMax = 10_000
