/** Sizes and delays of merges and packs. Any release may change them, unlike those in the contract's `limits.ts`. */

/**
 * Labels (types and tags) of the last commits, and their blocks, that the label index keeps in
 * memory before it writes them as a section.
 */
export const recentLabelsMax = 65_536
export const recentLabelBlocksMax = 16_384

/** The label index merges sections of one level once there are this many. */
export const sectionsPerLevel = 16

/** Sections of this level stay as they are: they have about 16 million labels. */
export const sectionLevelMax = 3

/**
 * Blocks that a merge looks at. Single appends thus end up in blocks that have as many events as those of a large append.
 */
export const mergedBlocks = 1024

/** The same if the blocks are of many topics. Appends wait while the merge is written. */
export const mergedBlocksMax = 4096

/** This many of the newest blocks are not merged: readers at the end of the log are likely to read them. */
export const unmergedBlocks = 1024

/** Fewer blocks of a topic than this are not worth a merge. */
export const mergedBlocksMin = 8

/** Blocks that a merged commit names: a trim of one topic rewrites the entry, and queries decode it. */
export const mergedNamesMax = 256

/** Bytes of the merged blocks of a commit: a reader of several topics has all of them in memory. */
export const mergedBytesMax = 4 * 1024 * 1024

/**
 * Blocks of a pack, which is a compressed second copy of small blocks. A trim or a redaction of one of them makes the
 * log pack the others again.
 */
export const packedBlocks = 1024

/** Blocks that are larger on average get no pack: they lie in the segments, in the order of the log. */
export const packedBlockBytes = 1024

/** A pack is a second copy, so the log keeps it only if it compresses to this share. */
export const packedPercentMax = 50

/** Delay before the log replaces a deleted pack, so that this covers further trims in that time. */
export const repackDelayMs = 60_000

/**
 * So many neighbouring sections of the index of events that are out of order are merged at a time, unless the result
 * would have more entries than the limit.
 */
export const mergedTimeSections = 4
export const sectionEntriesMax = 8 * 1024 * 1024

/** A section is written again once this share of its events is gone. Until then, reads skip their entries. */
export const removedEventsShare = 0.25
