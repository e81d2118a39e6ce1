/**
 * Ships (uploads) the writes of a source, which is a directory or a cluster's journal. New batches become *links*, the
 * numbered objects of the bucket's chain. A *checkpoint* is a full copy. If the source has dropped batches that the
 * bucket lacks, the chain has a *gap*, which only a checkpoint can close.
 *
 * `chain.reached` has the last link that the bucket is known to have. `chain.settle` repeats an upload whose outcome
 * is unknown. `onStored` is called once its link is in the bucket, which may be during a later `settle`.
 */
import { GoetheError, isGoetheError } from '@goethe/core'
import { Serial } from '@goethe/core/internal/support'
import { Changes } from '../format/changes.js'
import type { Link } from '../format/link.js'
import type { Moment } from '../objects/bucket.js'
import type { BucketSettings } from '../options.js'
import type { Reached } from '../reading/chain-reader.js'
import type { ChainWriter, Draft } from './chain-writer.js'
import type { Shipped, Snapshot, Source } from './source.js'
import { writeCheckpoint } from './write-checkpoint.js'
import { bucketError } from '../objects/bucket-error.js'

/** Where a writer begins. */
export interface Start<Position> {
  /** The chain has the batches up to here, unless it needs a checkpoint. */
  readonly position: Position
  readonly needsCheckpoint: boolean
}

export class Uploads<Position> {
  needsCheckpoint: boolean
  /** The number of the last checkpoint that this writer has completed. */
  lastCheckpoint = 0
  /** Called with the link of each complete checkpoint. */
  onCheckpoint: (link: Link) => void = () => undefined
  readonly #settings: BucketSettings
  readonly #chain: ChainWriter
  readonly #source: Source<Position>
  /** Held by all work that moves the position. */
  readonly #lock = new Serial()
  #position: Position
  /** The bucket has all writes before this time. */
  #completeAt: Moment
  #advancedTo = ''
  /** True while the bucket may have a link that the source lacks. The source must not remember it as reached. */
  #isAhead = false
  /** True if the source has stored that the bucket may be ahead of it. */
  #mayLag = false

  constructor(
    settings: BucketSettings,
    chain: ChainWriter,
    source: Source<Position>,
    start: Start<Position>,
  ) {
    this.#settings = settings
    this.#chain = chain
    this.#source = source
    this.#position = start.position
    const { link, gap } = chain.reached!
    // `link.gap` is the chain's last gap, and `gap` is the last one whose writes this copy has.
    this.needsCheckpoint = start.needsCheckpoint || link.gap > gap
    this.#completeAt = settings.bucket.moment()
  }

  get behind(): { behindMs: number; behindBytes: number } {
    const behindBytes = this.#source.bytesAfter(this.#position)
    const isBehind = behindBytes > 0 || this.needsCheckpoint
    const behindMs = isBehind ? this.#settings.bucket.ageMs(this.#completeAt) : 0
    return { behindMs, behindBytes }
  }

