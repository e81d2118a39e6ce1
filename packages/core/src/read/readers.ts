import type { EventReference } from '../api/cursor-api.js'
import type { Position, ReadOptions, SeekOptions, ReadTopics } from '../api/read-api.js'
import { checkBoolean, checkSignal } from '../arguments/arguments.js'
import type { CheckedConflict } from '../append/append-part.js'
import type { CheckedQuery } from '../arguments/event-query.js'
import { BlockSource } from './block-source.js'
import type { CursorStore } from '../cursor/cursor-store.js'
import type { LogEvent } from '../api/log-event.js'
import {
  type CheckedPosition,
  type CheckedSelector,
  type CheckedTopics,
  beyondAllIds,
  checkNoTime,
} from '../arguments/position.js'
import { checkLimit, checkRead, checkSeek } from './read-options.js'
import { type RangeSource, Reader, type RemovalFeed } from './reader.js'
import type { Recent } from '../state/recent.js'
import type { Store } from '../store/store.js'
import { findSequence, idOf } from './time-index.js'
import { topicRecords } from './topic-catalog.js'
import type { LabelIndex } from '../labels/label-index.js'
import { type ScanNeeds, Scans } from './scans.js'
import { ReverseTopicScan, TopicScan, firstKeptId, onceOf } from './topic-scan.js'
import { type TopicState, type TopicStates, isShort } from '../state/topic-state.js'
import { withDamageLast } from './damage-detours.js'
import { checkIdUnit } from './id-units.js'
import type { ErasedTopics } from '../state/erased-topics.js'

interface ReadersContext {
  store: Store
  states: TopicStates
  recent: Recent
  erased: ErasedTopics
  removals: RemovalFeed
  cursors: CursorStore
  labels: LabelIndex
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

/** Creates readers: checks the arguments, and finds positions. */
export class Readers {
  readonly #context: ReadersContext
  readonly #scanning = new Set<BlockSource>()
  readonly #scans: Scans

  constructor(context: ReadersContext) {
    this.#context = context
    this.#scans = new Scans(context)
  }

  read(topics: ReadTopics, options: ReadOptions): Reader {
    const { selector, from, reverse, follow, consistency, bounds } = checkRead(topics, options)
    const { signal } = options
    const { store, assertOpen } = this.#context
    const { match, limit, to } = bounds
    const openLocal = (): Promise<BlockSource> => {
      const source = { reverse, follow, signal, match, limit }
      // A read from the end must find that end without waiting.
      const doubt = this.#checkUnit(from) ?? checkIdUnit(store, to)
      return (
        doubt?.then(() => this.#open(selector, from, source)) ?? this.#open(selector, from, source)
      )
    }
    const open = (): Promise<BlockSource> => {
      assertOpen()
      return consistency === 'linearizable' ? store.confirm().then(openLocal) : openLocal()
    }
    const reader = new Reader(open, bounds)
    reader.removals = this.#context.removals
    return reader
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
  async placeBefore(selector: CheckedTopics, position: CheckedPosition): Promise<EventReference> {
    if (position.type === 'id') await this.#checkUnit(position)
    if (selector.type !== 'topic') return { id: this.#idBefore(position), sequence: 0 }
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
    const needs = needsOf(options, store)
    // Events that arrive while the state loads are behind the end.
    const endId = reverse ? beyondAllIds : lastId() + 1n
    const state = states.loadNow(topic) ?? (await states.load(topic))
    const knownId = from.type === 'start' ? 0n : from.type === 'end' ? endId : undefined
    const start =
      from.type === 'sequence' && !reverse
        ? await this.#startAt(state, from.sequence)
        : {
            firstId: knownId ?? (await this.#firstId(state, from, reverse)),
            firstSequence: undefined,
          }
    return new BlockSource({
      filter: topic,
      // An iterator reads a long topic at one moment.
      trimmedId:
        follow || (options.match === undefined && !isShort(state))
          ? undefined
          : () => (states.peek(topic) ?? state).trimmed.id,
      // Without a query, the sequences show a gap.
      storedTrim:
        follow || reverse || options.match === undefined
          ? undefined
          : () => this.#storedTrim(topic),
      firstId: start.firstId,
      firstSequence: start.firstSequence,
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
      scan: (id, last) => {
        const current = states.peek(topic)
        if (current !== undefined) return this.#scans.ofTopic(current, id, last, needs)
        return states.load(topic).then((loaded) => this.#scans.ofTopic(loaded, id, last, needs))
      },
    })
  }

  /** The store may show a write before it reports it. A member of a cluster cannot tell when one is under way. */
  #storedTrim(topic: string): Promise<bigint> | undefined {
    const { store } = this.#context
    if (!store.isDeleting && store.root.localCopy === undefined) return undefined
    return topicRecords(store, [topic]).then((records) => {
      const record = records.get(topic)
      return record === undefined ? 0n : firstKeptId({ record, trimmed: record.trimmed }) - 1n
    })
  }

  /**
   * The id of a missing event is only a lower bound: the topic has not reached it, or a trim has overtaken the
   * search. The reader then compares sequences.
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

  async #openLog(
    selector: Exclude<CheckedTopics, { type: 'topic' }>,
    from: CheckedPosition,
    options: SourceOptions,
  ): Promise<BlockSource> {
    const { store, recent, erased, lastId, assertOpen } = this.#context
    const { reverse, follow, signal, onCaughtUp } = options
    const needs = needsOf(options, store)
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
      scan: (id) => this.#scans.ofLog(selector, id, needs),
    })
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
        // Among damaged events, the id is only a lower bound. This reports the damage.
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

function needsOf(options: SourceOptions, store: Store): ScanNeeds {
  const { match, reverse, limit, asStored = false } = options
  return { store: options.store ?? store, match, reverse, limit, asStored }
}
