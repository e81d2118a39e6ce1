/**
 * What the writer of a bucket needs from the store whose writes it ships (uploads), which is a directory or a cluster.
 * A link is one upload, and a checkpoint is a full copy.
 */
import type { Operation } from '../format/changes.js'
import type { Link } from '../format/link.js'
import type { Reached } from '../reading/chain-reader.js'

/** What a source must remember to continue after a restart. */
export interface Shipped {
  readonly reached: Reached | undefined
  /** True if only a checkpoint can give the bucket what it lacks. */
  readonly needsCheckpoint: boolean
}

/** All entries of the log at a position. */
export interface Snapshot<Position> {
  readonly position: Position
  /** In the order of their keys, which have no prefix. */
  entries(): AsyncIterable<readonly (readonly [key: Uint8Array, value: Uint8Array])[]>
  close(): Promise<void>
}

/**
 * Where the shipper gets the writes of a log. A position is a place between two batches, as plain JSON. The
 * source offers only batches that no crash can undo.
 */
export interface Source<Position> {
  /** Undefined while the store has no log. */
  logId(): Promise<string | undefined>
  /** The position behind all writes that were acknowledged before the call. */
  end(): Promise<Position>
  /**
   * Calls `take` with the batches between two positions, until they have about `bytesMax`. Resolves with the
   * position behind the last one: `through` itself if none is left. Resolves with undefined if the source no
   * longer has them. The bytes must not change afterwards.
   */
  read(
    after: Position,
    through: Position,
    bytesMax: number,
    take: (operations: readonly Operation[]) => void,
  ): Promise<Position | undefined>
  /**
   * Called if the batches between the last link and a position have nothing to ship. Returns a position if a link
   * without a body must tell it.
   */
  withoutChanges?(position: Position, last: Link): Position | undefined
  /** With `renewed`, the source also holds the batches behind the snapshot from now on, as after `advance`. */
  snapshot(renewed?: Shipped): Promise<Snapshot<Position>>
  /** Remembers what the bucket has. The source keeps only the batches behind this position. */
  advance(position: Position, shipped: Shipped): Promise<void>
  /** The source need not keep any batch until the next `snapshot` with `renewed`. */
  release(): Promise<void>
  /** Remembers whether the bucket may have a write that the source lacks. */
  noteLag?(mayLag: boolean): Promise<void>
  bytesAfter(position: Position): number
  /** About how many bytes a snapshot has. */
  bytes(): Promise<number>
}
