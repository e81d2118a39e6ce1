/** Sizes and delays of the lists of events that are out of order. Any release may change them, unlike those in the contract's `limits.ts`. */

/** Prefixes whose few topics stay in memory: up to a few kilobytes each. */
export const knownPrefixesMax = 1024

/** The notes of events out of order become a section once they have so many entries, or are so many. */
export const notedEntriesMax = 65_536
export const timeNotesMax = 1024

/** The entries of a page of a section, which then has 12 KiB. The format allows no more. */
export const timePageEntries = 512

/** The topics of which memory knows whether they have events out of order, their runs, or their first ids. */
export const knownOrdersMax = 10_000
