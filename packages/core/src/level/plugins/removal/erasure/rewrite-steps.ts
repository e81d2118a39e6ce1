/**
 * Replaces stored blocks by ones with less content, for redactions and for the erasure of trimmed events. A *step* is
 * one atomic write with many such blocks. It also stores a pending erasure, which later removes the old blocks from the
 * files.
 */
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { Block } from '../../../../contract/format/block.js'
import { encodeEvents } from '../../../../contract/format/block-parts.js'
import { carriedMs } from '../../../../contract/format/time-tags.js'
import { encodeTopicRecord } from '../../../../contract/format/topic-record.js'
import { firstEntry } from '../../../read/time-index.js'
import { decodeBlock } from '../../../read/topic-scan.js'
import type { TopicState } from '../../../state/topic-state.js'
import { type EventSpan, redactionNote } from '../../../store/erasure-records.js'
import type { Store, StoreOperation } from '../../../store/store.js'
import { TotalChanges } from '../../../times/time-totals.js'
import { redactedBlocksMax, rewrittenBytesMax } from '../tuning.js'
import { replaceBlock } from '../../merges/rewrites.js'
import type { TrimContext } from '../trim-context.js'

/**
 * Calls `plan` for each item, and writes the blocks that it adds whenever a step is full. No other rewrite comes between the read
 * of a block in `plan` and its write. If `plan` fails, the blocks before it are still written.
 */
export async function rewriteInSteps<Item>(
  context: TrimContext,
  items: Iterable<Item>,
  plan: (step: RewriteStep, item: Item) => Promise<void>,
): Promise<void> {
  const iterator = items[Symbol.iterator]()
  let next = iterator.next()
  while (next.done !== true) {
    await context.rewrites.run(async () => {
      const step = new RewriteStep(context)
      try {
        for (; next.done !== true && !step.isFull; next = iterator.next())
          await plan(step, next.value)
      } finally {
        await step.write()
      }
    })
  }
}

/** The first block that ends at or after an id. */
export async function blockFrom(
  store: Store,
  state: TopicState,
  id: bigint,
): Promise<Block | undefined> {
  const found = await firstEntry(store, state, id)
  return found && decodeBlock(state.topic, ...found)
}

interface Replacement {
  readonly span: EventSpan
  readonly bytes: Uint8Array
  readonly removedBytes: number
  readonly isRedaction: boolean
}

export class RewriteStep {
  readonly #context: TrimContext
  readonly #replacements: Replacement[] = []
  /** The changes to the totals for histograms, which count the bytes of the events that are out of order. */
  #totals: TotalChanges | undefined
  #bytes = 0

  constructor(context: TrimContext) {
    this.#context = context
  }

  get isFull(): boolean {
    return this.#replacements.length >= redactedBlocksMax || this.#bytes >= rewrittenBytesMax
  }

  /** Stores these events in place of the block, which the step must not have yet. Exports and the history learn of a redaction. */
  add(block: Block, events: readonly LogEvent[], { isRedaction = false } = {}): void {
    const { topic, firstId, lastId, isMerged, payloadBytes } = block
    const bytes = encodeEvents(events, { isMerged })
    const removedBytes = events.reduce((rest, { payload }) => rest - payload.length, payloadBytes)
    this.#replacements.push({ span: { topic, firstId, lastId }, bytes, removedBytes, isRedaction })
    this.#bytes += bytes.length
    if (!isRedaction) return
    for (const { id, payload, attributes } of events) {
      // Only an event that is out of order carries a time.
      const ms = carriedMs(attributes)
      if (ms === undefined) continue
      const change = payload.length - block.events()[block.indexOf(id)]!.payload.length
      if (change === 0) continue
      this.#totals ??= new TotalChanges(this.#context.intervalNs)
      this.#totals.add({ topic, id, ms }, 0, change)
    }
  }

  async write(): Promise<void> {
    const { committer, erasures, packs } = this.#context
    const replacements = this.#replacements
    if (replacements.length === 0) return
    const spans = replacements.map(({ span }) => span)
    // A pack is a compressed second copy of blocks. These operations delete those that have the old content.
    const withoutPacks = await packs.without(spans)
    const totals = (await this.#totals?.operations(this.#context.store)) ?? []
    await committer.change(
      async () => [
        ...(await this.#operations()),
        ...totals,
        ...withoutPacks,
        ...erasures.operationsToErase(spans),
      ],
      () => (replacements.some(({ isRedaction }) => isRedaction) ? 'edit' : undefined),
    )
  }

  /** The new blocks, their notes, and the records of their topics. */
  async #operations(): Promise<StoreOperation[]> {
    const { store, states, lastId } = this.#context
    const operations: StoreOperation[] = []
    const removedOfTopics = new Map<string, number>()
    for (const { span, bytes, removedBytes, isRedaction } of this.#replacements) {
      const { topic } = span
      operations.push(replaceBlock((await states.load(topic)).eventKey(span.lastId), bytes))
      if (isRedaction) operations.push(redactionNote(store, lastId(), span, bytes))
      removedOfTopics.set(topic, (removedOfTopics.get(topic) ?? 0) + removedBytes)
    }
    for (const [topic, removedBytes] of removedOfTopics) {
      const record = (await states.load(topic)).record!
      // The payloads that are gone no longer count as bytes of the topic.
      const trimmed = { ...record.trimmed, bytes: record.trimmed.bytes + removedBytes }
      const value = encodeTopicRecord({ ...record, trimmed })
      operations.push({ type: 'put', key: store.keyspaces.topics.key(topic), value })
    }
    return operations
  }
}
