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
import type { Answer } from '../state/answer-cache.js'
import { contentBytesOf } from '../state/answer-events.js'
import type { ReadCaches } from '../state/read-caches.js'
import { isTooLong } from '../state/topic-cache.js'
import type { TopicState } from '../state/topic-state.js'
import type { Store } from '../store/store.js'
import {
  type Labelled,
  type TopicContext,
  borrowedEvents,
  labelledBlocks,
} from './labelled-blocks.js'
import { firstKeptId } from './topic-scan.js'

interface LoadContext {
  store: Store
  labels: LabelIndex
  caches: ReadCaches
  lastId(): bigint
  assertOpen(): void
}

/**
 * The result is undefined if this needs a reader: because a large share of the events match, or some are
 * damaged, or were erased meanwhile, or they have more than `bytesMax`.
 */
export function loadAnswer(
  context: LoadContext,
  state: TopicState,
  query: CheckedQuery,
  signal: AbortSignalLike | undefined,
  bytesMax: number,
): LogEvent[] | undefined | Promise<LogEvent[] | undefined> {
  return new AnswerLoad(context, state, query, bytesMax).run(signal)
}

class AnswerLoad {
  readonly #context: LoadContext
  readonly #blocks: TopicContext
  readonly #state: TopicState
  readonly #query: CheckedQuery
  readonly #answer: Answer
  readonly #endId: bigint
  #events: LogEvent[]
  #bytesLeft: number

  constructor(context: LoadContext, state: TopicState, query: CheckedQuery, bytesMax: number) {
    const { store, caches } = context
    const answer = caches.answers.copy(state.topic, query)
    this.#context = context
    const topicBytes = state.bytes - state.trimmed.bytes
    this.#blocks = { store, cache: caches.blocks, filter: state.topic, topicBytes }
    this.#state = state
    this.#query = query
    this.#answer = answer
    this.#endId = context.lastId()
    this.#events = answer.upTo === 0n ? [] : answer.events.decoded(0n)
    this.#bytesLeft = bytesMax
    if (state.trimmed.id > answer.upTo) answer.upTo = state.trimmed.id
  }

  /** Most entities have few events, and the store has them at once. */
  run(signal: AbortSignalLike | undefined): ReturnType<typeof loadAnswer> {
    const { store, labels } = this.#context
    const search = new LabelSearch(store, labels, this.#query)
    const ids = search.singleBlocksNow(this.#answer.upTo)
    if (ids?.length === 0) return this.#finish()
    if (ids === undefined || ids.length > loadedBlocksAtATime)
      return this.#runInSteps(search, ids, signal)
    const read = borrowedEvents(this.#blocks, ids, this.#query)
    if (read === undefined) return this.#runInSteps(search, ids, signal)
    return this.#add(ids, read, true) ? this.#finish() : undefined
  }

  async #runInSteps(
    search: LabelSearch,
    known: bigint[] | undefined,
    signal: AbortSignalLike | undefined,
  ): Promise<LogEvent[] | undefined> {
    const { store, assertOpen } = this.#context
    const ids = known ?? (await search.singleBlocks(this.#answer.upTo))
    if (ids === undefined) return undefined
    for (let at = 0; at < ids.length; at += loadedBlocksAtATime) {
      // Other loads may use up a turn first.
      for (let turn = store.root.dueTurn?.(); turn; turn = store.root.dueTurn?.()) await turn
      assertOpen()
      if (signal?.aborted) throw abortedError(signal)
      const some = ids.slice(at, at + loadedBlocksAtATime)
      const read =
        borrowedEvents(this.#blocks, some, this.#query) ??
        matchingEvents(await labelledBlocks(this.#blocks, some), this.#query)
      if (read === undefined || !this.#add(some, read, at === 0)) return undefined
    }
    return this.#finish()
  }

  /** Takes the events of the blocks with these ids. Returns false if they are too many. */
  #add(ids: readonly bigint[], read: readonly LogEvent[], isFirst: boolean): boolean {
    const answer = this.#answer
    const found = eachOnce(read, answer.upTo)
    if (this.#bytesLeft !== Infinity && (this.#bytesLeft -= contentBytesOf(found)) < 0) return false
    if (isFirst && found.length > loadedBlocksAtATime * loadedEventsPerBlockMax) return false
    if (!isTooLong(answer.events)) answer.events.add(found)
    answer.upTo = ids[ids.length - 1]!
    const own = ownEvents(found)
    if (this.#events.length === 0) this.#events = own
    else for (const event of own) this.#events.push(event)
    return true
  }

  #finish(): LogEvent[] | undefined {
    const { answers } = this.#context.caches
    const answer = this.#answer
    if (answers.isStale(answer)) return undefined
    if (this.#endId > answer.upTo) answer.upTo = this.#endId
    answers.keep(answer)
    const events = this.#events
    const firstId = firstKeptId(this.#state)
    const isTrimmed = events.length > 0 && events[0]!.id < firstId
    return isTrimmed ? events.filter(({ id }) => id >= firstId) : events
  }
}

/** Undefined if a block is damaged. */
function matchingEvents(blocks: readonly Labelled[], query: CheckedQuery): LogEvent[] | undefined {
  if (!blocks.every((range) => range instanceof BlockRange)) return undefined
  return blocks.flatMap((range) => range.matching(query).events())
}

/** The events after an id, each once: the parts of a merged block may overlap. */
function eachOnce(events: readonly LogEvent[], after: bigint): LogEvent[] {
  const once: LogEvent[] = []
  for (let at = 0, last = after; at < events.length; at++) {
    const event = events[at]!
    if (event.id <= last) continue
    once.push(event)
    last = event.id
  }
  return once
}
