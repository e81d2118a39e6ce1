/** The blocks of a read in the form in which its client gets them. */
import { BlockRange, partsOf } from '@goethe/core/contract'
import { withoutKeys } from '@goethe/core/internal'
import type { messages } from '@goethe/protocol'

/** What a client knows of blocks, and the order of its read. */
type Receiver = Pick<messages.ReadRequest, 'attributes' | 'mergedBlocks' | 'reverse'> & {
  keyTags?: boolean
}

/**
 * Returns what to send for a range. That is the stored block, unless only some of its events match the read,
 * or it was merged and is of little use to the client. Events with consecutive ids then become a block of their
 * own, in the order of the read.
 */
export function sentRanges(
  range: BlockRange,
  { attributes, mergedBlocks, keyTags, reverse }: Receiver,
): BlockRange[] {
  const { block, from, to, picked, count } = range
  // A read of several topics gets a merged block in many small parts.
  const isUseful = !block.isMerged || (mergedBlocks && 2 * count > block.count)
  if (picked === undefined && isUseful) {
    if (!attributes) return [new BlockRange(block.withoutAttributes(), from, to)]
    return keyTags ? [range] : [new BlockRange(withoutKeys(block), from, to)]
  }
  const blocks = partsOf(range, attributes)
  return (reverse ? blocks.reverse() : blocks).map(
    (part) => new BlockRange(keyTags ? part : withoutKeys(part), 0, part.count),
  )
}
