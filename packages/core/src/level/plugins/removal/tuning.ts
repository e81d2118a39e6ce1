/** Sizes and delays of trims, retention and erasure. Any release may change them, unlike those in the contract's `limits.ts`. */

/**
 * Long trims divide the blocks of a step into at most this many shares. Each share costs an iterator, and with fewer
 * topics in a step, the log rewrites their commits more often.
 */
export const sharesPerTrimStep = 32

/** Topics that one step trims, and topics that it deletes. Appends wait while the log looks up the entries of the deleted ones. */
export const trimmedTopicsMax = 128
export const deletedTopicsMax = 16

/** Topics that retention trims at a time: enough to fill each step. */
export const retentionTopicsMax = 256

/** Ids of commits that trims remember, about 40 bytes each. */
export const knownCommitsMax = 65_536

/** Dead letters whose ids deletions keep in memory, at about 50 bytes each. Each deletion reads the further ones. */
export const indexedLettersMax = 500_000

/** Blocks that one step of a redaction rewrites. Appends wait for their write. */
export const redactedBlocksMax = 128

/** A step of a trim or a redaction ends once the blocks that it rewrites have this many bytes. */
export const rewrittenBytesMax = 256 * 1024

/** Further redactions and deletions postpone the erasure of files by at most this time. */
export const erasureDelayMsMax = 10_000

/**
 * The store compacts the removed events of a topic once they take this much disk space: each
 * compaction also rewrites some 10 MB around them.
 */
export const compactionBytesMin = 8 * 1024 * 1024

/**
 * The store also compacts once this many entries were removed, however small: each read of their range walks past all
 * of them.
 */
export const compactionEntriesMin = 50_000

/** About how much disk space a removed block leaves outside its own range. */
export const removedBlockBytes = 160

/** The store compacts deleted commits that a short read has passed, if they are this many or take this much space. */
export const passedCommitsMin = 1000
export const passedCommitBytesMin = 64 * 1024

/** The time between two such compactions. */
export const passedCommitsPauseMs = 10_000

/** So many deleted commits would cost a page several milliseconds, so the store compacts them before any read passes them. */
export const deletedCommitsMin = 10_000

/** Delay before a compaction, so that it covers further events removed in that time. */
export const compactionDelayMs = 1000

/**
 * While open scans keep space, the log replaces their iterators this often. Each renewal costs an iterator and one
 * read.
 */
export const renewalMs = 5000

/**
 * After it opens, the log searches for space that earlier removals have left. It skips that search if it has more
 * topics than this, because the search keeps their names in memory.
 */
export const leftoversTopicsMax = 100_000

/** An erasure deletes an unused key after this many bytes, so that each of LevelDB's 2 MiB files gets one. */
export const erasureMarkBytes = 1024 * 1024

/** A step of a trim ends once it removes so many events that are out of order. */
export const trimmedTimesMax = 8192

/** Retention reads at most so many events to find the late ones that are too old, before it trims them. */
export const agedEventsMax = 8192

/** The log remembers so many trimmed topics for their erasure. Beyond that, the erasure visits all topics. */
export const unerasedTopicsMax = 10_000
