/**
 * Collects a page of the events in one topic that match a query, synchronously. A page is a read with a small limit.
 * This serves the queries that the event index cannot search, such as those for a type.
 *
 * It takes one block after the other while about half of them have a match. Otherwise it skips to the blocks that the
 * label index names. That index lists the blocks of the whole log, by the last ids that they had before any merge.
 */
import type { Block } from '../../contract/format/block.js'
import { BlockRange } from '../../contract/format/block-range.js'
import type { LabelIndex } from '../labels/label-index.js'
import { LabelSearch } from '../labels/label-search.js'
import type { BlockBuffer } from './block-buffer.js'
import type { DirectRead } from './direct-scan.js'
import { forReader, inputOf, lastUpTo } from './page.js'
import { isSmall } from './search-cost.js'
import type { TopicWalk } from './topic-walk.js'
import {
  blockCostBytes,
  missedBytesMax,
  missedBytesPerMatchMax,
  pageBytesMax,
  queryPageBlocksMax,
} from './tuning.js'

interface QuerySources {
  /** It reads into the buffer. */
  readonly walk: TopicWalk
  readonly buffer: BlockBuffer
  readonly labels: LabelIndex
}

/** Begins at an id or a sequence. Returns undefined if it would have to wait, or if a scan is faster. */
export function queryPage(
  { walk, buffer, labels }: QuerySources,
  from: bigint | number,
  { store, match, reverse, limit = Infinity, to }: DirectRead,
): BlockRange[] | undefined {
  const input = inputOf(walk, from, to, reverse)
  if (input === undefined) return undefined
  // The sequences from `low` to `high`, which is excluded, remain to be searched.
  let low = reverse ? input.next + 1 - input.left : input.next
  let high = low + input.left
  const ranges: BlockRange[] = []
  let [found, blocks, heldBytes] = [0, 0, 0]
  // What the blocks with and without a match have cost.
  let [matchedBytes, missedBytes] = [0, 0]
  let search: LabelSearch | undefined
  while (low < high && found < limit) {
    // The blocks for each match so far, times the limit, predict those of the whole page.
    if (blocks * limit > queryPageBlocksMax * (found + 1)) return undefined
    if (missedBytes > missedBytesPerMatchMax * (found + 1) || heldBytes > pageBytesMax)
      return undefined
    const stored = walk.blockWith(reverse ? high - 1 : low, 1, reverse)
    if (stored === undefined) return undefined
    const block = forReader(stored, Infinity)
    const { firstSequence, count } = block
    const [begin, end] = [Math.max(low - firstSequence, 0), Math.min(high - firstSequence, count)]
    let range = new BlockRange(block, begin, end).matching(match!)
    if (range.count > limit - found)
      range = reverse ? range.last(limit - found) : range.first(limit - found)
    found += range.count
    blocks++
    const costBytes = block.bytes.length + blockCostBytes
    if (range.count === 0) missedBytes += costBytes
    else {
      matchedBytes += costBytes
      const kept = buffer.keep(range)
      for (const one of reverse ? kept.reverse() : kept) {
        ranges.push(one)
        heldBytes += one.heldBytes
      }
    }
    if (reverse) high = firstSequence
    else low = firstSequence + count
    if (missedBytes > matchedBytes + missedBytesMax && !isSmall(walk.state))
      search ??= new LabelSearch(store, labels, match!)
    if (search === undefined || low >= high || found === limit) continue
    const next = nextCandidate(walk, search, block, reverse)
    if (next === undefined) return undefined
    if (reverse) high = Math.min(high, next + 1)
    else low = Math.max(low, next)
  }
  return ranges
}

/**
 * A sequence from which a read can go on after a block without missing a match. If the label index names a block that
 * the topic lacks, the walk needs the event before it. So a lost block makes the page fail, and a scan reports it.
 */
function nextCandidate(
  walk: TopicWalk,
  search: LabelSearch,
  { firstId, lastId, lastSequence }: Block,
  reverse: boolean,
): number | undefined {
  const id = search.nearestNow(reverse ? firstId - 1n : lastId + 1n, reverse)
  if (id === undefined) return undefined
  if (id === null || id > walk.state.lastId) return reverse ? 0 : Infinity
  const last = lastUpTo(walk, id)
  if (reverse || last === undefined || last <= lastSequence) return last
  return walk.blockWith(last, 1, false)?.firstSequence
}
