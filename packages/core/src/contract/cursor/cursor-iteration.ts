/**
 * One iteration of a cursor's reader, which passes on the events of a plain reader. When the same cursor object seeks
 * or starts another read, its `ReadFence` either makes the iteration skip ahead or fences it. A fenced iteration
 * rejects with GOETHE_FENCED in place of its next event.
 *
 * The *plain reader* is an ordinary read of the log, which begins after the cursor's position. The iteration replaces
 * it after a forward seek, and when events that the program must not get have used up its limit.
 */
import type { AbortSignalLike } from '../api/abort-signal.js'
import type { EventReference } from '../api/cursor-api.js'
import type { LogEvent } from '../api/log-event.js'
import type { EventReader } from '../api/read-api.js'
import { abortedError } from '../errors.js'
import { type EventBatches, EventIterator } from '../read/event-iterator.js'
import type { Reader } from '../read/reader.js'
import { overtakenReadError } from './cursor-errors.js'
import type { CursorName } from './cursor-name.js'
import type { Gap, GapWatch } from './missed-events.js'
import { type ExactTarget, type FencedRead, type ReadFence, isBefore } from './read-fence.js'

export interface ReadStart {
  /** Reading continues after this event. */
  readonly start: EventReference
  /** Checks each batch for events that the cursor has missed. */
  readonly watch: GapWatch | undefined
}

/** What the iterations of one `cursor.read` have in common. */
export interface CursorRead {
  readonly cursor: CursorName
  readonly fence: ReadFence
  readonly limit: number
  readonly follow: boolean
  readonly signal: AbortSignalLike | undefined
  /** Selects the events of the plain reader that the program must not get. */
  readonly skips: ((event: LogEvent) => boolean) | undefined
  /** Selects the event before which the read ends. */
  readonly endsAt: ((event: LogEvent) => boolean) | undefined
  /** Returns a reader of the events after the one that `begin` returns. */
  open(begin: () => Promise<EventReference>, limit: number): EventReader
  /**
   * Takes over the cursor. A reader repeats that after an outage, or if a concurrent trim has left a gap in its result.
   */
  begin(iteration: FencedRead, isRepeated: boolean): Promise<ReadStart>
  /** Finds where reading continues after a seek beyond this event. */
  resume(last: EventReference, iteration: FencedRead): Promise<ReadStart>
  isClosed(): boolean
  /** Throws GOETHE_CLOSED or GOETHE_ABORTED. */
  throwIfClosedOrAborted(): void
}

type Step = IteratorResult<LogEvent[], undefined>

export class CursorIteration implements FencedRead, AsyncIterableIterator<LogEvent[]> {
  hasEnded = false
  readonly #read: CursorRead
  readonly #onEnd: () => void
  #reader: EventReader
  #batches: EventBatches | undefined
  #singles: EventIterator | undefined
  #last: EventReference | undefined
  #watch: GapWatch | undefined
  /** The gap that `#watch` has found. The iteration returns the intact events before it, and then rejects. */
  #gap: Gap | undefined
  #hasBegun = false
  /** What has fenced the iteration: another read of the cursor object, or a seek or a deletion (`move`). */
  #fencedBy: 'read' | 'move' | undefined
  /** A forward seek, after which the iteration needs a new reader. */
  #pendingSeek: Promise<unknown> | undefined
  /** True from such a seek until the next event. */
  #hasSkippedAhead = false
  /** Resolves when `ReadFence` has decided whether a seek fences this iteration. */
  #fenceDecision: Promise<unknown> | undefined
  /** Fetched events that `rewind` has given back. They come before those of the plain reader. */
  #unread: LogEvent[] = []
  /** How many more events the limit allows. */
  #left: number
  /** The last event of a reader with a limit, if skipped events have used a part of that limit. */
  #continueAfter: EventReference | undefined
  /** True if the iteration has replaced such a reader with one that has no limit. */
  #isUnlimited = false
  /** True once the plain reader has supplied the event of `endsAt`. */
  #isAtEnd = false
  /** Serialises concurrent calls of `next`. */
  #previousCall: Promise<unknown> | undefined

  constructor(read: CursorRead, onEnd: () => void) {
    this.#read = read
    this.#onEnd = onEnd
    this.#left = read.limit
    this.#reader = read.open(() => this.#begin(), read.limit)
  }

