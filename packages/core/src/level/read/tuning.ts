/**
 * Sizes and delays of reads. Any release may change them, unlike those in the contract's `limits.ts`.
 *
 * A page is a read with a small limit or an end, which needs no iterator. A load is a forward read that wants all
 * events of a topic or of a query. The event index is the store's own index of blocks and tags, and the label index is
 * the log's index of types and tags.
 */

/** To fetch and decode a block costs about as much as to read this many more bytes. */
export const blockCostBytes = 1024

/** A trip to the store costs about as much as to read this many bytes, so a smaller step saves little. */
export const smallStepBytes = 32 * 1024

/** A read with a limit or an end takes about this many blocks and bytes through the event index. For more, an iterator is faster. */
export const shortReadBlocksMax = 128
export const shortReadBytesMax = 256 * 1024

/** A page with a query looks at about so many blocks at most, and passes so many bytes for each event that it finds. */
export const queryPageBlocksMax = 256
export const missedBytesPerMatchMax = 128 * 1024

/** It asks the label index once the blocks without a match have cost so many bytes more than the others. */
export const missedBytesMax = 16 * 1024

/** Such a page reads blocks up to this size into one buffer. Only those with a single large event are larger. */
export const bufferedBlockBytesMax = 32 * 1024

/** It copies single events out of that buffer, unless more than this share of a block's events match. */
export const excerptedShareMax = 1 / 8

/** A scan of so few topics costs no more than a first look at the commits. */
export const fewTopicsMax = 16

/** A short page of more topics first follows the commits. At 64 topics, that costs the same as to merge them. */
export const shortListMax = 42

/** A page merges at most so many topics. */
export const pageTopicsMax = 128

/** A seek may need no input or output. So that a loop of them starves no timer, one in so many yields to the event loop. */
export const seeksPerTurn = 256

/** A read that may stop soon begins with growing pages, from the first number of events up to the second. */
export const pagedEventsMin = 2
export const pagedEventsMax = 64

/** Bytes of the blocks that one page takes, or leaves in the cache: `shortReadBytesMax`, and a block at each end. */
export const pageBytesMax = 512 * 1024

/** With the event index, larger blocks are not cached. They lie in the segments, and are read in a few microseconds. */
export const cachedBlockBytesMax = 2048

/** In a small topic, one in so many reads of a slice caches the whole block. A program with few reads never pays for that. */
export const slicesPerCachedBlock = 256

/** To cache a block costs up to as much as its read. So a full cache takes only one in so many misses. */
export const missesPerCachedBlock = 16

/** What a short read of LevelDB expects for the key of a block, and for the attributes of its event. */
export const entryExtraBytes = 256

/** Bytes of one cached result, which each use copies. A longer history needs the `cache` of `decide`. */
export const cachedResultBytesMax = 128 * 1024

/** Loads that the cache of results remembers, to notice a repeated one. It has room for about as many results. */
export const notedLoadsMax = 32_768

/** Blocks that a query reads at a time, once the label index has found them. */
export const matchedBlocksAtATime = 32

/** Entries of a label that a search in the event index looks at: first few, because the reader may stop. */
export const firstPostingsMax = 64
export const searchedPostingsMax = 512

/** Topics whose names a query of several topics need not look up in their commits. */
export const namedTopicsMax = 65_536

/** In a topic with so few events, a query reads all of them instead of the label index. */
export const scannedEventsMax = 4096

/** To begin the scan of a topic costs about as much as to read this many bytes. */
export const scannedTopicBytes = 8 * 1024

/** Larger blocks are not merged: for them, a key of their own costs little. */
export const smallBlockBytes = 4096

/**
 * A pack is a compressed copy of many blocks. Fewer unmerged blocks are not worth one, and a reader that needs fewer
 * takes none.
 */
export const packedBlocksMin = 128

/**
 * Topics, and lists or prefixes, whose version of removals is in memory. If one is evicted, its kept states need one
 * more check.
 */
export const removalTopicsMax = 50_000
export const removalSelectorsMax = 1000

/** The pages of the time lists, which index the events that are out of order, that one read fetches. */
export const pagesAtATime = 32

/** A search for an id passes about so many entries in the time that it needs to look into one list of a section. */
export const passedIdsPerList = 512

/** The log remembers so many trimmed topics, at about 100 bytes each. Beyond that, it forgets the older half. */
export const knownTrimsMax = 10_000

/** It knows the trimmed topics of so many prefixes, which is about one for each projection. */
export const scannedPrefixesMax = 1000

/** For so many prefixes, it remembers the span of ids since their last event. */
export const quietPrefixesMax = 1000
