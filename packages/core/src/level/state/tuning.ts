/** Sizes and delays of what the log keeps in memory. Any release may change them, unlike those in the contract's `limits.ts`. */

/** The log uses the memory of written blocks again if they are this large, and keeps this much of it. */
export const reusedBlockBytesMin = 16 * 1024
export const reusedBytesMax = 2 * 1024 * 1024

/** Recent commits that stay in memory for live readers. */
export const recentCommitsMax = 4096

/** Topics whose state stays in memory between commits: about 300 bytes each. */
export const topicStatesMax = 65_536

/** Further topics of which memory keeps only the ends: about 120 bytes each. */
export const restingTopicsMax = 262_144

/**
 * Topics of at most this many events and bytes are read through the event index. For longer ones, an
 * iterator is faster. Aggregates of event sourcing have some dozen events.
 */
export const shortTopicEventsMax = 1000
export const shortTopicBytesMax = 64 * 1024

/**
 * Producers of a topic whose results stay in memory between commits: 100 bytes to 1 KiB each. A client is
 * a producer of each topic that it appends to.
 */
export const producerStatesMax = 65_536

/**
 * Types, and tags, whose last use stays in memory for the conditions of appends; about 100 bytes
 * each.
 */
export const labelAgesMax = 100_000
