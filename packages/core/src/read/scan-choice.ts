/** Decides how a reader finds the blocks of a topic that is not in memory. This code reads nothing. */
import { scannedEventsMax } from '../limits.js'
import type { TopicState } from '../state/topic-state.js'
import { firstKeptId } from './topic-scan.js'

/**
 * - `blocks`: all blocks in their order.
 * - `blocks-then-index`: the same up to the first damage. Only the index can tell that damaged events do not match.
 * - `index`: the blocks that the label index names.
 * - `answer`: what the same query has found before, and then the index.
 */
export type ScanKind = 'blocks' | 'blocks-then-index' | 'index' | 'answer'

interface ScanNeeds {
  /** The first id to read, or in reverse the last one. */
  id: bigint
  hasQuery: boolean
  reverse: boolean
  /** The reader needs the blocks as they are stored, not copies of the events that match. */
  asStored: boolean
}

export function chooseScan(state: TopicState, needs: ScanNeeds): ScanKind {
  if (!needs.hasQuery) return 'blocks'
  if (state.lastSequence - state.trimmed.sequence <= scannedEventsMax) return 'blocks-then-index'
  return needs.reverse || needs.asStored || needs.id > firstKeptId(state) ? 'index' : 'answer'
}
