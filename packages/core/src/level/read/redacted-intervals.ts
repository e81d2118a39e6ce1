/**
 * Finds the intervals for which the time index has the wrong bytes. A redaction leaves the running totals as they are,
 * and adds its bytes to the trimmed bytes of the topic. So its own intervals have too many, and the first too few.
 */
import { type CheckedSelector, readsTopic } from '../../contract/arguments/position.js'
import type { HistogramRange } from '../../contract/histogram/histogram.js'
import { intervalStart } from '../format/time-index-entry.js'
import type { TopicState, TopicStates } from '../state/topic-state.js'
import { type EventSpan, readRedactionNote, redactionsPrefix } from '../store/erasure-records.js'
import { within } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { firstOf } from './topic-catalog.js'

/** Each redacted block costs a histogram a few reads. */
const redactedBlocksMax = 1000

/** Yields ranges of whole intervals within `range`. Those of one topic do not overlap. */
export async function* redactedIntervals(
  store: Store,
  states: TopicStates,
  selector: CheckedSelector,
  range: HistogramRange,
): AsyncGenerator<{ state: TopicState; from: bigint; to: bigint }> {
  const { intervalNs } = range
  for (const [topic, spans] of await redactedBlocks(store, selector)) {
    if (!readsTopic(selector, topic)) continue
    const state = await states.load(topic)
    const first = await firstOf(store, state)
    if (first === undefined) continue
    let from = range.from
    for (const { firstId, lastId } of [{ firstId: first.id, lastId: first.id }, ...spans]) {
      const start = intervalStart(firstId, intervalNs)
      const end = intervalStart(lastId, intervalNs) + intervalNs
      const to = end < range.to ? end : range.to
      if (start > from) from = start
      if (from >= to) continue
      yield { state, from, to }
      from = to
    }
  }
}

async function redactedBlocks(
  store: Store,
  selector: CheckedSelector,
): Promise<Map<string, EventSpan[]>> {
  const keys =
    selector.type === 'topic'
      ? within(redactionsPrefix(store, selector.topic))
      : store.keyspaces.meta.rangeOf(`redacted:${selector.prefix}`)
  const blocks = new Map<string, EventSpan[]>()
  for await (const entry of store.scan(keys, { limit: redactedBlocksMax })) {
    const note = readRedactionNote(store, entry)
    // Such a note stands for trimmed events.
    if (note.lastId === 0n) continue
    blocks.getOrInsert(note.topic, []).push(note)
  }
  return blocks
}
