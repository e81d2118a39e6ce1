/**
 * Collects the events of one page without a query, synchronously and in the order of the read. A page is a read with a
 * small limit or an end. It gives up if the page gets so long that a scan is faster. After a method has returned false,
 * the page is of no use.
 *
 * It merges its topics by their ids. A `TopicWalk` finds the blocks of one topic without waiting.
 */
import { Block } from '../../contract/format/block.js'
import { BlockRange } from '../../contract/format/block-range.js'
import { loneBlockBytes } from '../state/topic-state.js'
import { pageBytesMax, shortReadBlocksMax } from './tuning.js'
import type { DirectRead } from './direct-scan.js'
import type { TopicWalk } from './topic-walk.js'

/** Returns undefined unless the state of the topic is at hand. */
type OpenWalk = (topic: string) => TopicWalk | undefined

/** One topic in the merge. */
interface MergeInput {
  readonly walk: TopicWalk
  /** The sequence of its next event, and the number of its events up to the end of the read. */
  next: number
  left: number
  /** The id of that event, once a merge has asked for it. */
  id: bigint | undefined
  /** The block of its last range. */
  block: Block | undefined
}

export class Page {
  readonly ranges: BlockRange[] = []
  readonly read: DirectRead
  /** The events that it may still take. */
  left: number
  readonly #openWalk: OpenWalk
  #bytes = 0
  #reads = 0
  #readsMax = shortReadBlocksMax

  constructor(read: DirectRead, openWalk: OpenWalk) {
    this.read = read
    this.left = read.limit ?? Infinity
    this.#openWalk = openWalk
  }

  /** True if the read ends before this id. */
  endsBefore(id: bigint): boolean {
    const { to, reverse } = this.read
    return to !== undefined && (reverse ? id <= to : id >= to)
  }

  /** Takes a block of one event. A trim deletes such a block whole, so its topic's trimmed start need not be checked. */
  addSingleEvent(block: Block): boolean {
    this.ranges.push(new BlockRange(block, 0, 1))
    this.left--
    return (this.#bytes += block.bytes.length) <= pageBytesMax || this.left === 0
  }

  /**
   * Merges topics from an id on, or reads one from a sequence on. It stops before the id `end`, and reads a block only
   * when that has the next event.
   */
  addTopics(topics: readonly string[], from: bigint | number, end: bigint | undefined): boolean {
    const { reverse } = this.read
    const to = end === undefined || this.endsBefore(end) ? this.read.to : end
    // A scan of several topics costs more for each block than one of a single topic.
    this.#readsMax = shortReadBlocksMax * Math.min(topics.length, 4)
    const inputs: MergeInput[] = []
    for (const topic of topics) {
      const walk = this.#openWalk(topic)
      const input = walk && inputOf(walk, from, to, reverse)
      if (input === undefined) return false
      if (input.left > 0) inputs.push(input)
    }
    while (this.left > 0 && inputs.length > 0) {
      if (
        inputs.length > 1 &&
        !(bringForward(inputs, 0, reverse) && bringForward(inputs, 1, reverse))
      )
        return false
      if (!this.#take(inputs[0]!, inputs.length, inputs[1]?.id)) return false
      if (inputs[0]!.left === 0) inputs.shift()
    }
    return true
  }

  /**
   * Takes the next events of a topic that share a block, up to another topic's event with the id `end`. `inputs` counts
   * the topics that are being merged. Returns false if a scan would be better than this page.
   */
  #take(input: MergeInput, inputs: number, end: bigint | undefined): boolean {
    const { reverse } = this.read
    const { walk, next } = input
    const needed = Math.min(Math.ceil(this.left / inputs), input.left)
    // If each of these events lies in a block of its own, they may already be too large for a page.
    if (needed > 1 && needed * loneBlockBytes(walk.state) > pageBytesMax) return false
    const countMax = Math.min(this.left, input.left)
    let { block } = input
    if (block === undefined || next < block.firstSequence || next > block.lastSequence) {
      const found = walk.blockWith(next, needed, reverse)
      if (found === undefined) return false
      block = input.block = forReader(found, countMax)
      this.#bytes += block.bytes.length
    }
    const index = next - block.firstSequence
    const cut = end === undefined ? (reverse ? 0 : block.count) : block.indexOf(end)
    const range = reverse
      ? new BlockRange(block, Math.max(index + 1 - countMax, cut), index + 1)
      : new BlockRange(block, index, Math.min(index + countMax, cut))
    // Only in a damaged log can two topics have the same id.
    if (range.count <= 0) return false
    this.ranges.push(range)
    this.left -= range.count
    input.id = undefined
    input.next += reverse ? -range.count : range.count
    input.left -= range.count
    const hasRead = walk.reads > 0
    this.#reads += walk.reads
    walk.reads = 0
    if (this.left === 0 || (inputs === 1 && input.left === 0)) return true
    // `blocks` estimates how many more this topic needs. The page stays in memory as a whole, and a scan reads many
    // blocks faster.
    const blocks = Math.max(needed - range.count, 0) / block.count
    if (this.#bytes + blocks * block.bytes.length > pageBytesMax) return false
    return !hasRead || this.#reads + blocks * inputs <= this.#readsMax
  }
}

/** Where a read of one topic begins, and how many events lie before its end. */
export function inputOf(
  walk: TopicWalk,
  from: bigint | number,
  to: bigint | undefined,
  reverse: boolean,
): MergeInput | undefined {
  const { trimmed, lastSequence } = walk.state
  let next: number | undefined
  if (typeof from === 'bigint') next = reverse ? lastUpTo(walk, from) : walk.sequenceFrom(from)
  else if (from > trimmed.sequence && from <= lastSequence) next = from
  if (next === undefined) return undefined
  let end: number | undefined = reverse ? trimmed.sequence + 1 : lastSequence + 1
  if (to !== undefined) end = reverse ? walk.sequenceFrom(to + 1n) : walk.sequenceAfter(to - 1n)
  if (end === undefined) return undefined
  const left = reverse ? next + 1 - end : end - next
  return { walk, next, left, id: undefined, block: undefined }
}

/** The sequence of the last event at or before an id. Only the topic's first block proves that there is none. */
export function lastUpTo(walk: TopicWalk, id: bigint): number | undefined {
  const { trimmed, lastSequence } = walk.state
  const next = walk.sequenceAfter(id)
  if (next === undefined) return undefined
  const isFirst = next === trimmed.sequence + 1 && next <= lastSequence
  return isFirst && walk.idOf(next) === undefined ? undefined : next - 1
}

/**
 * Among the inputs from index `slot` on, swaps the one with the next event to that index. Returns false if an id cannot
 * be found without waiting.
 */
function bringForward(inputs: MergeInput[], slot: number, reverse: boolean): boolean {
  for (let at = slot; at < inputs.length; at++) {
    const input = inputs[at]!
    if ((input.id ??= input.walk.idOf(input.next)) === undefined) return false
    const best = inputs[slot]!
    if (reverse ? input.id <= best.id! : input.id >= best.id!) continue
    inputs[at] = best
    inputs[slot] = input
  }
  return true
}

/**
 * A block keeps its attributes and all its events once it has decoded them, and the cache has no room for that. So a
 * reader that would decode them in a cached block gets a temporary one with the same bytes.
 */
export function forReader(block: Block, countMax: number): Block {
  if (!block.isShared || block.count === 1) return block
  if (countMax < block.count && !block.hasAttributes) return block
  const temporary = new Block(block.topic, block.bytes)
  temporary.isShared = true
  return temporary
}
