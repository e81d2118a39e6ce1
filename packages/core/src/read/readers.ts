import type { EventReference } from '../api/cursor-api.js'
import type { Position, ReadOptions, SeekOptions, ReadTopics } from '../api/read-api.js'
import { checkBoolean, checkSignal } from '../arguments/arguments.js'
import type { CheckedConflict } from '../append/append-part.js'
import type { CheckedQuery } from '../arguments/event-query.js'
import type { ReadCaches } from '../state/read-caches.js'
import { AnswerScan } from './answer-scan.js'
import { BlockSource } from './block-source.js'
import { HeldScan } from './held-scan.js'
import { loadEvents, loadShortTopic } from './short-topic.js'
import type { CursorStore } from '../cursor/cursor-store.js'
import type { LogEvent } from '../api/log-event.js'
import type { JoinedBlocks } from '../format/joined-blocks.js'
import { loadAnswer } from './load-answer.js'
import { LogScan } from './log-scan.js'
import { PrefixScan } from './prefix-scan.js'
import {
  type CheckedPosition,
  type CheckedSelector,
  type CheckedTopics,
  beyondAllIds,
  checkNoTime,
} from '../arguments/position.js'
import { checkLimit, checkRead, checkSeek } from './read-options.js'
import { type RangeSource, Reader } from './reader.js'
import type { Recent } from '../state/recent.js'
import type { Store } from '../store/store.js'
import { findSequence, idOf } from './time-index.js'
import type { LabelIndex } from '../labels/label-index.js'
import { LabelSearch } from '../labels/label-search.js'
import { chooseScan } from './scan-choice.js'
import { MatchScan, type MatchScanOptions } from './match-scan.js'
import { type BlockScan, ReverseTopicScan, TopicScan, firstKeptId, onceOf } from './topic-scan.js'
import { type TopicState, type TopicStates, isShort } from '../state/topic-state.js'
import { matchesEvent } from '../arguments/event-match.js'
import { withDamageLast, withDetour } from './damage-detours.js'
import { checkIdUnit } from './id-units.js'
import type { ErasedTopics } from '../state/erased-topics.js'

interface ReadersContext {
  store: Store
  states: TopicStates
  recent: Recent
  erased: ErasedTopics
  cursors: CursorStore
  labels: LabelIndex
  caches: ReadCaches
  intervalNs: bigint
  lastId(): bigint
  assertOpen(): void
}

/** Options of reads whose start is found when they begin. */
interface ForwardOptions extends Pick<ReadOptions, 'limit' | 'follow' | 'signal'> {
  match?: CheckedQuery | undefined
  /** A view of the store that counts what the scans read. */
  store?: Store | undefined
  /**
   * Called each time that a reader that follows has read everything and waits, with the last event of
   * the topics, whether it matches or not. For several topics, the last id of the log.
   */
  onCaughtUp?: ((last: EventReference) => void) | undefined
}

interface SourceOptions extends Pick<ForwardOptions, 'match' | 'signal' | 'onCaughtUp' | 'store'> {
  reverse: boolean
  follow: boolean
  /** The most events that the reader needs. Without a query, the source then reads fewer blocks. */
  limit?: number
  /** The reader needs the blocks as they are stored, not copies of the events that match. */
  asStored?: boolean
}

/** Creates readers: checks the arguments, finds positions, opens scans. */
export class Readers {
  readonly #context: ReadersContext
  readonly #scanning = new Set<BlockSource>()

  constructor(context: ReadersContext) {
    this.#context = context
  }

  read(topics: ReadTopics, options: ReadOptions): Reader {
    const { selector, from, reverse, follow, consistency, bounds } = checkRead(topics, options)
    const { signal } = options
    const open = async (): Promise<BlockSource> => {
      this.#context.assertOpen()
      if (consistency === 'linearizable') await this.#context.store.confirm()
      const { match, limit, to } = bounds
      // A read from the end must find that end without waiting.
      const doubt = this.#checkUnit(from) ?? checkIdUnit(this.#context.store, to)
      if (doubt !== undefined) await doubt
      return this.#open(selector, from, { reverse, follow, signal, match, limit })
    }
    const isWhole = from.type === 'start' && bounds.to === undefined && bounds.limit === Infinity
    if (
      selector.type !== 'topic' ||
      !isWhole ||
      reverse ||
      follow ||
      consistency === 'linearizable'
    ) {
      return new Reader(open, bounds)
    }
    return new Reader(open, bounds, (bytesMax = Infinity) =>
      this.#load(selector.topic, bounds.match, signal, bytesMax),
    )
  }

