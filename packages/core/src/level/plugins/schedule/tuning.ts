/** Sizes and delays of scheduled events. Any release may change them, unlike those in the contract's `limits.ts`. */

/** Records of scheduled events that an append reads at a time, to replace them. */
export const waitingReadsMax = 256

/** Due events of one commit, their bytes, and their conditions. Appends wait while the log reads them. */
export const dueEventsMax = 1000
export const dueBytesMax = 4 * 1024 * 1024
export const dueConditionsMax = 100

/** Once its conditions have had this many types and tags, or taken this long, a commit takes no further due event. */
export const dueTermsMax = 1000
export const dueConditionsMsMax = 20

/** While events wait, the log looks at the clock this often, because the clock may jump. */
export const dueCheckMs = 1000

/** This many scheduled events of some topics are sorted in memory. More are searched among those of all topics. */
export const sortedWaitingMax = 2000
