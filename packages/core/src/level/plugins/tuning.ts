/** Sizes and delays of background jobs. Any release may change them, unlike those in the contract's `limits.ts`. */

/** Blocks or keys that one step of a trim or a deletion removes. Appends wait meanwhile. */
export const deletesPerBatch = 500

/** Delay after opening before the log looks for space of events that were removed earlier. */
export const leftoversDelayMs = 60_000

/** The longest pause before the log tries a background job again. Each attempt may read many files. */
export const jobRetryMsMax = 60_000
