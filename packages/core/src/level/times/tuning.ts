/**
 * Sizes and delays of the index of the events that are out of order. Each commit writes a note of such events, and
 * notes are merged into sorted sections. Any release may change these numbers, unlike those in the contract's
 * `limits.ts`.
 */

/** Prefixes whose few topics stay in memory: up to a few kilobytes each. */
export const knownPrefixesMax = 1024

/** The notes of events out of order become a section once they have so many entries, or are so many. */
export const notedEntriesMax = 65_536
export const timeNotesMax = 1024

/** The entries of a page of a section, which then has 12 KiB. The format allows no more. */
export const timePageEntries = 512

/** The size of three caches by topic: whether it has events out of order, its last series of them, and its first id. */
export const knownOrdersMax = 10_000
