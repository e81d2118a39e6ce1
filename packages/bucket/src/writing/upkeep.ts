/**
 * The maintenance of a bucket, which keeps restores fast and the bucket small. It takes checkpoints (full copies),
 * collects the garbage before them, and uploads rolls. A roll is a copy of many small links in one object, and a link
 * is one numbered upload.
 *
 * `chain.weight` is the cost of restoring the links since the last checkpoint, in bytes. `chain.collected` is the
 * number of the checkpoint before which all objects are deleted. *Old versions* are what a bucket with versioning keeps
 * of deleted objects. A *purge* takes a checkpoint and deletes all that precedes it, however young.
 */
import { type GoetheError, isGoetheError } from '@goethe/core'
import { Serial } from '@goethe/core/internal/support'
import { numberIn } from '../format/names.js'
import type { BucketSettings } from '../options.js'
import { earliestTime, listCheckpoints } from '../reading/checkpoints.js'
import type { Audit } from './audit.js'
import type { ChainWriter } from './chain-writer.js'
import { collect, collectLate } from './collect.js'
import { deleteOldVersions } from './old-versions.js'
import type { Source } from './source.js'
import type { Uploads } from './uploads.js'

/** A checkpoint that is further ahead of the bucket's clock would not grow old in time. */
const futureMsMax = 60_000
/**
 * An opening may wait for a sweep, so one sweep deletes only so many old versions beyond its own garbage. Each collected
 * link leaves a version and a marker, and rolls and parts add some.
 */
const backlogVersionsMax = 10_000
const versionsPerLink = 4

export class Upkeep<Position> {
  /** The earliest time to which the log can be restored, in UNIX milliseconds. Undefined without a complete copy. */
  restorableFrom: number | undefined
  /** Called when a collection leaves old versions behind. Uploads and restores still work. */
  onVersionsKept: (error: GoetheError) => void = () => undefined
  readonly #settings: BucketSettings
  readonly #chain: ChainWriter
  readonly #source: Source<Position>
  readonly #uploads: Uploads<Position>
  /** Runs before each collection, so that nothing is deleted from a prefix in which another log has begun. */
  readonly #audit: Audit
  /** One task runs at a time, so that none uploads an object that a purge should have deleted. */
  readonly #lock = new Serial()

  constructor(
    settings: BucketSettings,
    chain: ChainWriter,
    source: Source<Position>,
    uploads: Uploads<Position>,
    audit: Audit,
  ) {
    this.#settings = settings
    this.#chain = chain
    this.#source = source
    this.#uploads = uploads
    this.#audit = audit
    chain.onRoll = (name, bytes) => {
      const upload = async (): Promise<void> => {
        if (numberIn(name) > chain.collected) await chain.createCopy(name, bytes)
      }
      // Without its roll, a restore only takes longer.
      this.#lock.run(upload).catch(() => undefined)
    }
  }

  /** True if the links since the last checkpoint may be worth a new one. */
  get isHeavy(): boolean {
    return this.#chain.weight >= this.#settings.checkpointBytes
  }

  checkpointIfHeavy(): Promise<void> {
    return this.#lock.run(() => this.#checkpointIfHeavy())
  }

  /** Takes a checkpoint once per `history` if anything has changed, and deletes what is older. */
  sweep(): Promise<void> {
    const { bucket, historyMs } = this.#settings
    return this.#lock.run(async () => {
      await this.#audit.check('all')
      const { now } = await bucket.page('scratch/')
      const checkpoints = await listCheckpoints(bucket)
      const newest = checkpoints.at(-1)
      // `now` is the bucket's clock, which any listing tells. It is 0 if the response has no date.
      // A restore to the start of the history needs this checkpoint, and nothing before it.
      const base = checkpoints.findLast(({ time }) => time <= now - historyMs)
      const isOld = base === newest || (now > 0 && newest!.time > now + futureMsMax)
      if (isOld && this.#chain.weight > 0) await this.#uploads.checkpoint()
      else await this.#checkpointIfHeavy()
      const { collected } = this.#chain
      if (base === undefined || numberIn(base.name) <= collected) {
        // Nothing new has expired, but uploads of a replaced writer may have arrived after the last collection.
        await collectLate(bucket, collected)
        if (collected > 0) await deleteOldVersions(bucket, collected, backlogVersionsMax)
        return
      }
      await this.#collect(numberIn(base.name)).catch(async (error: unknown) => {
        // Otherwise an idle log would never get an intact base.
        if (isGoetheError(error, 'GOETHE_CORRUPT') && base === newest && !this.#hasNewer(base.name))
          await this.#uploads.checkpoint()
        throw error
      })
      const countMax = backlogVersionsMax + versionsPerLink * (numberIn(base.name) - collected)
      const refusal = await deleteOldVersions(bucket, numberIn(base.name), countMax)
      if (refusal !== undefined) this.onVersionsKept(refusal)
    })
  }

  /** If the bucket keeps old versions, this rejects only after it has deleted all that it may. */
  purge(): Promise<void> {
    return this.#lock.run(async () => {
      await this.#audit.check('all')
      await this.#collect((await this.#uploads.checkpoint()).number)
      // Only a link tells the next writer which late uploads it must delete.
      await this.#chain.append({ kind: 'staying' })
      const refusal = await deleteOldVersions(this.#settings.bucket, this.#chain.collected)
      if (refusal !== undefined) throw refusal
    })
  }

  settled(): Promise<void> {
    return this.#lock.settled()
  }

  #hasNewer(name: string): boolean {
    return this.#uploads.lastCheckpoint > numberIn(name)
  }

  async #checkpointIfHeavy(): Promise<void> {
    // The links must cost a restore more than twice as much as a full copy would.
    if (this.isHeavy && this.#chain.weight > 2 * (await this.#source.bytes()))
      await this.#uploads.checkpoint()
  }

  async #collect(base: number): Promise<void> {
    const { bucket } = this.#settings
    await collect(bucket, base)
    this.#chain.collected = base
    this.restorableFrom = await earliestTime(bucket)
  }
}
