import type { CheckedQuery } from '../arguments/event-query.js'
import type { CheckedTopics } from '../arguments/position.js'
import type { EventReader } from '../api/read-api.js'
import { ownEvents } from '../format/own-events.js'
import type { BlockRange } from '../format/block-range.js'
import type { LogEvent } from '../api/log-event.js'
import { damagedRangeOf } from '../errors.js'
import { foldBufferBytesMax, foldBufferEventsMax } from '../tuning.js'
import { EventIterator } from './event-iterator.js'

/** The limits of one iteration, except its start. */
export interface ReaderBounds {
  reverse: boolean
  limit: number
  /** Undefined if all events match. */
  match?: CheckedQuery | undefined
  /** With `match`: leaves out dead letters of other events in these topics. */
  withoutCopiesIn?: CheckedTopics | undefined
  /**
   * Exclusive end: stops before events with this id or a higher one (in reverse: this id or a lower
   * one).
   */
  to: bigint | undefined
}

/** Events in ascending order, which a reader cuts to its bounds: a part of a block, or a page of rows. */
export interface EventRange<Self> {
  readonly count: number
  readonly lastId: bigint
  /** The bytes that stay in memory while a program keeps the events. */
  readonly heldBytes: number
  /** True if the log keeps the events or their bytes. Readers then get copies. */
  readonly isShared: boolean
  events(): LogEvent[]
  within(firstId: bigint, lastId: bigint): Self
  matching(query: CheckedQuery): Self
  withoutCopies(topics: CheckedTopics): Self
  first(count: number): Self
  last(count: number): Self
}

interface AnyRange extends EventRange<AnyRange> {}

/** The source of the events for one iteration: the embedded log's store, a server, or a database. */
export interface RangeSource<Range = BlockRange> {
  /** Returns at least one range, or undefined at the end. */
  next(): Promise<Range[] | undefined>
  close(): Promise<void>
  /** True if the ranges that it returned last may have events that were erased since. */
  readonly isStale?: boolean
  /** True if a trim has overtaken the source, so that its ranges may have a gap. */
  readonly isTorn?: boolean
  /** Continues with an event that it has returned before. Needed with `isStale`. */
  rewind?(id: bigint): void
}

/** Opens the source for one iteration; rejects if the position cannot be found. */
export type OpenSource<Range = BlockRange> = () => Promise<RangeSource<Range>>

/** Takes the events of a long read in parts. Removals may overtake such a read, and it does not begin again. */
export interface Drain {
  /** Resolves to false to end the read. */
  take(events: LogEvent[]): Promise<boolean>
}

/** The trims, redactions and deletions of an embedded log. */
export interface RemovalFeed {
  listener: { noteRemoval(topic: string, isErasure: boolean): void; clear(): void } | undefined
  /** False if a read may have met a removal that the store has not reported yet. `settle` waits for that. */
  readonly isSettled: boolean
  settle(): Promise<void>
  mark(): number
  /** False only if these topics have lost nothing since the mark. */
  hasSince(mark: number, topics: CheckedTopics): boolean
}

/** Small blocks are joined into arrays of up to this many events. */
const batchEvents = 256

export class Reader<
  Event extends LogEvent = LogEvent,
  Range extends EventRange<Range> = BlockRange,
