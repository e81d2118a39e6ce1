/** Sizes and delays of the formats of this engine. Any release may change them, unlike those in the contract's `limits.ts`. */

/**
 * A seek in a large block reads and verifies one slice. Each costs an append a call of the checksum, and takes 48 bytes
 * in the event index. So a slice has at least so many bytes and events, unless it reaches `sliceBytesMax` first.
 * Those of merged blocks have half the bytes.
 */
export const sliceBytesMin = 4096
export const sliceEventsMin = 16
export const sliceBytesMax = 16 * 1024

/** Smaller blocks are read whole. */
export const slicedBlockBytesMin = 8192
