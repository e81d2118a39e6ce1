import type { JournalPosition } from './replica/position.js'

/** Keys and values of a store, ascending by key. */
export type SnapshotEntry = readonly [key: Uint8Array, value: Uint8Array]

/**
 * A part of a snapshot. The last one has the last entry that the store had applied, and the number
 * of all keys.
 */
export type SnapshotChunk =
  | { readonly type: 'entries'; readonly entries: readonly SnapshotEntry[] }
  | { readonly type: 'end'; readonly applied: JournalPosition; readonly entries: number }

/** Fetches snapshots of other members' stores. */
export interface SnapshotSource {
  /**
   * Fetches the store of the leader of this epoch, as it was at some moment. The last chunk is an
   * `end`. Rejects with GOETHE_UNAVAILABLE, GOETHE_NOT_LEADER, GOETHE_CORRUPT, or the signal's
   * reason.
   */
  fetch(from: string, epoch: number, signal: AbortSignal): AsyncIterable<SnapshotChunk>
}
