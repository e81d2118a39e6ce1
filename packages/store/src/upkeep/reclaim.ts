/**
 * Frees the space of values that are no longer in use. Most segments are free as a whole after some time,
 * because retention removes the oldest events. From others, the rest is copied to the current segment, but
 * only while too much space is unused; see `unusedMax`. The emptiest go first, a few at a time, so that
 * freeing space needs little of it.
 *
 * A *segment* is a file of the write-ahead log, in which large values stay. It has `end` bytes, of which `live` are in
 * use. A freed one is `detached` while its file is still there. A *checkpoint* has LevelDB write its tables, so that a
 * recovery needs no earlier segment. The `journal` of a cluster's member and the `backlog` of writes that a bucket
 * lacks both keep segments from being freed.
 */
import { assert } from '@goethe/core/internal/basics'
import { freeBytesIn } from '../system/files.js'
import { copyMark } from '../segments/upload-backlog.js'
import { type LocatedValue, usedAmong, usedIn, valuesIn } from './large-values.js'
import type { Segment } from '../segments/segment.js'
import type { StoreParts } from '../store-parts.js'
import { damageOf } from '../segments/value-reader.js'
import { walkReadable } from '../segments/walk.js'
import type { Checkpoints } from './checkpoints.js'

/** Whether the store is being written, has time to spare, or is short of disk space. */
export type Occasion = 'busy' | 'quiet' | 'short'

/** Unused bytes that may stay for each byte in use. */
const unusedMax: Record<Occasion, number> = { busy: 1, quiet: 1 / 8, short: 0 }

/** Less unused space is not worth a new segment. A repair can also use the copies of small values in it. */
const quietBytesMin = 4 * 1024 * 1024

/** Segments with a smaller share in use are freed at once, and those with a larger one never. */
const restMax = 0.01
const shareMax = 0.9

/** The disk is nearly full if it has room for fewer segments, or for fewer times the reserve. */
const roomSegmentsMin = 8
const reservesMin = 1.25

/** A step ends after so many segments, or when its copies fill half of one. */
const stepSegmentsMax = 16

export class Reclaim {
  readonly #parts: StoreParts
  readonly #checkpoints: Checkpoints
  /** Segments that stay for a damaged value, with their bytes in use at that time. */
  readonly #kept = new WeakMap<Segment, number>()

  constructor(parts: StoreParts, checkpoints: Checkpoints) {
    this.#parts = parts
    this.#checkpoints = checkpoints
  }