  #load(
    topic: string,
    match: CheckedQuery | undefined,
    signal: ReadOptions['signal'],
    bytesMax: number,
  ): LogEvent[] | Promise<LogEvent[] | undefined> | undefined {
    if (signal?.aborted) return undefined
    const known = this.#inMemory(topic, match)
    if (known !== undefined) return known
    // With many loads in one turn, the later ones would take the much slower way through the thread pool.
    const turn = this.#context.store.root.dueTurn?.()
    if (turn !== undefined) return turn.then(() => this.#load(topic, match, signal, bytesMax))
    const state = this.#context.states.peek(topic)
    if (state && !isShort(state))
      return match && loadAnswer(this.#context, state, match, signal, bytesMax)
    return match === undefined ? loadEvents(this.#context, topic, signal) : undefined
  }

  /** What a decision reads is mostly in memory, because the decision before has read it too. */
  #inMemory(topic: string, match: CheckedQuery | undefined): LogEvent[] | undefined {
    const { states, caches, assertOpen } = this.#context
    assertOpen()
    const state = states.peek(topic)
    if (state === undefined) return undefined
    const firstId = firstKeptId(state)
    if (!isShort(state)) return match && caches.answers.events(state, match, firstId)
    const events = caches.topics.events(state, firstId)
    return match === undefined ? events : events?.filter((event) => matchesEvent(match, event))
  }

  /** Has all readers close their scans, so that the store can drop what these still see. */
  release(): void {
    for (const source of this.#scanning) source.release()
  }

  /**
   * Reads the events after an id that match a query, also dead letters, with the stored blocks. If damaged
   * events may match, it rejects after the others.
   */
  matching(selector: CheckedSelector, match: CheckedQuery | undefined, afterId: bigint): Reader {
    const options = { reverse: false, follow: false, match, asStored: true }
    const open = async (): Promise<RangeSource> =>
      withDamageLast((id) =>
        this.#open(selector, { type: 'id', id: id > afterId ? id : afterId + 1n }, options),
      )
    return new Reader(open, { reverse: false, limit: Infinity, to: undefined, match })
  }

  /** Finds the first event that prevents an append. */
  async firstConflict({ selector, query, after }: CheckedConflict): Promise<LogEvent | undefined> {
    const from = { type: 'id', id: after + 1n } as const
    const open = (): Promise<BlockSource> =>
      this.#open(selector, from, { reverse: false, follow: false, match: query })
    const bounds = {
      reverse: false,
      limit: 1,
      to: undefined,
      match: query,
      withoutCopiesIn: selector,
    }
    return (await new Reader(open, bounds).toArray())[0]
  }

  /** Reads forward. Each iteration calls `begin` to get its start. */
  readFrom(
    selector: CheckedTopics,
    begin: () => Promise<CheckedPosition>,
    { match, signal, onCaughtUp, ...options }: ForwardOptions,
  ): Reader {
    checkSignal(signal)
    const follow = checkBoolean('follow', options.follow)
    const bounds = {
      reverse: false,
      limit: checkLimit(options.limit),
      match,
      withoutCopiesIn: match && selector,
      to: undefined,
    }
    const open = async (): Promise<BlockSource> => {
      this.#context.assertOpen()
      const from = await begin()
      const { limit } = bounds
      return this.#open(selector, from, {
        reverse: false,
        follow,
        signal,
        match,
        limit,
        onCaughtUp,
        store: options.store,
      })
    }
    return new Reader(open, bounds)
  }

  async seek(
    topic: string,
    position: Position,
    options: SeekOptions,
  ): Promise<LogEvent | undefined> {
    const { nearest, from, consistency } = checkSeek(topic, position, options)
    if (consistency === 'linearizable') await this.#context.store.confirm()
    await this.#checkUnit(from)
    if (from.type === 'end') return this.#last(topic)
    const state = await this.#context.states.load(topic)
    const isAhead = from.type === 'sequence' && from.sequence > state.lastSequence
    const id = await (from.type === 'sequence'
      ? this.#find(state, from.sequence)
      : this.#firstId(state, from))
    if (typeof id !== 'bigint') return id
    // An event that has got this id meanwhile has another sequence.
    if (isAhead) return nearest === 'next' ? undefined : this.#previous(state, id - 1n)
    if (nearest === 'next') return this.#next(state, id)
    if (nearest === 'previous') return this.#previous(state, id)
    const [next, previous] = [await this.#next(state, id), await this.#previous(state, id)]
    if (next === undefined || previous === undefined) return next ?? previous
    return next.id - id <= id - previous.id ? next : previous
  }

  async readOne(topic: string, id: bigint): Promise<LogEvent | undefined> {
    const event = await this.#next(await this.#context.states.load(topic), id)
    return event?.id === id ? event : undefined
  }

  /** Finds the place right before the first event at or after a position. */
  async placeBefore(selector: CheckedSelector, position: CheckedPosition): Promise<EventReference> {
    if (position.type === 'id') await this.#checkUnit(position)
    if (selector.type === 'prefix') return { id: this.#idBefore(position), sequence: 0 }
    const state = await this.#context.states.load(selector.topic)
    const { lastId, lastSequence, trimmed } = state
    if (position.type === 'start') return trimmed
    const id = await this.#firstId(state, position)
    const next = id > lastId ? undefined : await this.#next(state, id)
    return next === undefined
      ? { id: lastId, sequence: lastSequence }
      : { id: next.id - 1n, sequence: next.sequence - 1 }
  }

  /** The last id before a position in the log. */
  #idBefore(position: CheckedPosition): bigint {
    const lastId = this.#context.lastId()
    if (position.type === 'end') return lastId
    const id = position.type === 'id' ? position.id : 0n
    return id > lastId ? lastId : id === 0n ? 0n : id - 1n
  }

  /** Returns the lowest id at or after a position. */
  async firstIdAt(topic: string, position: CheckedPosition): Promise<bigint> {
    await this.#checkUnit(position)
    return this.#firstId(await this.#context.states.load(topic), position)
  }

  #checkUnit(position: CheckedPosition): Promise<void> | undefined {
    return position.type === 'id' ? checkIdUnit(this.#context.store, position.id) : undefined
  }

  #open(
    selector: CheckedTopics,
    from: CheckedPosition,
    options: SourceOptions,
  ): Promise<BlockSource> {
    return selector.type === 'topic'
      ? this.#openTopic(selector.topic, from, options)
      : this.#openLog(selector, from, options)
  }

  async #openTopic(
    topic: string,
    from: CheckedPosition,
    options: SourceOptions,
  ): Promise<BlockSource> {
    const { store, states, recent, erased, lastId, assertOpen } = this.#context
    const { reverse, follow, signal, onCaughtUp } = options
    // Events that arrive while the state loads are behind the end.
    const endId = reverse ? beyondAllIds : lastId() + 1n
    // One read finds both the state and the blocks.
    if (from.type !== 'end' && states.peek(topic) === undefined)
      await this.#shortTopic(topic, options)
    const state = await states.load(topic)
    const start =
      from.type === 'sequence' && !reverse
        ? await this.#startAt(state, from.sequence)
        : { firstId: from.type === 'end' ? endId : await this.#firstId(state, from, reverse) }
    return new BlockSource({
      filter: topic,
      ...start,
      follow,
      reverse,
      erased,
      scanning: this.#scanning,
      written: () => store.written(),
      lastId,
      recent,
      signal,
      onCaughtUp: () => {
        const current = states.peek(topic)
        if (current !== undefined) {
          onCaughtUp?.({ id: current.lastId, sequence: current.lastSequence })
        }
      },
      assertOpen,
      scan: async (id, last) => {
        const current = await states.load(topic)
        if (isShort(current)) {
          const blocks = await this.#shortTopic(topic, options)
          // The cache may have dropped the blocks meanwhile, even in the middle of an append.
          if (blocks !== undefined && (blocks.lastId ?? current.trimmed.id) >= current.lastId)
            return new HeldScan(blocks, current, id, reverse)
        }
        return this.#storedScan(current, id, last, options)
      },
    })
  }

  /** Readers share a load, so a view of the store could not count it. */
  #shortTopic(topic: string, { store }: SourceOptions): Promise<JoinedBlocks | undefined> {
    if (store === undefined) return loadShortTopic(this.#context, topic)
    return Promise.resolve(this.#context.caches.topics.peek(topic))
  }

  /**
   * The id of a missing event is only a lower bound: the topic has not reached it, or a trim has overtaken the
   * search while caches still have earlier events. The reader then compares sequences.
   */
  async #startAt(
    state: TopicState,
    sequence: number,
  ): Promise<{ firstId: bigint; firstSequence: number | undefined }> {
    const isFirst = sequence <= Math.min(state.trimmed.sequence + 1, state.lastSequence)
    const found = await this.#find(state, sequence)
    const isExact = isFirst || typeof found !== 'bigint'
    return { firstId: idOf(found), firstSequence: isExact ? undefined : sequence }
  }

  /** `last` is the event that the reader has read before. */
  #storedScan(
    state: TopicState,
    id: bigint,
    last: EventReference | undefined,
    options: SourceOptions,
  ): BlockScan {
    const { caches, lastId } = this.#context
    const { reverse, match, asStored = false, store = this.#context.store } = options
    const needed = neededBlocks(options)
    const scan = (from: bigint, before?: EventReference): BlockScan =>
      reverse
        ? new ReverseTopicScan(store, state, from, { needed })
        : new TopicScan(store, state, from, { before, needed })
    const search = (from: bigint): BlockScan =>
      this.#matchScan(match!, { store, filter: state.topic, id: from, reverse, scan })
    switch (chooseScan(state, { id, hasQuery: match !== undefined, reverse, asStored })) {
      case 'blocks':
        return scan(id, last)
      case 'blocks-then-index':
        return withDetour(scan(id, last), ({ firstId: low, lastId: high }) =>
          search(reverse ? (high < id ? high : id) : low > id ? low : id),
        )
      case 'index':
        return search(id)
      case 'answer':
        return new AnswerScan({
          cache: caches.answers,
          state,
          query: match!,
          lastId: lastId(),
          search,
        })
    }
  }

  async #openLog(
    selector: Exclude<CheckedTopics, { type: 'topic' }>,
    from: CheckedPosition,
    options: SourceOptions,
  ): Promise<BlockSource> {
    const { states, recent, erased, lastId, assertOpen } = this.#context
    const { reverse, follow, signal, match, onCaughtUp, store = this.#context.store } = options
    const needed = neededBlocks(options)
    const first = from.type === 'id' ? from.id : from.type === 'end' ? lastId() + 1n : 0n
    return new BlockSource({
      firstId: reverse && from.type === 'end' ? beyondAllIds : first,
      filter: selector.matches,
      follow,
      reverse,
      erased,
      scanning: this.#scanning,
      written: () => store.written(),
      lastId,
      recent,
      signal,
      onCaughtUp: () => onCaughtUp?.({ id: lastId(), sequence: 0 }),
      assertOpen,
      scan: (id) => {
        const scan = (start: bigint): BlockScan =>
          new LogScan(store, selector.matches, start, {
            reverse,
            needed,
            asStored: options.asStored,
          })
        if (match !== undefined) {
          return this.#matchScan(match, { store, filter: selector.matches, id, reverse, scan })
        }
        if (selector.type === 'prefix' && selector.prefix === '') return scan(id)
        return new PrefixScan({ store, states, selector, id, lastId: lastId(), reverse, needed })
      },
    })
  }

  #matchScan(
    match: CheckedQuery,
    { store, filter, id, reverse, scan }: Omit<MatchScanOptions, 'states' | 'cache' | 'search'>,
  ): MatchScan {
    const { states, labels, caches } = this.#context
    const search = new LabelSearch(store, labels, match)
    return new MatchScan({ store, states, cache: caches.blocks, search, filter, id, reverse, scan })
  }

  async #firstId(state: TopicState, position: CheckedPosition, reverse = false): Promise<bigint> {
    switch (position.type) {
      case 'start':
        return 0n
      case 'end':
        return this.#context.lastId() + 1n
      case 'id':
        return position.id
      case 'sequence': {
        // The id behind the end may go to the first event of an append meanwhile.
        const back = reverse && position.sequence > state.lastSequence ? 1n : 0n
        const found = await this.#find(state, position.sequence)
        // Among damaged events, the id is only a lower bound. A cache may still have them, so this reports the damage.
        const isStored = back === 0n && position.sequence > state.trimmed.sequence
        if (reverse && isStored && typeof found === 'bigint') await this.#next(state, found)
        return idOf(found) - back
      }
      case 'cursor': {
        const record = await this.#context.cursors.read(state.topic, position.consumer)
        // A forward read gets the events that are not handled yet, a reverse read those that are.
        return record === undefined ? 0n : record.id + (reverse ? 0n : 1n)
      }
    }
  }

  #find(state: TopicState, sequence: number): Promise<LogEvent | bigint> {
    checkNoTime(sequence, state)
    return findSequence(this.#context.store, state, this.#context.intervalNs, sequence)
  }

  async #next(state: TopicState, id: bigint): Promise<LogEvent | undefined> {
    if (id > state.lastId) return undefined
    const scan = new TopicScan(this.#context.store, state, id, { needed: 1 })
    const [range] = await onceOf(scan)
    return range?.first(1).events()[0]
  }

  async #previous(state: TopicState, id: bigint): Promise<LogEvent | undefined> {
    const scan = new ReverseTopicScan(this.#context.store, state, id, { needed: 1 })
    const [range] = await onceOf(scan)
    return range?.last(1).events()[0]
  }

  async #last(topic: string): Promise<LogEvent | undefined> {
    return this.#previous(await this.#context.states.load(topic), beyondAllIds)
  }
}

/** Each block has at least one event. With a query, most events may not match. */
function neededBlocks({ match, limit }: SourceOptions): number | undefined {
  return match === undefined ? limit : undefined
}
