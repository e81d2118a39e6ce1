import type { GoetheErrorCode } from '../errors.js'

/** The state of a log's uploads, or of a replica's downloads. */
export interface BucketStatus {
  url: string
  /** 'stopped' if the log has closed, or will accept no more writes; `error` says why. */
  role: 'writer' | 'replica' | 'stopped'
  /** True if the log acknowledges a write only when the bucket has it. */
  acknowledges: boolean
  /**
   * Maximum age of the writes that are not uploaded yet; 0 if there are none. For a replica, the time since it
   * was last up to date with the bucket.
   */
  behindMs: number
  /** Bytes of the writes that the bucket lacks, before compression. */
  behindBytes: number
  /** The earliest time to which the log can be restored. Undefined until the bucket has a complete copy. */
  restorableFrom: Date | undefined
  /** Why the last attempt failed. Unless the role is 'stopped', the log retries. */
  error: { code: GoetheErrorCode; message: string } | undefined
}

/** The bucket that keeps a copy of a log. */
export interface LogBucket {
  /**
   * Resolves when the bucket has all earlier writes. On a replica, resolves when it has caught up with the
   * bucket.
   */
  flush(): Promise<void>
  /**
   * Erases removed events from the bucket now. The log can then no longer be restored to an earlier time. Rejects with
   * GOETHE_FORBIDDEN if the bucket has versioning, and refuses to list or delete old versions.
   */
  purge(): Promise<void>
  status(): BucketStatus
}
