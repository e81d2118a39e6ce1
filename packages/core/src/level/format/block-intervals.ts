import type { Block } from '../../contract/format/block.js'
import { type TimeIndexEntry, intervalStart } from './time-index-entry.js'

/** A time index entry with the start of its interval. */
interface BlockInterval extends TimeIndexEntry {
  start: bigint
}

/**
 * Creates the time index entries for a block, one for each interval with events of the block.
 * `bytesBefore` is the number of the topic's payload bytes before the block.
 */
export function timeIndexEntriesOf(
  block: Block,
  intervalNs: bigint,
  bytesBefore: number,
): BlockInterval[] {
  const entries: BlockInterval[] = []
  let bytes = bytesBefore
  let last: BlockInterval | undefined
  let next = 0n
  for (const { id, sequence, payload } of block.events()) {
    bytes += payload.length
    if (last === undefined || id >= next) {
      const start = intervalStart(id, intervalNs)
      next = start + intervalNs
      last = { start, lastId: id, lastSequence: sequence, bytes }
      entries.push(last)
    } else {
      last.lastId = id
      last.lastSequence = sequence
      last.bytes = bytes
    }
  }
  return entries
}
