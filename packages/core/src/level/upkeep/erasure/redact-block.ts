/** Replaces a stored block by one with less content. The same batch stores a pending erasure of the old one. */
import type { LogEvent } from '../../../contract/api/log-event.js'
import type { Block } from '../../../contract/format/block.js'
import { encodeEvents } from '../../../contract/format/block-parts.js'
import { encodeTopicRecord } from '../../../contract/format/topic-record.js'
import type { Effect } from '../../history/span-writer.js'
import { decodeBlock } from '../../read/topic-scan.js'
import type { TopicState } from '../../state/topic-state.js'
import { type EventSpan, redactionNote } from '../../store/erasure-records.js'
import { within } from '../../store/keyspace.js'
import type { Store, StoreOperation } from '../../store/store.js'
import { replaceBlock } from '../rewrites.js'
import type { TrimContext } from '../trim-context.js'
import type { Redactor } from '../../../contract/format/redaction-mark.js'

/**
 * Stores redacted events of one topic, whose ids ascend. `redact` gets each of them as it is stored now,
 * and returns undefined to keep it. Returns the number of changed events.
 */
export async function redactStored(
  context: TrimContext,
  topic: string,
  ids: readonly bigint[],
  redact: Redactor,
): Promise<number> {
  const { store, states, rewrites } = context
  const left = new Set(ids)
  let count = 0
  // Each step takes the ids of its block out of the set.
  for (const id of left) {
    await rewrites.run(async () => {
      const state = await states.load(topic)
      const block = await blockFrom(store, state, id)
      if (block === undefined) return
      const before = count
      const events = block.events().map((event) => {
        const redacted =
          left.delete(event.id) && event.id > state.trimmed.id ? redact(event) : undefined
        if (redacted !== undefined) count++
        return redacted ?? event
      })
      if (count === before) return
      await rewrite(
        context,
        block,
        events,
        (span, bytes) => [redactionNote(store, context.lastId(), span, bytes)],
        'edit',
      )
    })
  }
  return count
}

/** The first block that ends at or after an id. */
export async function blockFrom(
  store: Store,
  state: TopicState,
  id: bigint,
): Promise<Block | undefined> {
  const found = await store.first({ ...within(state.eventsPrefix), gte: state.eventKey(id) })
  return found && decodeBlock(state.topic, ...found)
}

/** Stores these events in place of the block. Call it in the step of `rewrites` that has read the block. */
export async function rewrite(
  { store, states, committer, erasures, packs }: TrimContext,
  block: Block,
  events: readonly LogEvent[],
  notes: (span: EventSpan, bytes: Uint8Array) => StoreOperation[] = () => [],
  effect?: Effect,
): Promise<void> {
  const { topic, firstId, lastId, isMerged } = block
  const span = { topic, firstId, lastId }
  const bytes = encodeEvents(events, { isMerged })
  const removedBytes = events.reduce(
    (rest, { payload }) => rest - payload.length,
    block.payloadBytes,
  )
  const withoutPack = await packs.without([span])
  await committer.change(
    async () => {
      const state = await states.load(topic)
      const { record } = state
      if (record === undefined) return []
      // The payloads that are gone no longer count as bytes of the topic.
      const trimmed = { ...record.trimmed, bytes: record.trimmed.bytes + removedBytes }
      const value = encodeTopicRecord({ ...record, trimmed })
      return [
        replaceBlock(state.eventKey(lastId), bytes),
        { type: 'put', key: store.keyspaces.topics.key(topic), value },
        ...withoutPack,
        ...erasures.oblige([span]),
        ...notes(span, bytes),
      ]
    },
    () => effect,
  )
}
