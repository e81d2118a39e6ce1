import type { LogFeature } from '../contract/format/features.js'
import type { SegmentSpace } from './store/capabilities.js'
import type { BucketStatus } from '../contract/api/bucket-api.js'
import type { Durability } from '../contract/api/append-api.js'

/** State and counters of a log; counters start at 0 when it opens. */
export interface LogStatus {
  id: string
  /** The last id of the log; 0n for an empty one. */
  lastId: bigint
  durability: Durability
  indexIntervalMs: number
  /** The features of the stored format. A version of Goethe must know all of them to open the log. */
  features?: readonly LogFeature[]
  /** False after a failed write, during an import, and once closed. */
  writable: boolean
  commits: number
  appendedEvents: number
  /** Payload bytes. */
  appendedBytes: number
  /** Bytes of appends that were accepted and are not finished. */
  queuedBytes: number
  /** Number of appends that wait for room in the queue. */
  waitingAppends: number
  /** Bytes of recent commits kept for live readers. */
  recentBytes: number
  /** Number of reads from the store. */
  storeReads: number
  /** Disk space of the segments; undefined if the store has none. */
  segments?: SegmentSpace | undefined
  /**
   * Number of blocks that this process has read to build the event index; undefined once the index is
   * complete. The build begins with the first write, and loads are slower until it ends.
   */
  indexBuildBlocks?: number | undefined
  /**
   * How many milliseconds the clock was behind the last id when the log last noticed it; 0 if it is
   * not behind.
   */
  clockBehindMs: number
  /**
   * The size of a forward jump of the clock that retention ignores, in milliseconds; 0 unless retention keeps
   * events because of it. See `EventLogOptions.trustClock`.
   */
  retentionHeldMs: number
  /** Number of redaction and deletion batches whose old bytes may still be in the files of this store. */
  pendingErasures: number
  /** How many milliseconds the next scheduled event is overdue; 0 on a follower. */
  scheduledOverdueMs: number
  /** Only a log with a bucket has this. */
  bucket?: BucketStatus
}