  /** Frees some segments. Resolves with 'later' if copies must wait for room, or for readers that keep freed files. */
  async step(occasion: Occasion): Promise<'more' | 'done' | 'later'> {
    const { segments, writer, backlog, segmentBytes, reserveBytes } = this.#parts
    const forget = (): Promise<void> => this.#checkpoints.store()
    if (segments.hasLeftovers) await segments.remove([], forget)
    const freeBytes = await freeBytesIn(segments.directory)
    const isShort =
      occasion === 'short' ||
      freeBytes < Math.max(roomSegmentsMin * segmentBytes, reservesMin * reserveBytes)
    const isFull = freeBytes < Math.max(2 * segmentBytes, reservesMin * reserveBytes)
    const isDue = (): boolean =>
      backlog.isOverdue(segments.current?.number ?? 0, isFull || occasion === 'short')
    // A backlog that has waited too long, or fills the disk, gets a last chance to move on. Then it lapses.
    if (isDue() && !backlog.isOwned) await backlog.catchUp()
    if (isDue() && backlog.lapse()) await forget()
    if (isShort && this.#isWasteful(segments.current)) await writer.rotate()
    else if (occasion === 'quiet' && (await this.#isWorthEnding())) await writer.rotate()
    const chosen = this.#choose(await writer.firstNeeded(), isShort ? 'short' : occasion)
    if (chosen.length === 0) return segments.detached.length > 0 ? 'later' : 'done'
    // The other half is for LevelDB.
    const room = isShort && segments.detached.length > 0 ? 0 : freeBytes / 2
    const emptied: Segment[] = []
    let copied = 0
    for (const segment of chosen.slice(0, stepSegmentsMax)) {
      if (copied >= segmentBytes / 2 || copied + segment.live > room) {
        if (segment === chosen[0]) return 'later'
        break
      }
      copied += segment.live
      if (await segments.walkInTurn(segment, () => this.#evacuate(segment))) emptied.push(segment)
      else this.#kept.set(segment, segment.live)
    }
    await this.#checkpoints.make()
    const { flushed } = this.#checkpoints.state
    assert(
      emptied.every(({ number }) => number < flushed.segment),
      'no segment is freed that the recovery from a crash needs',
    )
    await segments.remove(emptied, forget)
    return 'more'
  }

  async isNearReserve(): Promise<boolean> {
    const { segments, reserveBytes } = this.#parts
    return (await freeBytesIn(segments.directory)) < reservesMin * reserveBytes
  }

  /** True if the current segment should end early, so that it can be freed. */
  #isWasteful(current: Segment | undefined): boolean {
    return (
      current !== undefined &&
      current.end >= this.#parts.segmentBytes / 16 &&
      shareOf(current) < 0.5
    )
  }

  /** True if a quiet store would free its current segment, once that has ended. */
  async #isWorthEnding(): Promise<boolean> {
    const { segments, writer } = this.#parts
    const { current } = segments
    if (current === undefined || current.end - current.live < quietBytesMin) return false
    if ((await writer.firstNeeded()) < current.number) return false
    return this.#choose(Infinity, 'quiet').includes(current)
  }

  /** Chooses among the segments before `needed`, the emptiest first. */
  #choose(needed: number, occasion: Occasion): Segment[] {
    // The journal has a limit of its own.
    const counted = this.#parts.segments.all.filter(({ number }) => number <= needed)
    let surplus = counted.reduce(
      (sum, { end, live }) => sum + end - live * (1 + unusedMax[occasion]),
      0,
    )
    const sealed = counted.filter(({ number }) => number < needed)
    return sealed
      .sort((one, other) => shareOf(one) - shareOf(other))
      .filter((segment) => {
        if (this.#kept.has(segment)) return segment.live < this.#kept.get(segment)!
        const limit = surplus > 0 ? shareMax : restMax
        // A segment `mayBeTorn` if an erasure in it was interrupted.
        if (shareOf(segment) > limit && !segment.isDamaged && !segment.mayBeTorn) return false
        surplus -= segment.end - segment.live
        return true
      })
  }

  /** Copies what is in use to the current segment. Resolves with false if a damaged value has to stay. */
  async #evacuate(segment: Segment): Promise<boolean> {
    let isEmpty = true
    let hasGaps = false
    for await (const { groups, damaged } of walkReadable(segment)) {
      const values = valuesIn(segment, groups).filter(({ key }) => !this.#parts.journal.has(key))
      if (values.length > 0 && !(await this.#move(values))) isEmpty = false
      hasGaps ||= damaged !== undefined
    }
    for (const value of hasGaps ? await usedIn(this.#parts, segment) : []) {
      if (!(await this.#move([value]))) isEmpty = false
    }
    segment.isDamaged ||= !isEmpty
    return isEmpty
  }

  /** Writes those of the values again that are still in use. Resolves with false if one is damaged. */
  async #move(candidates: readonly LocatedValue[]): Promise<boolean> {
    const { values, writer, splitKeys, backlog } = this.#parts
    const isMoved = await writer.exclusively(async () => {
      const used = await usedAmong(this.#parts, candidates)
      // A fault of LevelDB may bring back the old version of a key that is split between two tables. `mend` writes such
      // keys again, and the move is then repeated.
      if (await splitKeys.arePending()) return undefined
      const puts = (await values.read(used)).flatMap((value, at) => {
        const { key, checksum } = used[at]!
        return damageOf(value)
          ? []
          : ({ type: 'put', key, value, checksum, replaces: true } as const)
      })
      // `copyMark` tells the upload to a bucket that this group only repeats values.
      if (puts.length > 0) await writer.writeExclusive(backlog.next ? [copyMark, ...puts] : puts)
      return puts.length === used.length
    })
    return isMoved ?? splitKeys.mend().then(() => this.#move(candidates))
  }
}

function shareOf({ live, end }: Segment): number {
  return live / Math.max(end, 1)
}
