/** Sizes and delays of the store. Any release may change them, unlike those in the contract's `limits.ts`. */

/**
 * Commits in flight at once, if the store keeps their order: while one travels to other machines,
 * the next one collects appends and starts.
 */
export const orderedWritesMax = 2

/**
 * Bytes that a read fetches from the store at a time. The default of 16 KiB makes reading blocks
 * three times slower.
 */
export const readAheadBytes = 1024 * 1024

/**
 * Blocks that a read fetches from the store at a time: limits memory if each block has only one
 * event.
 */
export const readAheadBlocks = 1000

/**
 * A loop that has begun without an iterator takes its snapshot before the store has grown by more. Otherwise it could
 * keep any amount on the disk.
 */
export const snapshotDelayBytesMax = 256 * 1024

/** Entries of a tag that the check of an append's condition looks at in the event index. It mostly finds none. */
export const conflictPostingsMax = 32

/** Types and tags of a query for the event index. Each search reads some pages for each tag. */
export const directTermsMax = 256

/** The deltas of a cursor may take this many bytes for each of its rows. A row itself takes 4 to 20. */
export const deltaBytesPerRowMax = 32

/** What a delta costs a reader beyond its bytes. */
export const deltaEntryBytes = 128

/** Deltas of one cursor, which a reader gets with one call. */
export const deltasMax = 1024

/** Old notes that a deletion drops: more than it adds, and so few that appends hardly wait. */
export const expiredNotesPerDeletion = 16

/**
 * Bytes compacted at a time. Each part flushes a write buffer before it is full. If many write
 * buffers filled up during one long compaction, appends would have to wait.
 */
export const compactionBytesMax = 256 * 1024 * 1024

/** Topics that may wait for a compaction of their removed events. */
export const compactionTopicsMax = 10_000

/** How long an opening waits for the log of another tab. After a reload, the browser frees the lock a little late. */
export const tabLockWaitMs = 3000

/** The replaced and deleted entries that an export keeps in memory, on a store without snapshots. Beyond that, it fails. */
export const undoBytesMax = 256 * 1024 * 1024
