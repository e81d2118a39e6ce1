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

/** For that count, a look at one topic costs about as much as so many blocks that commits name. */
export const blocksPerLagTopic = 10

/** The count first lists the topics of a prefix when the commits have cost as much as so many topics. */
export const firstLagTopics = 16

/** Topics for which a list of cursors remembers the next event, about 150 bytes each. One lag counts no more topics. */
export const sharedCountsMax = 10_000
