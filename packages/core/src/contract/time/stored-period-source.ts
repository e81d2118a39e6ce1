/**
 * Supplies one iteration of a period in the log's order, without `follow`. It filters ordinary reads by time.
 *
 * The events of a period may have any ids, so those reads could pass a whole topic in vain. Once they have passed many
 * other events, the source asks the engine for the next id that belongs to the period, and jumps there. The engine may
 * have to look at all events of the period for that, so each jump raises the number of events to pass before the next.
 */
import { beyondAllIds } from '../arguments/position.js'
import type { Ranges } from '../read/bounded-ranges.js'
import type { AnyRange, RangeSource } from '../read/range-source.js'
import type { CheckedRead } from '../read/read-options.js'
import { jumpPatienceGrowth, jumpPatienceMin } from '../tuning.js'
import { type RangeForm, rangesWithin } from './event-ranges.js'
import type { Period } from './period.js'
import type { PlainReads } from './time-source.js'

/**
 * Finds an id from the given one on, in the direction of the read, such that no event of the period lies between the
 * two. Resolves with undefined if the period has no further event.
 */
export type NextInPeriod = (id: bigint) => Promise<bigint | undefined>

export class StoredPeriodSource implements RangeSource<AnyRange> {
  /** True if a trim has overtaken the reads, and may have left a gap in the result. */
  isTorn = false
  readonly #byId: PlainReads
  readonly #nextInPeriod: NextInPeriod
  readonly #period: Period
  readonly #form: RangeForm
  #ranges: Ranges | undefined
  /** The limit of the current ordinary read. */
  #limit: number
  /** The id after the last one that an ordinary read has supplied, in the direction of the read. */
  #nextId: bigint | undefined
  /** True until the current ordinary read has supplied an event. */
  #isFresh = true
  #hasResult = false
  /** How many events outside the period the reads have passed since the last one within it. */
  #skippedCount = 0
  #jumpThreshold = 0
  #isOver = false

  constructor(byId: PlainReads, nextInPeriod: NextInPeriod, period: Period, form: RangeForm) {
    this.#byId = byId
    this.#nextInPeriod = nextInPeriod
    this.#period = period
    this.#form = form
    this.#limit = 2 * period.read.bounds.limit
  }

  get isStale(): boolean {
    return this.#ranges?.isStale === true
  }

  rewind(id: bigint, count: number): void {
    this.#ranges?.rewind(id, count)
    this.#nextId = id
  }

  async next(): Promise<AnyRange[] | undefined> {
    if (this.#ranges === undefined) await this.#begin()
    while (!this.#isOver) {
      const ranges = await this.#ranges!.next()
      if (ranges === undefined) {
        this.isTorn ||= this.#ranges!.wasTorn
        // A read that has supplied events may have ended only at its limit, so a longer one follows.
        if (this.#isFresh || this.#limit === Infinity) break
        this.#limit *= 8
        await this.#continue()
        continue
      }
      const within = await this.#take(ranges)
      if (within.length > 0) return within
      if (this.#skippedCount > this.#jumpThreshold) await this.#continue()
    }
    return undefined
  }

  async close(): Promise<void> {
    this.#isOver = true
    await this.#ranges?.close()
  }

  async #begin(): Promise<void> {
    const period = this.#period
    // This rejects a bound that looks like a time in the wrong unit.
    for (const id of [period.since, period.until]) await this.#byId.checkUnit(id)
    if (period.hasStart) return this.#open(period.readFrom(undefined, this.#limit))
    await this.#jump(this.#form.reverse ? beyondAllIds - 1n : 0n)
  }

  /** Replaces the ordinary read with one that goes on behind it. */
  async #continue(): Promise<void> {
    await this.#ranges!.close()
    if (this.#skippedCount > this.#jumpThreshold) await this.#jump(this.#nextId!)
    else this.#open(this.#period.readFrom(this.#nextId, this.#limit))
  }

  async #jump(from: bigint): Promise<void> {
    const id = await this.#nextInPeriod(from)
    this.#skippedCount = 0
    this.#jumpThreshold = Math.max(jumpPatienceGrowth * this.#jumpThreshold, jumpPatienceMin)
    if (id === undefined) this.#isOver = true
    else this.#open(this.#period.readFrom(id, this.#limit))
  }

  #open(read: CheckedRead): void {
    if (this.#isOver) return
    this.#ranges = this.#byId.read(read).ranges()
    this.#isFresh = true
  }

  /** Moves behind the ranges, and returns their events in the period. */
  async #take(ranges: readonly AnyRange[]): Promise<AnyRange[]> {
    const { reverse } = this.#form
    if (this.#isFresh && this.#hasResult && !reverse) await this.#checkTrims()
    this.#isFresh = false
    const last = ranges.at(-1)!
    // A range that a query has filtered may reach beyond its events.
    const { id } = (reverse ? last.first(1) : last.last(1)).events()[0]!
    this.#nextId = reverse ? id - 1n : id + 1n
    const within = ranges.flatMap((range) => rangesWithin(range, this.#period.span, this.#form))
    this.#hasResult ||= within.length > 0
    this.#skippedCount =
      within.length > 0 ? 0 : ranges.reduce((sum, { count }) => sum + count, this.#skippedCount)
    return within
  }

  /**
   * An ordinary read notices only the trims after its first step. A trim between two such reads may have left a gap if
   * it has removed the last event of the earlier one.
   */
  async #checkTrims(): Promise<void> {
    const id = this.#nextId! - 1n
    const [event] = await this.#byId.read(this.#period.readFrom(id, 1)).toArray()
    this.isTorn ||= event?.id !== id
  }
}
