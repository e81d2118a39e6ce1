import type { DamagedRange } from '../../../../contract/errors.js'
import { intervalStart } from '../../../format/time-index-entry.js'
import { timeIndexEntryBefore } from '../../../read/time-index.js'
import type { TopicState } from '../../../state/topic-state.js'
import type { Store } from '../../../store/store.js'
import { blockAt } from '../../../store/stored-entry.js'

/**
 * The payload bytes of damaged events: what the time index counts in their intervals, less the intact blocks
 * there. If these bytes stayed in the topic's size after a trim, retention would remove intact events
 * instead. A redaction or further damage in the same intervals makes the result an estimate.
 */
export async function damagedBytes(
  { store, intervalNs }: { store: Store; intervalNs: bigint },
  state: TopicState,
  { firstId, lastId, firstSequence, lastSequence }: DamagedRange,
): Promise<number> {
  const { topic, trimmed } = state
  const end = await timeIndexEntryBefore(store, state, lastId + 1n)
  if (end === undefined) return 0
  const earlier = await timeIndexEntryBefore(store, state, intervalStart(firstId, intervalNs))
  const start =
    earlier === undefined || earlier.lastId <= trimmed.id
      ? trimmed
      : { id: earlier.lastId, sequence: earlier.lastSequence, bytes: earlier.bytes }
  let bytes = end.bytes - start.bytes
  let count = end.lastSequence - start.sequence
  const range = { gt: state.eventKey(start.id), lte: state.eventKey(end.lastId) }
  for await (const [key, value] of store.scan(range)) {
    const block = blockAt(topic, key, value)
    if (block instanceof Error) continue
    bytes -= block.payloadBytes
    count -= block.count - block.indexOf(start.id + 1n)
  }
  const share = Math.min((lastSequence - firstSequence + 1) / Math.max(count, 1), 1)
  return Math.max(Math.round(bytes * share), 0)
}
