/**
 * A coordinator that keeps the record in a file of this member. The leader uses it if the
 * configuration names the leader.
 *
 * The record names the leader and the in-sync members. A change is a compare-and-set, which is 'refused' unless the
 * stored record still has the caller's `token`. After 'failed', nothing has changed. After 'unknown', it may have.
 */
import { type AbortSignalLike, type Clock, systemClock } from '@goethe/core'
import { CallLimits } from '../call-limits.js'
import type { ClusterRecord } from '../record.js'
import type { ChangeOutcome, Coordinator, VersionedRecord } from './coordinator.js'
import { checkRecord } from './record-bounds.js'
import type { RecordFile } from './record-file.js'

interface FileCoordinatorOptions {
  readonly file: RecordFile
  /**
   * Called before a record with a higher epoch than the stored one is written. If it rejects, the
   * change fails with that cause. Default: approves all records.
   */
  approve?(record: ClusterRecord): Promise<void>
  /**
   * Timeout in milliseconds for each call, which includes the disk and the approval. Default 5,000.
   */
  readonly timeoutMs?: number
  readonly clock?: Clock
}

const timeoutMsDefault = 5_000

export class FileCoordinator implements Coordinator {
  readonly #file: RecordFile
  readonly #approve: (record: ClusterRecord) => Promise<void>
  readonly #timeoutMs: number
  readonly #limits: CallLimits
  readonly #stops = new Set<() => void>()

  constructor(options: FileCoordinatorOptions) {
    const { file, approve, timeoutMs = timeoutMsDefault, clock = systemClock() } = options
    this.#file = file
    this.#approve = async (record) => approve?.(record)
    this.#timeoutMs = timeoutMs
    this.#limits = new CallLimits(clock, 'The file with the record of the cluster')
  }

  read(signal?: AbortSignalLike): Promise<VersionedRecord | undefined> {
    return this.#limited(() => this.#file.read(), signal)
  }

  change(token: string | undefined, record: ClusterRecord): Promise<ChangeOutcome> {
    checkRecord(record)
    return this.#change(token, record)
  }

  watch(onChange: () => void): () => void {
    let stopped = this.#limits.closed
    const call = (): void => {
      if (!stopped) onChange()
    }
    const unwatch = this.#file.watch(call)
    const stop = (): void => {
      stopped = true
      unwatch()
      this.#stops.delete(stop)
    }
    this.#stops.add(stop)
    // The first call says that the watch works, so a caller that reads on each call misses no change.
    queueMicrotask(call)
    return stop
  }

  async close(): Promise<void> {
    this.#limits.close()
    for (const stop of this.#stops) stop()
  }

  async #change(token: string | undefined, record: ClusterRecord): Promise<ChangeOutcome> {
    let began = false
    try {
      return await this.#limited(async (isOver) => {
        const found = await this.#file.read()
        if (found?.token !== token) return { outcome: 'refused' }
        if (record.epoch > (found?.record.epoch ?? 0)) await this.#approve(record)
        // The file asks right before it replaces the record, so a call that has timed out as 'failed' changes nothing.
        return this.#file.change(token, record, () => {
          began = !isOver()
          return began
        })
      })
    } catch (cause) {
      return { outcome: began ? 'unknown' : 'failed', cause }
    }
  }

  #limited<Result>(
    work: (isOver: () => boolean) => Promise<Result>,
    signal?: AbortSignalLike,
  ): Promise<Result> {
    return new Promise((resolve, reject) => {
      let over = false
      const onEnd = (error: Error): void => {
        over = true
        reject(error)
      }
      const done = this.#limits.limit({ timeoutMs: this.#timeoutMs, signal, onEnd })
      if (over) return
      const isOver = (): boolean => over
      void work(isOver).finally(done).then(resolve, reject)
    })
  }
}
