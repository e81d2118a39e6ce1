import { type GoetheError, type LogBucket, isGoetheError } from '@goethe/core'
import { writtenOncePrefixes } from '@goethe/core/internal/level'
import { SegmentLevel, type SegmentLevelOptions } from '@goethe/store'
import { bucketError } from '../objects/bucket-error.js'

/** What the log does with its bucket: it writes it, or follows it. */
interface Role extends LogBucket {
  /** Resolves once the database has everything that was acknowledged to any client before the call. */
  confirm(): Promise<void>
  beginClose?(): void
  close(): Promise<void>
}

/**
 * The database of a log with a bucket. It connects the log to the bucket's writer or replica, and closes both together.
 */
export class BucketLevel extends SegmentLevel<Uint8Array, Uint8Array> {
  bucket: Role | undefined
  /** Set in a replica. It lets the log erase redacted bytes from its own files, although the log is read-only. */
  declare localCopy?: { database: BucketLevel; prefix: Uint8Array; keepAlive: typeof keepAlive }
  onClose: () => void = () => undefined
  /** True in a server, whose clients retry GOETHE_UNAVAILABLE and so reach the next writer. */
  isServed = false
  #onReplaced: ((reason: GoetheError) => Promise<void>) | undefined
  #hasClosedBucket = false

  constructor(directory: string, options: SegmentLevelOptions) {
    const views = { keyEncoding: 'view', valueEncoding: 'view' }
    // With `ownsHold`, the store leaves it to the bucket's code to move its upload position.
    super(directory, { ...options, ...views, writtenOnce: writtenOncePrefixes, ownsHold: true })
    Object.assign(this.supports, { confirm: true })
  }

  becomeWriter(writer: Role & { beforeWrite(): Promise<void> | undefined }): void {
    this.bucket = writer
    this.delayWrites(() => writer.beforeWrite())
  }

  becomeReplica(replica: Role): void {
    this.bucket = replica
    this.localCopy = { database: this, prefix: new Uint8Array(0), keepAlive }
  }

  confirm(): Promise<void> {
    return this.bucket!.confirm().catch(this.refuse)
  }

  whenReplaced(listener: (reason: GoetheError) => Promise<void>): void {
    this.#onReplaced = listener
  }

  /** Tells the log that another writer takes its place. Never rejects. */
  async noteReplaced(reason: GoetheError): Promise<void> {
    await this.#onReplaced?.(this.#forCallers(reason)).catch(() => undefined)
  }

  /** Rejects with an error of the writer, as callers of the log get it. */
  readonly refuse = (error: Error): Promise<never> => Promise.reject(this.#forCallers(error))

  #forCallers<Cause>(cause: Cause): Cause | GoetheError {
    if (!this.isServed || !isGoetheError(cause, 'GOETHE_FENCED')) return cause
    return bucketError(
      'GOETHE_UNAVAILABLE',
      'Another writer has taken over the bucket; retry there',
      { cause },
    )
  }

  beginClose(): void {
    this.bucket?.beginClose?.()
  }

  /** Also closes the files if the bucket lacks writes, and then rejects. */
  override async close(): Promise<void> {
    const isFirst = !this.#hasClosedBucket
    this.#hasClosedBucket = true
    this.onClose()
    try {
      if (isFirst) await this.bucket?.close()
    } finally {
      await super.close()
    }
  }
}

/** A replica downloads in the background, so a program that only waits for its events would otherwise exit. */
function keepAlive(wait: Promise<unknown>): void {
  const timer = setInterval(() => undefined, 3_600_000)
  const end = (): void => clearInterval(timer)
  wait.then(end, end)
}
