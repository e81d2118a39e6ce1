/**
 * Brings a copy of a log up to date with a bucket, for restores, replicas and new writers. It loads a checkpoint, which
 * is a full copy, and then applies the chain of numbered uploads after it, the *links*.
 *
 * A *gap* is a range of writes that no link has, so that only a checkpoint can supply them. It has the number of the
 * link after it. A *roll* is a copy of many small links in one object. A *collection* deletes old objects.
 *
 * Only a link of the kind 'data' has changes. The others are messages of the writer, such as the 'claim' with which it
 * begins. Each link has the hash of the one before it, and the random name of its `chain`, so a reader notices
 * another history.
 */
import { type GoetheError, isGoetheError } from '@goethe/core'
import { type Operation, decodeChanges } from '../format/changes.js'
import {
  type Checkpoint,
  type Link,
  type LoadedLink,
  decodeLink,
  decodeRoll,
  getCheckpoint,
  getLink,
} from '../format/link.js'
import { names, numberIn } from '../format/names.js'
import { type Bucket, BucketDamage } from '../objects/bucket.js'
import type { ListedObject } from '../objects/object-store.js'
import { type Download, ahead } from './ahead.js'
import {
  checkpointNumbers,
  earliestTime,
  ifDamaged,
  intactCheckpoints,
  partsOf,
} from './checkpoints.js'
import type { RestorePoint } from './restore-point.js'
import { bucketError } from '../objects/bucket-error.js'

/** How far a copy has followed the chain. */
export interface Reached {
  readonly link: Link
  /** The last gap whose writes the copy has. If the link names a later one, the data ends before that. */
  readonly gap: number
}

/** A copy of the log. It rejects with GOETHE_DIVERGED if a change would overwrite writes of its own. */
export interface Target {
  /** True if the link has writes of this copy, or begins a checkpoint of it. The copy takes note of that. */
  adopts(link: Link): boolean
  /** Writes the operations and `reached` in one batch. */
  apply(operations: readonly Operation[], reached: Reached, link: Link): Promise<void>
  /** Makes the copy equal to these entries, whose keys ascend. */
  replace(parts: AsyncIterable<readonly Operation[]>, reached: Reached | undefined): Promise<void>
}

/** The progress of a download, in stored bytes. `totalBytes` grows while the restore finds more objects. */
export interface RestoreProgress {
  readonly bytes: number
  readonly totalBytes: number
}

export interface ReaderOptions {
  readonly reached?: Reached | undefined
  /** Leaves out the links after this point. */
  readonly point?: RestorePoint | undefined
  readonly onProgress?: ((progress: RestoreProgress) => void) | undefined
}

/** Fewer links are not worth a look for rolls. */
const rolledLinksMin = 32
/** The most links that `follow` requests at a time. */
const windowMax = 16

export class ChainReader {
  reached: Reached | undefined
  /** Called with each link that the reader passes. */
  onLink: (link: Link) => void = () => undefined
  readonly #bucket: Bucket
  readonly #target: Target
  readonly #point: RestorePoint | undefined
  readonly #onProgress: ReaderOptions['onProgress']
  #bytes = 0
  #totalBytes = 0

  constructor(bucket: Bucket, target: Target, { reached, point, onProgress }: ReaderOptions = {}) {
    this.#bucket = bucket
    this.#target = target
    this.reached = reached
    this.#point = point
    this.#onProgress = onProgress
  }

