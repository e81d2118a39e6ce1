import { GoetheError, type LogBucket } from '@goethe/core'
import { writtenOncePrefixes } from '@goethe/core/contract'
import { SegmentLevel, type SegmentLevelOptions } from '@goethe/store'

/** The database of a log with a bucket. */
export class BucketLevel extends SegmentLevel<Uint8Array, Uint8Array> {
  bucket: (LogBucket & { beginClose?(): void; close(): Promise<void> }) | undefined
  /** With this, the log erases its own files although it is read-only. */
  declare localCopy?: { database: BucketLevel; prefix: Uint8Array }
  onClose: () => void = () => undefined
  #hasClosedBucket = false

  constructor(directory: string, options: SegmentLevelOptions) {
    const views = { keyEncoding: 'view', valueEncoding: 'view' }
    super(directory, { ...options, ...views, writtenOnce: writtenOncePrefixes, ownsHold: true })
  }

  becomeReplica(): void {
    this.localCopy = { database: this, prefix: new Uint8Array(0) }
    Object.assign(this.supports, { confirm: true })
  }

  confirm(): Promise<void> {
    const message =
      'A replica may lack the latest events, so it cannot read linearizably: ask the writer'
    return Promise.reject(new GoetheError('GOETHE_READ_ONLY', message))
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
