/**
 * The blocks of a read in the form in which its client gets them. A block is a stored group of one topic's events, and
 * a range selects some of them. A *merged* block has the events of several appends. Clients say in their request
 * whether they can decode merged blocks, attributes (type, tags and metadata), and the hidden tags that stand for
 * idempotency keys and times.
 */
import {
  Block,
  BlockRange,
  encodeEvents,
  partsOf,
  withoutHiddenTags,
} from '@goethe/core/internal/format'
import type { messages } from '@goethe/protocol'

/** What a client knows of blocks, and the order of its read. */
type Receiver = Pick<messages.ReadRequest, 'attributes' | 'mergedBlocks' | 'reverse'> & {
  keyTags?: boolean
}

/**
 * Returns what to send for a range, in the order of the read. The blocks have only the events of that range,
 * because the rest of a stored block may be trimmed.
 */
export function sentRanges(range: BlockRange, receiver: Receiver): BlockRange[] {
  const { keyTags, reverse } = receiver
  const blocks = blocksOf(range, receiver)
  return (reverse ? blocks.reverse() : blocks).map(
    (block) => new BlockRange(keyTags ? block : withoutHiddenTags(block), 0, block.count),
  )
}

/** Returns the stored block if the range has all its events and the client knows its form, and otherwise copies. */
function blocksOf(range: BlockRange, { attributes, mergedBlocks }: Receiver): Block[] {
  const { block, picked, count } = range
  const { isMerged } = block
  if (picked !== undefined || (isMerged && !mergedBlocks)) return partsOf(range, attributes)
  if (count === block.count) return [attributes ? block : block.withoutAttributes()]
  if (!isMerged || count <= 1) return partsOf(range, attributes)
  return [new Block(block.topic, encodeEvents(range.events(), { isMerged, attributes }))]
}
