/**
 * Loads all events of a topic that match a query, as an application does before each decision. A reader finds
 * the same events, but its steps take as long as reading them.
 */
import type { AbortSignalLike } from '../api/abort-signal.js'
import type { LogEvent } from '../api/log-event.js'
import type { CheckedQuery } from '../arguments/event-query.js'
import { abortedError } from '../errors.js'
import { BlockRange } from '../format/block-range.js'
import { ownEvents } from '../format/own-events.js'
import type { LabelIndex } from '../labels/label-index.js'
import { LabelSearch } from '../labels/label-search.js'
import { loadedBlocksAtATime, loadedEventsPerBlockMax } from '../limits.js'
import { contentBytesOf } from '../state/answer-events.js'
import type { ReadCaches } from '../state/read-caches.js'
import { isTooLong } from '../state/topic-cache.js'
import type { TopicState } from '../state/topic-state.js'
import type { Store } from '../store/store.js'
import { type Labelled, borrowedEvents, labelledBlocks } from './labelled-blocks.js'
import { firstKeptId } from './topic-scan.js'

interface LoadContext {
  store: Store
  labels: LabelIndex
  caches: ReadCaches
  lastId(): bigint
  assertOpen(): void
}

/**
 * Resolves with undefined if this needs a reader: because a large share of the events match, or some are
 * damaged, or were erased meanwhile, or they have more than `bytesMax`.
 */
export async function loadAnswer(
  { store, labels, caches, lastId, assertOpen }: LoadContext,
  state: TopicState,
  query: CheckedQuery,
  signal: AbortSignalLike | undefined,
  bytesMax: number,
): Promise<LogEvent[] | undefined> {
  const answer = caches.answers.copy(state.topic, query)
  const events = answer.upTo === 0n ? [] : answer.events.decoded(0n)
  if (state.trimmed.id > answer.upTo) answer.upTo = state.trimmed.id
  const endId = lastId()
  const ids = await new LabelSearch(store, labels, query).singleBlocks(answer.upTo)
  if (ids === undefined) return undefined
  let bytes = 0
  const context = { store, cache: caches.blocks, filter: state.topic }
  for (let at = 0; at < ids.length; at += loadedBlocksAtATime) {
    const turn = store.root.dueTurn?.()
    if (turn !== undefined) await turn
    assertOpen()
    if (signal?.aborted) throw abortedError(signal)
    const some = ids.slice(at, at + loadedBlocksAtATime)
    const read =
      borrowedEvents(context, some, query) ??
      matchingEvents(await labelledBlocks(context, some), query)
    if (read === undefined) return undefined
    const found = eachOnce(read, answer.upTo)
    bytes += contentBytesOf(found)
    if (bytes > bytesMax) return undefined
    if (at === 0 && found.length > loadedBlocksAtATime * loadedEventsPerBlockMax) return undefined
    if (!isTooLong(answer.events)) answer.events.add(found)
    answer.upTo = some.at(-1)!
    for (const event of ownEvents(found)) events.push(event)
  }
  if (caches.answers.isStale(answer)) return undefined
  if (endId > answer.upTo) answer.upTo = endId
  caches.answers.keep(answer)
  const firstId = firstKeptId(state)
  return events.filter(({ id }) => id >= firstId)
}

/** Undefined if a block is damaged. */
function matchingEvents(blocks: readonly Labelled[], query: CheckedQuery): LogEvent[] | undefined {
  if (!blocks.every((range) => range instanceof BlockRange)) return undefined
  return blocks.flatMap((range) => range.matching(query).events())
}

/** The events after an id, each once: the parts of a merged block may overlap. */
function eachOnce(events: readonly LogEvent[], after: bigint): LogEvent[] {
  const once: LogEvent[] = []
  for (const event of events) if (event.id > (once.at(-1)?.id ?? after)) once.push(event)
  return once
}
