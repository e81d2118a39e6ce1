/** Each wake-up replays the run from its start, so the cost of a run grows with the square of its operations. */
export const operationsMax = 1000

/** An input or a result, in bytes of JSON. An input must fit into a scheduled event. */
export const valueBytesMax = 250_000

/** The events of one run. Each wake-up loads them, and a sweep copies them in one write. */
export const runBytesMax = 4_000_000

/** One report of progress, in bytes of JSON. A long step stores hundreds of them. */
export const progressBytesMax = 4000

/** The id of a run and the name of an operation must fit into the key of a scheduled event together. */
export const idBytesMax = 160
export const nameBytesMax = 80

/** An event has at most 64 tags: up to two of its run, those for the router, and those for `erase`. */
export const waitQueriesMax = 16
export const awaitedTypesMax = 6
export const erasureTagsMax = 40

/** The tags for `erase` that the outcome of a child takes to its parent. They are part of the write that ends the child. */
export const outcomeTagsMax = 4000

/** Each attempt of a step stores an error. */
export const attemptsMax = 100

/** With the default delays, the steps of an undo outlast an outage of a day. */
export const undoAttemptsDefault = 36

/** A worker warns if a step of an undo has been failing for this long. Shorter outages need no operator. */
export const undoWarningMs = 15 * 60_000

/** Characters of an error that the journal keeps. */
export const errorMessageMax = 1000
export const errorStackMax = 4000

/** The causes of an error that the journal keeps, the other fields of each, and the characters of such a field. */
export const errorCausesMax = 4
export const errorFieldsMax = 16
export const errorFieldMax = 200

/** The longest delay of a scheduled event. A wait without a timeout has such a timer, so that lists find it. */
export const foreverMs = 100 * 365 * 24 * 60 * 60_000

/** A run stops after it was interrupted this often without any progress. */
export const crashesMax = 5

/** A run stops after no worker's code has fitted it for this long. That leaves time for a rolling update or a rollback. */
export const heldMsMax = 20 * 60_000

/**
 * From this many interruptions on, a worker executes such runs one at a time. So a run that crashes its process does
 * not get the others stopped too.
 */
export const crashesUntilAlone = 3

/** Runs that one call of `list` loads, however few of them it returns. */
export const listedRunsMax = 1000

/** A count reads each run, so it stops at this many of a state. It looks at some more, which may not count. */
export const countedRunsDefault = 1000
export const candidatesPerCountedRun = 5

/** How long a finished run stays: long enough to retry on Monday what failed the week before. */
export const keepMsDefault = 7 * 24 * 60 * 60_000
