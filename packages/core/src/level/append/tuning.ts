/** Sizes and delays of appends. Any release may change them, unlike those in the contract's `limits.ts`. */

/**
 * Maximum size of a block, unless a single event is larger; the format allows 1 MiB. Smaller blocks
 * cost appends more keys, larger blocks slow down a seek that reads and verifies a whole block:
 * at 16 KiB, appends in batches of 1,000 are a fifth slower; at 1 MiB, a seek into large batches
 * takes several times as long.
 */
export const blockBytesMax = 128 * 1024

/** The same for a block with types or tags: a query reads a whole block for each event that it finds. */
export const labelledBlockBytesMax = 20 * 1024

/** Maximum bytes of one commit: limits its latency and the size of its batch. */
export const commitBytesMax = 16 * 1024 * 1024

/** Bytes that must be queued before a commit starts while another one is still in flight. */
export const commitAheadBytesMin = 256 * 1024

/** A commit of this many bytes does not wait for the other callers of the event loop's turn. */
export const gatheredBytesMax = 32 * 1024

/**
 * Blocks that an entry of `commits` names: a trim rewrites the entries of the blocks that it removes. Larger
 * commits have several entries.
 */
export const blocksPerEntryMax = 100

/** Topics whose state a commit reads from the store at a time: each read takes about 10 KiB until it ends. */
export const topicLoadsMax = 1000

/** Conditions and idempotency keys for which a commit reads at a time. Each read may hold a large block. */
export const conflictReadsMax = 16