> implements EventReader<Event> {
  /** True once `blocks` has ended after a trim has overtaken it. Its blocks may have a gap. */
  hasTornBlocks?: boolean
  /** Only for `decide`, `fold` and the event store for Emmett. */
  removals?: RemovalFeed
  readonly #open: OpenSource<Range>
  readonly #bounds: ReaderBounds
  readonly #running = new Set<{ return?(): Promise<unknown> }>()

  constructor(open: OpenSource<Range>, bounds: ReaderBounds, _unused?: unknown) {
    this.#open = open
    this.#bounds = bounds
  }

  [Symbol.asyncIterator](): AsyncIterableIterator<Event> {
    const iterator = new EventIterator(this.#batches(false), () => this.#running.delete(iterator))
    this.#running.add(iterator)
    return iterator as AsyncIterableIterator<Event>
  }

  batches(): AsyncIterableIterator<Event[]> {
    const iterator = this.#batches(true, () => this.#running.delete(iterator))
    this.#running.add(iterator)
    return iterator as AsyncIterableIterator<Event[]>
  }

  async close(): Promise<void> {
    await Promise.all(Array.from(this.#running, async (iterator) => iterator.return?.()))
  }

  /** Returns the stored blocks, with the part of each that belongs to the read. */
  async *blocks(): AsyncGenerator<Range[]> {
    const ranges = this.#ranges()
    try {
      for (let next = await ranges.next(); next !== undefined; next = await ranges.next()) {
        yield next
      }
      this.hasTornBlocks = ranges.wasTorn
    } finally {
      await ranges.close()
    }
  }

  /** @deprecated Returns undefined. Use `toArray` or `blocks`. */
  load(_bytesMax: number): LogEvent[] | undefined | Promise<LogEvent[] | undefined> {
    return undefined
  }

  /** `drain` is only for `decide` and `fold`. The result then has the events that it has not taken. */
  toArray(drain: Drain | undefined): Promise<Event[]>
  toArray(): Promise<Event[]>
  async toArray(drain?: Drain): Promise<Event[]> {
    const ranges = this.#ranges()
    const running = { return: () => ranges.close() }
    this.#running.add(running)
    try {
      const all: LogEvent[] = []
      let bytes = 0
      let isDrained = false
      for (let next = await ranges.next(); next !== undefined; next = await ranges.next()) {
        const count = all.length
        for (const range of next) {
          addEvents(all, range, this.#bounds.reverse)
          bytes += range.heldBytes
          if (
            drain?.take !== undefined &&
            (all.length > foldBufferEventsMax || bytes > foldBufferBytesMax)
          ) {
            isDrained = true
            bytes = 0
            if (!(await drain.take(all.splice(0)))) return await ranges.close().then(() => [])
          }
        }
        if (isDrained || !ranges.isStale || all.length === count) continue
        // An erasure has overtaken this step.
        ranges.rewind(all[count]!.id, all.length - count)
        all.length = count
      }
      // If a trim has overtaken this read, it may have a gap, so it begins again.
      return ranges.wasTorn && !isDrained ? await this.toArray(drain) : (all as Event[])
    } finally {
      this.#running.delete(running)
    }
  }

  #batches(handedOut: boolean, onEnd?: () => void): BatchIterator {
    return new BatchIterator(this.#ranges(), this.#bounds.reverse, handedOut, onEnd)
  }

  #ranges(): BoundedRanges<Range> {
    return new BoundedRanges(this.#open, this.#bounds)
  }
}

function addEvents(all: LogEvent[], range: AnyRange, reverse: boolean): void {
  const events = range.isShared ? ownEvents(range.events()) : range.events()
  if (reverse) for (let at = events.length - 1; at >= 0; at--) all.push(events[at]!)
  else for (let at = 0; at < events.length; at++) all.push(events[at]!)
}

/** The ranges of a source within the bounds of a read. */
class BoundedRanges<Range extends EventRange<Range>> {
  readonly #open: OpenSource<Range>
  readonly #bounds: ReaderBounds
  #source: RangeSource<Range> | undefined
  #left: number
  #ended = false
  #hasReachedEnd = false
  /** Set when the source has ended by itself. */
  wasTorn = false

  constructor(open: OpenSource<Range>, bounds: ReaderBounds) {
    this.#open = open
    this.#bounds = bounds
    this.#left = bounds.limit
  }

  async next(): Promise<Range[] | undefined> {
    while (!this.#ended && !this.#hasReachedEnd && this.#left > 0) {
      try {
        this.#source ??= await this.#open()
        if (this.#ended) break
        const ranges = await this.#source.next()
        if (ranges === undefined) break
        const bounded = this.#bound(ranges)
        if (bounded.length > 0) return bounded
      } catch (error) {
        if (this.#endsBefore(error)) break
        await this.close()
        throw error
      }
    }
    this.wasTorn = this.#source?.isTorn === true
    await this.close()
    return undefined
  }

  async close(): Promise<void> {
    this.#ended = true
    const source = this.#source
    this.#source = undefined
    await source?.close()
  }

  /** True if the error is about damaged events beyond the end of the read. */
  #endsBefore(error: unknown): boolean {
    const { to, reverse } = this.#bounds
    const damaged = damagedRangeOf(error)
    if (to === undefined || damaged === undefined || this.#source === undefined) return false
    return reverse ? damaged.lastId <= to : damaged.firstId >= to
  }

  get isStale(): boolean {
    return this.#source?.isStale === true
  }

  /** Returns the last `count` events once more, as they are now. The first of them has this id. */
  rewind(id: bigint, count: number): void {
    this.#source?.rewind?.(id)
    this.#left += count
    this.#hasReachedEnd = false
  }

  #bound(ranges: Range[]): Range[] {
    const { to, reverse, limit, match, withoutCopiesIn } = this.#bounds
    if (to === undefined && limit === Infinity && match === undefined) return ranges
    const bounded: Range[] = []
    for (const range of ranges) {
      let part =
        to === undefined
          ? range
          : reverse
            ? range.within(to + 1n, range.lastId)
            : range.within(0n, to - 1n)
      if (part.count < range.count) this.#hasReachedEnd = true
      if (match !== undefined) part = part.matching(match)
      if (withoutCopiesIn !== undefined) part = part.withoutCopies(withoutCopiesIn)
      if (part.count > this.#left) part = reverse ? part.last(this.#left) : part.first(this.#left)
      if (part.count > 0) bounded.push(part)
      this.#left -= part.count
      if (this.#ended || this.#hasReachedEnd || this.#left === 0) break
    }
    return bounded
  }
}

class BatchIterator implements AsyncIterableIterator<LogEvent[]> {
  readonly #ranges: BoundedRanges<AnyRange>
  readonly #reverse: boolean
  readonly #handedOut: boolean
  readonly #onEnd: (() => void) | undefined
  #pending: AnyRange[] = []
  #at = 0
  /** Overlapping calls of next() are answered one after the other. */
  #turn: Promise<unknown> | undefined

  /** `handedOut`: callers receive the arrays and may change them, so they get copies. */
  constructor(
    ranges: BoundedRanges<AnyRange>,
    reverse: boolean,
    handedOut: boolean,
    onEnd?: () => void,
  ) {
    this.#ranges = ranges
    this.#reverse = reverse
    this.#handedOut = handedOut
    this.#onEnd = onEnd
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  next(): Promise<IteratorResult<LogEvent[], undefined>> {
    const turn = this.#turn === undefined ? this.#take() : this.#turn.then(() => this.#take())
    const settled = turn.then(
      () => undefined,
      () => undefined,
    )
    this.#turn = settled
    return turn
  }

  async return(): Promise<IteratorResult<LogEvent[], undefined>> {
    await this.#end()
    return { done: true, value: undefined }
  }

  get isStale(): boolean {
    return this.#ranges.isStale
  }

  /** Drops what was read ahead, to read it again. `unread` is the rest of the last array. */
  rewind(unread: readonly LogEvent[] = []): void {
    const pending = this.#pending.splice(this.#at)
    const first = unread[0] ?? (pending[0] && this.#events(pending[0])[0])
    const count = pending.reduce((sum, range) => sum + range.count, unread.length)
    if (first !== undefined) this.#ranges.rewind(first.id, count)
  }

  async #take(): Promise<IteratorResult<LogEvent[], undefined>> {
    try {
      if (this.isStale) this.rewind()
      if (this.#at === this.#pending.length) {
        const ranges = await this.#ranges.next()
        if (ranges === undefined) return await this.return()
        this.#pending = ranges
        this.#at = 0
      }
      return { done: false, value: this.#batch() }
    } catch (error) {
      await this.#end()
      throw error
    }
  }

  #end(): Promise<void> {
    this.#pending = []
    this.#at = 0
    this.#onEnd?.()
    return this.#ranges.close()
  }

  #batch(): LogEvent[] {
    const from = this.#at
    const events = this.#joined()
    for (let at = from; at < this.#at; at++) {
      if (this.#pending[at]!.isShared) return ownEvents(events)
    }
    return events
  }

  #joined(): LogEvent[] {
    const first = this.#events(this.#pending[this.#at++]!)
    if (first.length >= batchEvents || this.#at === this.#pending.length) return first
    const events = first.slice()
    while (this.#at < this.#pending.length) {
      const range = this.#pending[this.#at]!
      if (events.length + range.count > batchEvents) break
      for (const event of this.#events(range)) events.push(event)
      this.#at++
    }
    return events
  }

  #events(range: AnyRange): LogEvent[] {
    const events = range.events()
    // All readers of a block share the array of its decoded events, so it must not change.
    if (this.#reverse) return events.slice().reverse()
    return this.#handedOut ? events.slice() : events
  }
}
