/** Sizes and delays of consumers. Any release may change them, unlike those in the contract's `limits.ts`. */

/**
 * Events of one consumer that stay in memory while they wait for others with the same value or for their turn, and the
 * bytes of their payloads. Later ones are read again.
 */
export const waitingEventsMax = 10_000
export const waitingPayloadBytesMax = 64 * 1024 * 1024

/**
 * Events that a worker gets at a time if there are several, so that each gets a share of a few
 * events.
 */
export const deliveriesPerTurn = 16

/**
 * How long the acks of a busy worker may wait for their common sync, in time and in writes of its cursor. A power
 * failure repeats the jobs of these acks. The second limit also holds if the clock stands still.
 */
export const unsyncedAcksMsMax = 10
export const unsyncedWritesMax = 256

/**
 * Delay before a consumer with a query stores that it has passed events that do not match, so that
 * not each append causes a write of the cursor.
 */
export const passedStoreMs = 1000

/** A timer that is this late shows that the process was blocked. Timers of an idle process are late by a millisecond or two. */
export const lateTimerMs = 10

/** How long a worker gets after a stall in the last step. One that has lost its connection returns within three seconds. */
export const stallGraceMs = 5000

/**
 * How long a limit keeps a slot from lower priorities, for a worker that is about to ask or whose next event is being
 * read. It covers a round trip, and is what a worker costs the others if it does not ask again.
 */
export const slotClaimMs = 500

/**
 * A rate remembers its starts in this many batches. A start may thus count longer by the time of one batch, which costs
 * under 2 %.
 */
export const startBatchesPerWindow = 64

/** Windows that a limit keeps although no present worker has their `perMs`, because such a worker may return. */
export const unusedWindowsMax = 4

/** The share of a rate's `count` that one write books in advance. A crash wastes at most that much of one window. */
export const bookedStartsShare = 1 / 16

/** How long booked starts are valid, and how long the record of a limit may overstate its use. */
export const limitCorrectionMs = 1000

/** The time between two removals of the values of `limitEach` whose windows are empty, so that each write has many. */
export const valueSweepMs = 1000

/** The values that one such write removes. Appends wait for it. */
export const expiredValuesPerSweep = 5000

/** Characters of a worker's id that the record of a limit keeps: more than a UUID has. */
export const workerIdMax = 64
