/**
 * Puts the events of several topics in the order of the log. A block as it was appended has consecutive ids. But a
 * merged block joins several of those, so other topics' events may lie between its own, and its range must be split.
 */
import { BlockRange } from '../../contract/format/block-range.js'
import type { BlockName } from '../format/commit-record.js'
import { PriorityQueue } from '../priority-queue.js'

/** Where a reader needs a block at the latest. No other event lies within a block that is not merged. */
export function neededAt({ lastId, merged }: BlockName, reverse: boolean): bigint {
  return reverse || merged === undefined ? lastId : merged.firstId
}

/** Sorts the blocks of a commit by `neededAt`, in place. */
export function inReadOrder(names: BlockName[], reverse: boolean): BlockName[] {
  if (reverse) return names.reverse()
  if (names.every(({ merged }) => merged === undefined)) return names
  return names.sort((one, other) => (neededAt(one, false) < neededAt(other, false) ? -1 : 1))
}

/** Buffers the events that were read until all earlier ones are known. */
export class RangeOrder {
  readonly #reverse: boolean
  #ranges: BlockRange[] = []

  constructor(reverse: boolean) {
    this.#reverse = reverse
  }

  add(range: BlockRange): void {
    if (range.count > 0) this.#ranges.push(range)
  }

  /** Takes the events that a reader gets before an id, in their order. Without an id, takes all. */
  takeBefore(id?: bigint): BlockRange[] {
    if (id === undefined && !this.#ranges.some(({ block }) => block.isMerged))
      return this.#ranges.splice(0)
    const taken: BlockRange[] = []
    for (const range of this.#ranges.splice(0)) {
      if (id === undefined || this.#isBefore(this.endOf(range), id)) {
        taken.push(range)
        continue
      }
      const [part, rest] = this.#split(range, id)
      if (part !== undefined) taken.push(part)
      if (rest !== undefined) this.#ranges.push(rest)
    }
    const isOrdered = taken.every(
      (range, at) => at === 0 || this.#isBefore(this.endOf(taken[at - 1]!), this.#startOf(range)),
    )
    return isOrdered ? taken : this.#interleaved(taken)
  }

  /** The id of the event that a reader gets last. */
  endOf(range: BlockRange): bigint {
    return this.#reverse ? range.firstId : range.lastId
  }

  #interleaved(ranges: readonly BlockRange[]): BlockRange[] {
    const queue = new PriorityQueue<{ range: BlockRange; order: bigint }>(({ order }) => order)
    const add = (range: BlockRange): void => {
      queue.add({ range, order: this.#reverse ? -range.lastId : range.firstId })
    }
    for (const range of ranges) add(range)
    const parts: BlockRange[] = []
    for (let next = queue.take(); next !== undefined; next = queue.take()) {
      const { range } = next
      const [part, rest] = this.#split(range, queue.first && this.#startOf(queue.first.range))
      // Only in a damaged log can two blocks have the same id.
      parts.push(part ?? range)
      if (part !== undefined && rest !== undefined) add(rest)
    }
    return parts
  }

  /** The events that come before an id, and the others. */
  #split(range: BlockRange, id?: bigint): [BlockRange | undefined, BlockRange | undefined] {
    if (id === undefined) return [range, undefined]
    const { block, from, to } = range
    const cut = block.indexOf(this.#reverse ? id + 1n : id)
    // Each part would otherwise search the block for its events.
    if (cut > from && cut < to) block.events()
    const low = cut > from ? new BlockRange(block, from, Math.min(cut, to)) : undefined
    const high = cut < to ? new BlockRange(block, Math.max(cut, from), to) : undefined
    return this.#reverse ? [high, low] : [low, high]
  }

  #startOf(range: BlockRange): bigint {
    return this.#reverse ? range.lastId : range.firstId
  }

  #isBefore(one: bigint, other: bigint): boolean {
    return this.#reverse ? one > other : one < other
  }
}
