/**
 * Decides where a restore to a time ends, and what it may lack. A link, which is one upload, has the time of its
 * writer's clock. If that time looks wrong, the restore uses the time at which the bucket stored the link.
 *
 * A link also has `since`: the links before it have all writes that were acknowledged before that time. A claim is the
 * first link of a writer, and a link of the kind 'released' is its last. A checkpoint is a full copy.
 *
 * Clocks that differ by less than `skewMsMax` count as agreeing.
 */
import { type Checkpoint, type Link, idleSinceOf } from '../format/link.js'
import { names, numberIn } from '../format/names.js'
import { skewMsMax } from '../objects/bucket-time.js'
import type { Bucket } from '../objects/bucket.js'
import { ahead } from './ahead.js'
import { intactLink } from './checkpoints.js'

export class RestorePoint {
  /** In UNIX milliseconds. */
  readonly at: number
  readonly #bucket: Bucket
  /** The links up to this number are known to be in time, whatever they say. */
  #through = 0
  /** The first link that the restore leaves out. Its `since` is missing if its clock may have been wrong. */
  #next: Pick<Link, 'since'> | undefined

  constructor(bucket: Bucket, at: number) {
    this.#bucket = bucket
    this.at = at
  }

  /** Returns the checkpoints that may begin the restore, with the best one last. */
  sort(checkpoints: readonly Checkpoint[]): Checkpoint[] {
    const sorted: Checkpoint[] = []
    // One whose clock was behind is not as early as it says.
    for (const checkpoint of checkpoints) {
      const { time } = checkpoint.link
      if (time <= this.at && time >= (sorted.at(-1)?.link.time ?? 0)) sorted.push(checkpoint)
    }
    return sorted
  }

  /** Resolves with false if the restore must end before the link. `before` is the last link that it has. */
  async admits(link: Link, before: Link | undefined): Promise<boolean> {
    const isInOrder = link.time >= (before?.time ?? 0)
    if (link.number <= this.#through || (isInOrder && link.time <= this.at)) return true
    const stored = await this.#lastStored(link.number, isInOrder ? (before?.time ?? 0) : 0)
    const trusted = await this.#firstTrusted(link)
    // The link is late or out of order by its own time. It still counts if it, or a later one, is known to be in time:
    // by the bucket's clock, or as the first link whose time is not in the future.
    if (stored !== undefined && (stored.time <= this.at || this.#isInFuture(stored)))
      this.#through = stored.number
    else if (isInOrder && trusted !== undefined && trusted.time <= this.at)
      this.#through = trusted.time >= (before?.time ?? 0) ? trusted.number : 0
    if (link.number <= this.#through) return true
    const isDoubtful = !isInOrder || stored !== undefined || trusted !== link
    this.#next = isDoubtful ? {} : link
    return false
  }

  /** True if the restore can end with this link, although the next one is damaged. */
  endsAtDamage(last: Link | undefined): boolean {
    if (last?.time !== this.at) return false
    this.#next = {}
    return true
  }

  /**
   * Returns the time from which on acknowledged writes may be missing in a restore that ends with this link. It is
   * undefined if none from before `at` are missing, and 0 if the link's time is in the future and so tells nothing.
   */
  async mayLackFrom(last: Link): Promise<number | undefined> {
    // The restore has all links. Their writer has ended cleanly, or `acknowledges` a write only after its upload.
    if (this.#next === undefined && (last.kind === 'released' || last.acknowledges))
      return undefined
    const known = this.#next?.since ?? last.since ?? last.time
    const idleSince = idleSinceOf(last)
    // `idleSince` is the `since` of the last link that has changes. The links after it are empty.
    const since = idleSince < known && (await this.#hasLateWrites(last)) ? idleSince : known
    return since < this.at ? since : since > this.#bucket.now() + skewMsMax ? 0 : undefined
  }

  /** True if a later writer may have brought writes from the idle time in which this link lies. */
  async #hasLateWrites(last: Link): Promise<boolean> {
    const idleSince = idleSinceOf(last)
    for await (const objects of this.#bucket.pages('claims/', names.claim(last.number))) {
      const numbers = objects.map(({ name }) => numberIn(name)).filter((one) => one > last.number)
      const claims = numbers.map((number) => ({ bytes: 0, run: () => this.#link(number) }))
      for await (const claim of ahead(claims)) {
        if (claim === undefined) return true
        if (claim.idleSince !== idleSince) return false
        if (claim.since! <= idleSince) return true
      }
    }
    return false
  }

  #isInFuture({ time }: Link): boolean {
    return time > Math.max(this.#bucket.now(), this.at) + skewMsMax
  }

  /** The last link from the number `first` on that the bucket has stored between `earliest` and the point. */
  async #lastStored(first: number, earliest: number): Promise<Link | undefined> {
    if (this.at > this.#bucket.now() + skewMsMax) return undefined
    let last: number | undefined
    for await (const objects of this.#bucket.pages('chain/', names.link(first - 1))) {
      for (const { name, time } of objects) {
        if (time >= earliest - skewMsMax && time < this.at - skewMsMax)
          last = numberIn(name) || last
      }
    }
    return last === undefined ? undefined : this.#link(last)
  }

  /** The first link from this one on whose time is not in the future. */
  async #firstTrusted(from: Link): Promise<Link | undefined> {
    let link: Link | undefined = from
    while (link !== undefined && this.#isInFuture(link)) link = await this.#link(link.number + 1)
    return link
  }

  async #link(number: number): Promise<Link | undefined> {
    return intactLink(this.#bucket, number, await this.#bucket.get(names.link(number)))
  }
}
