/**
 * Sizes and delays of the label index, which finds blocks by their types and tags. It is stored in sections, which each
 * cover a range of commits. Any release may change these numbers, unlike those in the contract's `limits.ts`.
 */

/** Labels in one part of a section: a reader reads the whole part to find one, 12 bytes each. */
export const labelsPerPart = 1024

/**
 * The index does not list the blocks of a label that is in at least this many blocks, and in more than an eighth of all.
 */
export const frequentBlocksMin = 4096

/** Sections in which a query looks for labels at a time. */
export const sectionReadsMax = 64
