/** Sizes and delays of the code that all logs share. Any version may change them. See also `limits.ts`. */

/** Up to this many types and tags, comparing each with an event is faster than a tree of the query. */
export const comparedTermsMax = 32

/** A fold buffers about this much of a read at once. A shorter read may need no check for removals. */
export const foldBufferEventsMax = 2048
export const foldBufferBytesMax = 4 * 1024 * 1024

/** A fold gives the event loop a turn after this time. Ten folds at once then stop it for about 10 ms. */
export const foldSliceMs = 1

/** Up to this many events, a fold does not check the clock. */
export const foldedAtOnceMax = 256

/** Topics that a state remembers. With more, the check after a trim reads more events. */
export const headTopicsMax = 100

/**
 * How often a fold reads newer events if a trim overtakes each read. Without a limit, steady trims would keep it from
 * ending.
 */
export const overtakenReadsMax = 4

/** The kept states of one log, and their estimated size. Each removal looks at all of them. */
export const keptStatesMax = 10_000
export const keptBytesMax = 64 * 1024 * 1024

/**
 * A client reads up to this many events a second time. For more, it is cheaper to ask twice for the version of
 * removals.
 */
export const rereadEventsMax = 256

/** The steps of a worker's timeout. `run` extends a delivery after a third of it, so it outlasts many stalls in a row. */
export const silenceSteps = 20

/** While the clock is at most this far behind the last id, an event without a time takes that of its id. */
export const movedTimeMsMax = 60_000

/** A live read remembers the last sequence of so many topics, which takes about a megabyte. */
export const followedTopicsMax = 10_000

/** The pause before a live cursor asks again whether it has missed events, during an outage. */
export const lossCheckRetryMs = 250

/**
 * The id of most events tells their time, and these are *in order*. A read by time finds the others in sorted *lists*,
 * and merges those of up to this many topics. With more, it begins with the list of the whole log.
 */
export const mergedTopicsMax = 16

/** A look into the list of a topic costs about as much as to pass so many entries of the log's list. */
export const entriesPerTopicList = 16

/** The events of the first step of a period without a limit. The reader may stop soon. */
export const firstTimeStep = 256

/** The most events in order that one step of a read by time keeps. */
export const orderedStepMax = 4096

/** The most entries of one step. The more events a step fetches, the more of them share a block. */
export const listedStepMax = 32_768

/** The same for events that have arrived about in the order of their times. They share blocks anyway, and die young. */
export const sortedStepMax = 1024

/** A step of a read by time ends once its events have about so many bytes. */
export const timeStepBytesMax = 4 * 1024 * 1024

/**
 * A read by time jumps over the rest of a series of events out of order after so many of them. A jump costs about as
 * much.
 */
export const passedEventsMax = 8

/**
 * After its first jump, a period in log order passes so many other events before it jumps again. That number grows by
 * this factor with each jump, so the jumps of a read cost no more than a scan of its topics.
 */
export const jumpPatienceMin = 256
export const jumpPatienceGrowth = 1.2

/** About the longest time for which an event has its id, but readers do not see it yet. */
export const commitMsMax = 1000

/** For so many combinations of topics and query, a log remembers so many spans of ids without an event in order. */
export const passedSelectionsMax = 256
export const passedSpansMax = 16

/** Retention redacts so many expired events together, and then stores its progress. Fewer would rewrite more blocks twice. */
export const expiredEventsMax = 5000

/** A periodic run of retention redacts for this long, so that the trims of the next run do not wait. That run goes on. */
export const expiryRunMs = 30_000

/** A read remembers so many trimmed spans of each topic. The last one then grows, so that a stalled read needs little memory. */
export const trimmedSpansMax = 100
