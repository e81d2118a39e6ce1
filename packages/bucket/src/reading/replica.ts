/**
 * Keeps a read-only log up to date with a bucket, by polling for the next links, which are the writer's numbered
 * uploads. It mostly asks for them by name, which is cheap, and lists them only if some may have been deleted.
 *
 * A *checkpoint* is a full copy of the log, from which a restore can begin.
 */
import { type BucketStatus, GoetheError, type LogBucket, isGoetheError } from '@goethe/core'
import { Serial } from '@goethe/core/internal/support'
import { names } from '../format/names.js'
import { Jobs } from '../jobs.js'
import type { Moment } from '../objects/bucket.js'
import type { BucketSettings } from '../options.js'
import type { ChainReader } from './chain-reader.js'
import { checkpointNumbers, earliestTime } from './checkpoints.js'

/** Only a listing shows that several links in a row were lost. */
const listingMs = 60_000
const pollsPerHoleCheck = 5

export class Replica implements LogBucket {
  onError: (error: GoetheError) => void = () => undefined
  readonly #settings: BucketSettings
  readonly #reader: ChainReader
  readonly #remember: () => Promise<void>
  readonly #jobs: Jobs
  readonly #lock = new Serial()
  /** When the last poll began after which the replica had all writes that the bucket knew of. */
  #completeAt: Moment
  #listedAt: Moment
  #polls = 0
  #restorableFrom: number | undefined
  /**
   * The newest checkpoint that the replica has passed. Garbage collection deletes it before any later link. So while it
   * exists, no link that the replica needs was collected.
   */
  #anchor: { readonly name: string; readonly bytes: Buffer } | undefined
  #stopped: GoetheError | undefined
  #isClosed = false

  /** `reader` has caught up. `remember` stores how far it has come. */
  constructor(settings: BucketSettings, reader: ChainReader, remember: () => Promise<void>) {
    this.#settings = settings
    this.#reader = reader
    this.#remember = remember
    this.#jobs = new Jobs(settings.bucket.clock)
    this.#jobs.onError = (error) => this.onError(error)
    this.#listedAt = this.#completeAt = settings.bucket.moment()
  }

  async start(): Promise<void> {
    const { bucket, intervalMs } = this.#settings
    await this.#noteCheckpoints()
    const follow = (): Promise<void> => this.#follow(bucket.ageMs(this.#listedAt) >= listingMs)
    this.#jobs.repeat('follow', intervalMs, follow)
  }

  flush(): Promise<void> {
    return this.#settings.bucket.awaited(() => this.#jobs.run('follow', () => this.#follow(true)))
  }

  confirm(): Promise<void> {
    const message =
      'A replica may lack the latest events, so it cannot read linearizably: ask the writer'
    return Promise.reject(new GoetheError('GOETHE_READ_ONLY', message))
  }

  purge(): Promise<void> {
    return Promise.reject(
      new GoetheError(
        'GOETHE_READ_ONLY',
        'Only the writer of a bucket can purge it; purge it there',
      ),
    )
  }

  status(): BucketStatus {
    const { bucket } = this.#settings
    const error = this.#stopped ?? this.#jobs.error
    return {
      url: bucket.url,
      role: this.#stopped || this.#isClosed ? 'stopped' : 'replica',
      acknowledges: false,
      behindMs: bucket.ageMs(this.#completeAt),
      behindBytes: 0,
      restorableFrom:
        this.#restorableFrom === undefined ? undefined : new Date(this.#restorableFrom),
      error: error && { code: error.code, message: error.message },
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#jobs.stop()
    this.#settings.bucket.end()
    await this.#lock.settled()
  }

  /** One poll. With `lists`, it lists the links at once. Otherwise it first asks for the next ones by name. */
  #follow(lists: boolean): Promise<void> {
    const { bucket } = this.#settings
    return this.#lock.run(async () => {
      if (this.#stopped !== undefined) throw this.#stopped
      const begun = bucket.moment()
      const before = this.#reader.reached
      try {
        if (!lists) await this.#reader.follow()
        // A missing link is the end of the chain only if nothing has deleted it.
        lists ||= !(await this.#hasAnchor()) || (await this.#seesHole())
        if (lists) await this.#reader.checkReached()
        if (lists) await this.#reader.catchUp()
      } catch (error) {
        if (isGoetheError(error, 'GOETHE_LIMIT') || isGoetheError(error, 'GOETHE_DIVERGED'))
          this.#stopped = error
        throw error
      }
      if (this.#reader.reached !== before) await this.#remember()
      const { link, gap } = this.#reader.reached!
      // If the last link names a later gap, the writer has writes that only its next checkpoint will bring.
      if (link.gap === gap) this.#completeAt = begun
      if (!lists) return
      await this.#noteCheckpoints()
      this.#listedAt = begun
    })
  }

  async #hasAnchor(): Promise<boolean> {
    const anchor = this.#anchor
    if (anchor === undefined) return false
    return (await this.#settings.bucket.get(anchor.name))?.equals(anchor.bytes) === true
  }

  /** Now and then, asks for the link after the missing one. */
  async #seesHole(): Promise<boolean> {
    if (++this.#polls % pollsPerHoleCheck !== 0 && this.#jobs.error === undefined) return false
    const { number } = this.#reader.reached!.link
    return (await this.#settings.bucket.get(names.link(number + 2))) !== undefined
  }

  async #noteCheckpoints(): Promise<void> {
    const { bucket } = this.#settings
    const reached = this.#reader.reached!.link.number
    const numbers = await checkpointNumbers(bucket)
    this.#restorableFrom = await earliestTime(bucket, numbers)
    const number = numbers.findLast((one) => one <= reached)
    const name = names.checkpoint(number ?? 0)
    const bytes = number === undefined ? undefined : await bucket.get(name)
    this.#anchor = bytes && { name, bytes }
  }
}