  get last(): EventReference | undefined {
    return this.#singles?.last ?? this.#last
  }

  get signal(): AbortSignalLike | undefined {
    return this.#read.signal
  }

  get givesArrays(): boolean {
    return this.#singles === undefined
  }

  fence(by: 'read' | 'move'): void {
    if (this.#fencedBy !== 'move') this.#fencedBy = by
    // Wake a live read now, because its next event may never come.
    if (this.#read.follow) this.#stopReader()
  }

  skipTo(target: ExactTarget, move: Promise<unknown>): void {
    const { id, sequence } = this.last!
    // A seek that skips only the current event needs no new reader.
    if (!this.#hasSkippedAhead && !isBefore({ id: id + 1n, sequence: sequence + 1 }, target)) return
    this.#hasSkippedAhead = true
    // The caller of `seek` gets its error.
    this.#pendingSeek = move.catch(() => undefined)
    this.#stopReader()
  }

  waitFor(decision: Promise<void>): void {
    this.#fenceDecision = Promise.all([this.#fenceDecision, decision]).then(() => undefined)
  }

  singleEvents(): AsyncIterableIterator<LogEvent> {
    return (this.#singles = new EventIterator(this, this.#onEnd))
  }

  async toArray(): Promise<LogEvent[]> {
    try {
      // The plain reader does not know `endsAt`, so its own `toArray` would read the whole rest of the topics.
      const events = await (this.#read.endsAt ? this.#addRest([]) : this.#readAll())
      await this.#fenceDecision
      // Reading a page twice is harmless. So another read fences `toArray` only with `follow`, and a move always does.
      if (this.#fencedBy === 'move' || this.#read.follow) this.#assertNotFenced()
      return this.#markDelivered(events)
    } finally {
      this.hasEnded = true
      this.#onEnd()
    }
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  next(): Promise<Step> {
    const step = this.#previousCall?.then(() => this.#take()) ?? this.#take()
    this.#previousCall = step.catch(() => undefined)
    return step
  }

  async return(): Promise<Step> {
    this.hasEnded = true
    this.#unread = []
    this.#onEnd()
    await this.#reader.close()
    return { done: true, value: undefined }
  }

  /** If this is true, `EventIterator` passes the rest of its batch to `rewind` instead of delivering it. */
  get isStale(): boolean {
    return (
      this.#batches?.isStale ||
      this.hasEnded ||
      (this.#fencedBy ?? this.#pendingSeek ?? this.#fenceDecision) !== undefined ||
      this.#read.isClosed()
    )
  }

  rewind(unread: readonly LogEvent[]): void {
    this.#left += unread.length
    if (this.#batches?.isStale) {
      this.#batches.rewind?.(unread)
      this.#isAtEnd &&= unread.length === 0
    } else this.#unread = unread.slice()
  }

  async #begin(): Promise<EventReference> {
    const isRepeated = this.#hasBegun
    this.#hasBegun = true
    const { start, watch } = await this.#read.begin(this, isRepeated)
    this.#watch = watch
    return (this.#last = start)
  }

  /** Returns the next batch. A fenced read that can have no further event ends without an error. */
  async #take(): Promise<Step> {
    try {
      // A seek within the last batch counts as a rewind now, unless a commit has shown that it was a skip.
      if (this.givesArrays) this.#read.fence.noteArrayDone(this)
      const events = await this.#fetch()
      if (this.hasEnded) return { done: true, value: undefined }
      if (events.length > 0 || (this.#read.follow && this.#left > 0 && !this.#isAtEnd))
        this.#assertNotFenced()
      if (events.length === 0) return await this.return()
      this.#read.throwIfClosedOrAborted()
      return { done: false, value: this.#markDelivered(events) }
    } catch (error) {
      await this.return()
      throw error
    }
  }

  async #readAll(): Promise<LogEvent[]> {
    const all = await this.#reader.toArray()
    if (this.#pendingSeek !== undefined && !this.hasEnded) {
      this.#reopen()
      return await this.#readAll()
    }
    const gap = await this.#findGap(all, all.length < this.#left)
    if (gap !== undefined) throw gap.error
    const events = this.#withoutSkipped(all)
    if (events.length === all.length || all.length < this.#left) return events
    this.#continueWithoutLimit()
    return await this.#addRest(events)
  }

  /**
   * Checks whether a trim has removed events before or among these. `isShort` is true if the plain reader has ended
   * before the limit. That is also so if this iteration has closed it.
   */
  #findGap(events: readonly LogEvent[], isShort: boolean): ReturnType<GapWatch> {
    const isStopped =
      this.hasEnded ||
      this.#pendingSeek !== undefined ||
      (this.#read.follow && this.#fencedBy !== undefined)
    // True if the log's check for trims at the start of the read also holds for these events.
    const isCovered = (this.#reader as Partial<Reader>).isCovered?.() === true
    return this.#watch?.(events, { isCovered, isLast: isShort && !isStopped })
  }

  #beforeEnd(events: LogEvent[]): LogEvent[] {
    const { endsAt } = this.#read
    const index = endsAt === undefined ? -1 : events.findIndex(endsAt)
    this.#isAtEnd = index >= 0
    return this.#isAtEnd ? events.slice(0, index) : events
  }

  #withoutSkipped(all: LogEvent[]): LogEvent[] {
    const { skips } = this.#read
    if (skips === undefined || all.length === 0) return all
    const events = all.filter((event) => !skips(event))
    if (this.#isUnlimited) return events.slice(0, this.#left)
    const isShort = events.length < all.length || this.#continueAfter !== undefined
    if (isShort && this.#left < Infinity) this.#continueAfter = all.at(-1)
    return events
  }

  /** Continues after a reader whose limit has counted skipped events. Many more of those may follow. */
  #continueWithoutLimit(): void {
    const last = this.#continueAfter!
    this.#continueAfter = this.#batches = undefined
    this.#isUnlimited = true
    this.#reader = this.#read.open(() => Promise.resolve(last), Infinity)
  }

  /** Adds the events that `toArray` lacks for its limit. */
  async #addRest(events: LogEvent[]): Promise<LogEvent[]> {
    const limit = this.#left
    try {
      while ((this.#left = limit - events.length) > 0) {
        const more = await this.#fetch()
        if (more.length === 0) break
        for (const event of more) events.push(event)
      }
      return events
    } finally {
      await this.#reader.close()
    }
  }

  /** Returns no events at the end. */
  async #fetch(): Promise<LogEvent[]> {
    while (!this.hasEnded && !(this.#read.follow && this.#fencedBy)) {
      if (this.#pendingSeek !== undefined) this.#reopen()
      let events = this.#unread.splice(0)
      if (events.length === 0) {
        if (this.#isAtEnd || (this.#isUnlimited && this.#left === 0)) return []
        if (this.#gap !== undefined) throw this.#gap.error
        this.#batches ??= this.#reader.batches() as EventBatches
        events = (await this.#batches.next()).value ?? []
        this.#gap = await this.#findGap(events, events.length === 0 && this.#left > 0)
        if (this.#gap?.intactCount === 0) continue
        if (this.#gap !== undefined) events = events.slice(0, this.#gap.intactCount)
        const isEnd = events.length === 0
        if (isEnd && this.#continueAfter !== undefined && !this.hasEnded) {
          this.#continueWithoutLimit()
          continue
        }
        events = this.#beforeEnd(this.#withoutSkipped(events))
        if (!isEnd && events.length === 0) continue
      }
      const decision = this.#fenceDecision
      this.#fenceDecision = undefined
      if (decision !== undefined) await decision
      if (this.#pendingSeek === undefined) return events
    }
    return []
  }

  #reopen(): void {
    const move = this.#pendingSeek
    this.#pendingSeek = this.#batches = this.#gap = this.#continueAfter = undefined
    this.#isUnlimited = this.#isAtEnd = false
    this.#unread = []
    this.#reader = this.#read.open(async () => {
      await move
      const { start, watch } = await this.#read.resume(this.last!, this)
      this.#watch = watch
      return start
    }, this.#left)
  }

  #stopReader(): void {
    this.#reader.close().catch(() => undefined)
  }

  #markDelivered(events: LogEvent[]): LogEvent[] {
    this.#left -= events.length
    this.#hasSkippedAhead = false
    if (this.givesArrays) this.#last = events.at(-1) ?? this.#last
    return events
  }

  #assertNotFenced(): void {
    if (this.#fencedBy === undefined) return
    const { cursor, signal } = this.#read
    // A program may abort its loop and then move or delete the cursor, so the abort takes precedence.
    throw signal?.aborted ? abortedError(signal) : overtakenReadError(cursor, this.#fencedBy)
  }
}