  /** Resolves when the bucket has all earlier writes. */
  flush(): Promise<void> {
    return this.#lock.run(async () => {
      try {
        await this.#flush()
      } catch (error) {
        throw await this.#afterFailure(error)
      }
    })
  }

  /**
   * Creates a link with changes that the source lacks, and then has `apply` write them there. `persist` may repeat
   * the work that it gets.
   */
  writeAhead(
    take: () => Changes,
    apply: (reached: Reached) => Promise<void>,
    persist: (work: () => Promise<void>) => Promise<void>,
  ): Promise<void> {
    return this.#lock.run(async () => {
      if (this.needsCheckpoint) await persist(() => this.#flush())
      if (!this.#mayLag) await this.#source.noteLag?.((this.#mayLag = true))
      await this.#settings.bucket.checkTime()
      const changes = take()
      this.#isAhead = true
      let reached = this.#chain.reached!
      if (!changes.isEmpty) {
        let isStored = false
        const onStored = (): void => {
          isStored = true
          reached = this.#chain.reached!
        }
        const content = await changes.encode()
        await persist(async () => {
          await this.#chain.settle()
          if (!isStored) await this.#append({ kind: 'data', content, onStored })
        })
      }
      await apply(reached)
      this.#isAhead = false
    })
  }

  /** Takes a checkpoint. Links continue during its upload. */
  async checkpoint(): Promise<Link> {
    let snapshot: Snapshot<Position> | undefined
    try {
      const link = await this.#lock.run(async () => {
        for (;;) {
          await this.#flush()
          snapshot = await this.#source.snapshot()
          const time = this.#settings.bucket.now()
          if (await this.#shipThrough(snapshot.position, time)) {
            const begun = await this.#append({ kind: 'checkpoint', time })
            // Garbage collection may delete the earlier links, so the source must remember this one to continue after a
            // restart.
            await this.#advance()
            return begun
          }
          await snapshot.close()
          snapshot = undefined
        }
      })
      await this.#upload(link, snapshot!)
      return link
    } finally {
      await snapshot?.close()
    }
  }

  /**
   * Releases the bucket for good. The source takes no more writes. `answers` is the id of the request by which another
   * writer has asked for the bucket.
   */
  release(answers?: string): Promise<void> {
    return this.#lock.run(async () => {
      await this.#flush()
      this.#chain.logId ??= await this.#source.logId()
      await this.#chain.end(answers)
      await this.#advance()
    })
  }

  /** Releases the bucket, so that the next writer need not ask for it. `resume` or any other link takes that back. */
  async rest(): Promise<void> {
    await this.#lock.run(async () => {
      await this.#flush()
      await this.#append({ kind: 'released' })
      await this.#advance()
    })
    await this.noteCaughtUp()
  }

  resume(): Promise<void> {
    return this.#lock.run(async () => {
      await this.#chain.settle()
      if (this.#chain.reached!.link.kind === 'released') await this.#append({ kind: 'staying' })
    })
  }

  /** Has the source remember that the bucket has no write that it lacks, if so. */
  noteCaughtUp(): Promise<void> {
    return this.#lock.run(async () => {
      if (this.#mayLag && !this.#isAhead) await this.#source.noteLag?.((this.#mayLag = false))
    })
  }

  /** Resolves with true if the bucket lacks no write. Sends no request. */
  isComplete(): Promise<boolean> {
    return this.#lock.run(async () => {
      // A writer is orphaned once the prefix has a chain that lacks its links.
      if (this.needsCheckpoint || this.#chain.isOrphaned) return false
      const changes = new Changes()
      const end = await this.#source.end()
      let position: Position | undefined = this.#position
      do position = await this.#read(position, end, changes)
      while (position !== undefined && position !== end && changes.isEmpty)
      return position !== undefined && changes.isEmpty
    })
  }

  settled(): Promise<void> {
    return this.#lock.settled()
  }

  async #flush(): Promise<void> {
    if (this.#isAhead) throw new GoetheError('GOETHE_WRITE_FAILED', 'An earlier write has failed')
    await this.#chain.settle()
    for (;;) {
      if (this.needsCheckpoint) await this.#bridgeGap()
      await this.#settings.bucket.checkTime()
      const begun = this.#settings.bucket.moment()
      const end = await this.#source.end()
      if (!(await this.#shipThrough(end, this.#settings.bucket.now()))) continue
      this.#completeAt = begun
      this.#chain.since = begun[0]
      return this.#advance()
    }
  }

  /** Resolves with false if the source no longer has the batches. */
  async #shipThrough(end: Position, time: number): Promise<boolean> {
    for (;;) {
      const changes = new Changes()
      const position = await this.#read(this.#position, end, changes)
      if (position === undefined) {
        this.needsCheckpoint = true
        return false
      }
      const onStored = (): void => void (this.#position = position)
      if (changes.isEmpty) {
        // A cluster may need a link without a body, because only a link lets its members drop journal entries.
        const told = this.#source.withoutChanges?.(position, this.#chain.reached!.link)
        if (told === undefined) onStored()
        else await this.#append({ kind: 'data', time, position: told, onStored })
      } else
        await this.#append({
          kind: 'data',
          time,
          position,
          content: await changes.encode(),
          onStored,
        })
      if (position === end) return true
    }
  }

  /** A damaged batch may have been replaced since. If it was not, the checkpoint reports the damage. */
  async #read(after: Position, end: Position, changes: Changes): Promise<Position | undefined> {
    try {
      const take = (operations: Parameters<Changes['add']>[0]): void => changes.add(operations)
      return await this.#source.read(after, end, this.#settings.objectBytes, take)
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_CORRUPT')) return undefined
      throw error
    }
  }

  /** Ships nothing else meanwhile, so restores end before the gap until its checkpoint is complete. */
  async #bridgeGap(): Promise<void> {
    const snapshot = await this.#source.snapshot(this.#shipped)
    const { position } = snapshot
    this.#position = position
    this.#advancedTo = ''
    try {
      await this.#upload(await this.#append({ kind: 'checkpoint', opensGap: true }), snapshot)
    } catch (error) {
      await this.#source.release()
      throw error
    } finally {
      await snapshot.close()
    }
    // This link tells that the checkpoint exists, so that a restore notices its loss.
    const onStored = (): void => void (this.needsCheckpoint = false)
    await this.#append({ kind: 'data', position, onStored })
  }

  async #upload(link: Link, snapshot: Snapshot<Position>): Promise<void> {
    const { bucket, objectBytes } = this.#settings
    await writeCheckpoint(bucket, this.#chain, link, snapshot, objectBytes)
    // The weight is the cost of restoring the links since the last checkpoint.
    this.#chain.weight = Math.max(this.#chain.weight - link.weight, 0)
    this.lastCheckpoint = link.number
    this.onCheckpoint(link)
  }

  async #append(draft: Draft): Promise<Link> {
    this.#chain.logId ??= await this.#source.logId()
    return this.#chain.append(draft)
  }

  get #shipped(): Shipped {
    return { reached: this.#chain.reached, needsCheckpoint: this.needsCheckpoint }
  }

  /** Has the source store how far the bucket has its writes, unless that is unchanged. */
  async #advance(): Promise<void> {
    const advancedTo = JSON.stringify([this.#position, this.#chain.reached!.link.number])
    if (advancedTo !== this.#advancedTo) await this.#source.advance(this.#position, this.#shipped)
    this.#advancedTo = advancedTo
  }

  /** After an outage of more than `holdMs`, the source stops keeping the batches that the bucket lacks. */
  async #afterFailure(error: unknown): Promise<unknown> {
    if (this.behind.behindMs <= this.#settings.holdMs || !isGoetheError(error)) return error
    await this.#source.release()
    const message = `${error.message}. The log no longer keeps its writes for the bucket, which will get a full copy`
    return bucketError(error.code, message, { cause: error })
  }
}
