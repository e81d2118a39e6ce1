/** Brings a copy of a log to the end of the chain. Restores, replicas and new writers all do so. */
import { GoetheError, isGoetheError } from '@goethe/core'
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
import type { Bucket } from '../objects/bucket.js'
import type { ListedObject } from '../objects/object-store.js'
import { type Download, ahead } from './ahead.js'
import { checkpointNumbers, earliestTime, newestCheckpoint, partsOf } from './checkpoints.js'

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

/** Bytes as the bucket stores them. `totalBytes` grows while the restore finds more links. */
export interface RestoreProgress {
  readonly bytes: number
  readonly totalBytes: number
}

export interface ReaderOptions {
  readonly reached?: Reached | undefined
  /** Leaves out the links after this time, in UNIX milliseconds. */
  readonly at?: number | undefined
  readonly onProgress?: ((progress: RestoreProgress) => void) | undefined
}

/** Fewer links are not worth a look for rolls. */
const rolledLinksMin = 32
const windowMax = 16

export class ChainReader {
  reached: Reached | undefined
  /** Called with each link that the reader passes. */
  onLink: (link: Link) => void = () => undefined
  readonly #bucket: Bucket
  readonly #target: Target
  readonly #at: number
  readonly #onProgress: ReaderOptions['onProgress']
  #bytes = 0
  #totalBytes = 0

  constructor(bucket: Bucket, target: Target, { reached, at, onProgress }: ReaderOptions = {}) {
    this.#bucket = bucket
    this.#target = target
    this.reached = reached
    this.#at = at ?? Infinity
    this.#onProgress = onProgress
  }

  /** Rejects if the bucket no longer has the link that the copy has reached, and no checkpoint explains that. */
  async checkReached(): Promise<void> {
    if (this.reached === undefined) return
    const { number, hash } = this.reached.link
    const found = await getLink(this.#bucket, number)
    if (found?.link.hash === hash) return
    if ((await checkpointNumbers(this.#bucket, number + 1)).length > 0) return
    throw this.#bucket.damage(names.link(number), found ? 'was replaced' : 'is missing')
  }

  /** Lists the chain, and so notices every missing link that has a successor. */
  catchUp(): Promise<void> {
    return this.#withCheckpoints(() => this.#takeListed())
  }

  /** Asks for the next links by name, which costs a tenth of a listing. */
  follow(): Promise<void> {
    return this.#withCheckpoints(() => this.#takeNext())
  }

  get #next(): number {
    return (this.reached?.link.number ?? 0) + 1
  }

  get #openGap(): number | undefined {
    const { reached } = this
    return reached && reached.link.gap > reached.gap ? reached.link.gap : undefined
  }

  /** Continues at a newer checkpoint if links or parts are gone, which a collection may do at any time. */
  async #withCheckpoints(walk: () => Promise<void>): Promise<void> {
    const bucket = this.#bucket
    let checkpoint = this.reached === undefined ? await this.#begin() : undefined
    let tried = 0
    for (;;) {
      try {
        if (checkpoint !== undefined) {
          tried = checkpoint.link.number
          await this.#load(checkpoint)
        }
        await walk()
        const gap = this.#openGap
        checkpoint = gap === undefined ? undefined : await getCheckpoint(bucket, gap)
        if (checkpoint === undefined || this.#target.adopts(checkpoint.link)) return
      } catch (error) {
        if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
        const first = Math.max(tried + 1, this.#openGap ?? this.#next)
        checkpoint = await newestCheckpoint(bucket, first, this.#at)
        if (checkpoint === undefined) throw error
      }
    }
  }

  async #begin(): Promise<Checkpoint | undefined> {
    const checkpoint = await newestCheckpoint(this.#bucket, 1, this.#at)
    if (checkpoint !== undefined) return checkpoint
    const earliest = await earliestTime(this.#bucket)
    if (earliest === undefined || earliest <= this.#at) {
      // The chain begins with nothing, but the copy may have the remains of an unfinished restore.
      await this.#target.replace(this.#decoded([]), undefined)
      return undefined
    }
    throw new GoetheError(
      'GOETHE_INVALID_ARGUMENT',
      `The bucket ${this.#bucket.url} reaches back only to ${new Date(earliest).toISOString()}`,
    )
  }

  async #load(checkpoint: Checkpoint): Promise<void> {
    const { link, bytes } = checkpoint
    const reached = { link, gap: link.gap }
    this.#totalBytes = this.#bytes + bytes
    await this.#target.replace(this.#decoded(partsOf(this.#bucket, checkpoint)), reached)
    this.reached = reached
  }

  async *#decoded(bodies: AsyncIterable<Buffer> | Buffer[]): AsyncGenerator<Operation[], void> {
    for await (const body of bodies) {
      yield await decodeChanges(body)
      this.#advance(body.length)
    }
  }

  async #takeListed(): Promise<void> {
    let rolls: ListedObject[] | undefined
    for await (const listed of this.#bucket.pages('chain/', names.link(this.#next - 1))) {
      const sizes = new Map(listed.map(({ name, bytes }) => [numberIn(name), bytes]))
      sizes.delete(NaN)
      if (sizes.size >= rolledLinksMin) rolls ??= await this.#bucket.list('rolls/')
      this.#totalBytes = [...sizes.values()].reduce((sum, bytes) => sum + bytes, this.#bytes)
      for await (const links of ahead(this.#downloads(sizes, rolls ?? []))) {
        for (const loaded of links) {
          if (loaded.link.number < this.#next) continue
          if (!(await this.#take(loaded))) return
          this.#advance(sizes.get(loaded.link.number) ?? 0)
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

  async #takeNext(): Promise<void> {
    for (let length = 1; ; length = Math.min(2 * length, windowMax)) {
      const first = this.#next
      const links = Array.from({ length }, (_, at) => getLink(this.#bucket, first + at))
      for (const loaded of await Promise.all(links)) {
        if (loaded === undefined || !(await this.#take(loaded))) return
      }
    }
  }

  /** Resolves with false if the link is too late. */
  async #take({ link, body }: LoadedLink): Promise<boolean> {
    if (link.previous !== (this.reached?.link.hash ?? ''))
      throw this.#bucket.damage(names.link(link.number), 'does not follow the link before it')
    if (link.time > this.#at) return false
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

  #advance(bytes: number): void {
    this.#bytes += bytes
    this.#onProgress?.({ bytes: this.#bytes, totalBytes: Math.max(this.#bytes, this.#totalBytes) })
  }
}
