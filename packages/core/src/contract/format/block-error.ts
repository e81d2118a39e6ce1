/** Describes the damage of a block; the caller adds topic and key. */
export class BlockError extends Error {}