  /** Rejects if the bucket no longer has the link that the copy has reached, and no checkpoint explains that. */
  async checkReached(): Promise<void> {
    if (this.reached === undefined) return
    const { number, hash } = this.reached.link
    const found = await getLink(this.#bucket, number).catch(ifDamaged(null))
    // The next link tells whether a damaged one was the same.
    if (found === null || found?.link.hash === hash) return
    // Only a late claim, the first link of a would-be writer, can reuse the number of a link that was collected.
    if (found !== undefined && found.link.kind !== 'claim') throw otherHistory(this.#bucket)
    if ((await checkpointNumbers(this.#bucket, number + 1)).length > 0) return
    if (found !== undefined) throw otherHistory(this.#bucket)
    throw this.#bucket.damage(names.link(number), 'is missing')
  }

  /** Lists the chain, and so notices every missing link that has a successor. */
  catchUp(): Promise<void> {
    return this.#withCheckpoints(() => this.#applyListed())
  }

  /** Asks for the next links by name, which costs a tenth of a listing. */
  follow(): Promise<void> {
    return this.#withCheckpoints(() => this.#applyNext())
  }

  get #next(): number {
    return (this.reached?.link.number ?? 0) + 1
  }

  /** The gap whose writes the copy still lacks, if there is one. */
  get #openGap(): number | undefined {
    const { reached } = this
    return reached && reached.link.gap > reached.gap ? reached.link.gap : undefined
  }

  /**
   * Continues at another checkpoint if links or parts are gone or damaged. A collection may delete them at any time.
   * A copy that has a state goes only forward; an empty one also tries older checkpoints.
   */
  async #withCheckpoints(walk: () => Promise<void>): Promise<void> {
    const tried = new Set<number>()
    /** An earlier checkpoint would lead to the same damage. */
    let first = 1
    /** The chain is known to go at least as far as this. */
    let last = 0
    let damage: unknown
    let checkpoint =
      this.reached === undefined ? await this.#bestCheckpoint(first, tried) : undefined
    for (;;) {
      try {
        if (checkpoint !== undefined) await this.#loadCheckpoint(checkpoint)
        else if (this.reached === undefined) await this.#beginWithNothing()
        await walk()
        // A damaged checkpoint has shown that the chain goes on, so the copy must not pass for complete.
        if (this.#next <= last) throw damage
        const gap = this.#openGap
        checkpoint = gap === undefined ? undefined : await getCheckpoint(this.#bucket, gap)
        if (checkpoint === undefined || this.#target.adopts(checkpoint.link)) return
      } catch (error) {
        if (!(error instanceof BucketDamage)) throw error
        if (this.#point?.endsAtDamage(this.reached?.link)) return
        damage ??= error
        const hadCheckpoint = checkpoint !== undefined
        last = Math.max(last, checkpoint?.link.number ?? 0)
        if (checkpoint !== undefined) tried.add(checkpoint.link.number)
        if (this.reached !== undefined) first = Math.max(first, this.#openGap ?? this.#next)
        checkpoint = await this.#bestCheckpoint(first, tried)
        // If no checkpoint is left, an empty copy still tries the chain from its first link, once.
        if (checkpoint === undefined && !(hadCheckpoint && this.reached === undefined))
          throw this.#withAdvice(damage)
      }
    }
  }

  async #bestCheckpoint(
    first: number,
    tried: ReadonlySet<number>,
  ): Promise<Checkpoint | undefined> {
    const intact = await intactCheckpoints(this.#bucket, first)
    const chain = this.reached?.link.chain
    if (chain !== undefined && intact.some(({ link }) => link.chain !== chain))
      throw otherHistory(this.#bucket)
    return (this.#point?.sort(intact) ?? intact).findLast(({ link }) => !tried.has(link.number))
  }

  async #beginWithNothing(): Promise<void> {
    const earliest = await earliestTime(this.#bucket)
    if (earliest !== undefined && earliest > (this.#point?.at ?? Infinity)) {
      throw bucketError(
        'GOETHE_INVALID_ARGUMENT',
        `The bucket ${this.#bucket.url} reaches back only to ${new Date(earliest).toISOString()}; choose that time or a later one`,
      )
    }
    // The copy may have the remains of an unfinished restore.
    await this.#target.replace(this.#decoded([]), undefined)
  }

  #withAdvice(cause: unknown): unknown {
    const link = this.reached?.link
    if (link?.log === undefined || !isGoetheError(cause)) return cause
    const message = `${cause.message}. The bucket is intact up to ${new Date(link.time).toISOString()}`
    return bucketError(cause.code, message, { cause })
  }

  async #loadCheckpoint(checkpoint: Checkpoint): Promise<void> {
    const { link, bytes } = checkpoint
    const reached = { link, gap: link.gap }
    this.#totalBytes = this.#bytes + bytes
    await this.#target.replace(this.#decoded(partsOf(this.#bucket, checkpoint)), reached)
    this.reached = reached
  }

  async *#decoded(bodies: AsyncIterable<Buffer> | Buffer[]): AsyncGenerator<Operation[], void> {
    for await (const body of bodies) {
      yield await decodeChanges(body)
      this.#reportProgress(body.length)
    }
  }

  async #applyListed(): Promise<void> {
    let rolls: ListedObject[] | undefined
    for await (const listed of this.#bucket.pages('chain/', names.link(this.#next - 1))) {
      const sizes = new Map(listed.map(({ name, bytes }) => [numberIn(name), bytes]))
      sizes.delete(NaN)
      if (sizes.size >= rolledLinksMin) rolls ??= await this.#bucket.list('rolls/')
      this.#totalBytes = [...sizes.values()].reduce((sum, bytes) => sum + bytes, this.#bytes)
      for await (const links of ahead(this.#downloads(sizes, rolls ?? []))) {
        for (const loaded of links) {
          if (loaded.link.number < this.#next) continue
          if (!(await this.#applyLink(loaded))) return
          this.#reportProgress(sizes.get(loaded.link.number) ?? 0)
        }
      }
    }
  }

  /** A listing may lack a link that was created meanwhile, so this asks for every number. */
  *#downloads(
    sizes: ReadonlyMap<number, number>,
    rolls: readonly ListedObject[],
  ): Generator<Download<LoadedLink[]>> {
    const last = Math.max(0, ...sizes.keys())
    for (let number = this.#next; number <= last; number++) {
      const first = number
      // The name of a roll has the numbers of its first and its last link. `numberIn(name, 1)` is the last.
      const roll = rolls.find(({ name }) => numberIn(name) <= first && first < numberIn(name, 1))
      if (roll === undefined) {
        yield { bytes: sizes.get(first) ?? 0, run: async () => [await this.#link(first)] }
      } else {
        yield { bytes: roll.bytes, run: () => this.#roll(roll.name, first) }
        number = numberIn(roll.name, 1)
      }
    }
  }

  async #link(number: number): Promise<LoadedLink> {
    const loaded = await getLink(this.#bucket, number)
    if (loaded === undefined) throw this.#bucket.damage(names.link(number), 'is missing')
    return loaded
  }

  /** A roll is only a copy, so its links can stand in for it. */
  async #roll(name: string, from: number): Promise<LoadedLink[]> {
    const bucket = this.#bucket
    const bytes = await bucket.get(name)
    try {
      const links = bytes && decodeRoll(bucket, name, bytes)
      if (links) return links.map((link, at) => decodeLink(bucket, numberIn(name) + at, link))
    } catch (error) {
      if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
    }
    const length = numberIn(name, 1) - from + 1
    return Promise.all(Array.from({ length }, (_, at) => this.#link(from + at)))
  }

  async #applyNext(): Promise<void> {
    for (let length = 1; ; length = Math.min(2 * length, windowMax)) {
      const first = this.#next
      const links = Array.from({ length }, (_, at) => getLink(this.#bucket, first + at))
      for (const loaded of await Promise.all(links)) {
        if (loaded === undefined || !(await this.#applyLink(loaded))) return
      }
    }
  }

  /** Resolves with false if the link lies after the restore point. */
  async #applyLink({ link, body }: LoadedLink): Promise<boolean> {
    if (link.chain !== (this.reached?.link.chain ?? link.chain)) throw otherHistory(this.#bucket)
    if (link.previous !== (this.reached?.link.hash ?? ''))
      throw this.#bucket.damage(names.link(link.number), 'does not follow the link before it')
    if (this.#point && !(await this.#point.admits(link, this.reached?.link))) return false
    const gap = this.reached?.gap ?? 0
    const isOwn = this.#target.adopts(link)
    const reached = { link, gap: link.kind === 'data' ? link.gap : gap }
    if (link.kind === 'data' && !isOwn) {
      if (link.gap > gap) throw this.#bucket.damage(names.checkpoint(link.gap), 'is missing')
      await this.#target.apply(await decodeChanges(body), reached, link)
    }
    this.reached = reached
    this.onLink(link)
    return true
  }

  #reportProgress(bytes: number): void {
    this.#bytes += bytes
    this.#onProgress?.({ bytes: this.#bytes, totalBytes: Math.max(this.#bytes, this.#totalBytes) })
  }
}

function otherHistory({ url }: Bucket): GoetheError {
  return bucketError(
    'GOETHE_DIVERGED',
    `The bucket ${url} now has a different history from the one that this directory has followed. Both are ` +
      'unchanged. To keep the bucket, use an empty directory. To keep the directory, use a new prefix',
  )
}
