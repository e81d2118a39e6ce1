/** One iteration of a cursor's reader. It passes on the events of a plain reader, and obeys the object's `ReadFence`. */
import type { AbortSignalLike } from '../api/abort-signal.js'
import type { EventReference } from '../api/cursor-api.js'
import type { LogEvent } from '../api/log-event.js'
import type { EventReader, Position } from '../api/read-api.js'
import { abortedError } from '../errors.js'
import { type EventBatches, EventIterator } from '../read/event-iterator.js'
import { overtakenReadError } from './cursor-errors.js'
import type { CursorName } from './cursor-name.js'
import type { Damage, GapWatch } from './missed-events.js'
import { type FencedRead, type ReadFence, isBefore } from './read-fence.js'

export interface ReadStart {
  /** Reading continues after this event. */
  readonly start: EventReference
  readonly watch: GapWatch | undefined
}

/** What the iterations of one `cursor.read` have in common. */
export interface CursorRead {
  readonly cursor: CursorName
  readonly fence: ReadFence
  readonly limit: number
  readonly follow: boolean
  readonly signal: AbortSignalLike | undefined
  /** Returns a reader of the events after the one that `begin` returns. */
  open(begin: () => Promise<EventReference>, limit: number): EventReader
  /** Takes over the cursor. A reader repeats that after an outage, or if a trim has torn its result. */
  begin(iteration: FencedRead, isRepeated: boolean): Promise<ReadStart>
  /** Finds where a seek beyond this event has ended. */
  resume(last: EventReference): Promise<ReadStart>
  isClosed(): boolean
  /** Throws GOETHE_CLOSED or GOETHE_ABORTED. */
  assertGoingOn(): void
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
  /** The iteration rejects with this after the events before it. */
  #damage: Damage | undefined
  #hasBegun = false
  #fencedBy: 'read' | 'move' | undefined
  /** A seek ahead, after which the iteration needs a new reader. */
  #skip: Promise<unknown> | undefined
  /** True from such a seek until the next event. */
  #isAhead = false
  #decision: Promise<unknown> | undefined
  #unread: LogEvent[] = []
  /** How many more events the limit allows. */
  #left: number
  /** Overlapping calls of `next` are answered one after the other. */
  #turn: Promise<unknown> | undefined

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
    // A waiting loop must learn of it now, because its next event may never come.
    if (this.#read.follow) this.#stopReader()
  }

  skipTo(target: Position, move: Promise<unknown>): void {
    const { id, sequence } = this.last!
    // The usual skip of the present event keeps the reader.
    if (!this.#isAhead && !isBefore({ id: id + 1n, sequence: sequence + 1 }, target)) return
    this.#isAhead = true
    // The caller of `seek` gets its error.
    this.#skip = move.catch(() => undefined)
    this.#stopReader()
  }

  waitFor(decision: Promise<void>): void {
    this.#decision = Promise.all([this.#decision, decision]).then(() => undefined)
  }

  singleEvents(): AsyncIterableIterator<LogEvent> {
    return (this.#singles = new EventIterator(this, this.#onEnd))
  }

  async toArray(): Promise<LogEvent[]> {
    try {
      const events = await this.#reader.toArray()
      if (this.#skip !== undefined && !this.hasEnded) {
        this.#reopen()
        return await this.toArray()
      }
      const damage = await this.#watch?.(events)
      if (damage !== undefined) throw damage.error
      await this.#decision
      // Two reads of one page do no harm, so only a move fences an array that does not wait.
      if (this.#fencedBy === 'move' || this.#read.follow) this.#assertNotFenced()
      return this.#handOut(events)
    } finally {
      this.hasEnded = true
      this.#onEnd()
    }
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  next(): Promise<Step> {
    const step = this.#turn?.then(() => this.#take()) ?? this.#take()
    this.#turn = step.catch(() => undefined)
    return step
  }

  async return(): Promise<Step> {
    this.hasEnded = true
    this.#unread = []
    this.#onEnd()
    await this.#reader.close()
    return { done: true, value: undefined }
  }

  /** If this is true, `EventIterator` gives back the rest of its array. */
  get isStale(): boolean {
    return (
      this.#batches?.isStale ||
      this.hasEnded ||
      (this.#fencedBy ?? this.#skip ?? this.#decision) !== undefined ||
      this.#read.isClosed()
    )
  }

  rewind(unread: readonly LogEvent[]): void {
    this.#left += unread.length
    if (this.#batches?.isStale) this.#batches.rewind?.(unread)
    else this.#unread = unread.slice()
  }

  async #begin(): Promise<EventReference> {
    const isRepeated = this.#hasBegun
    this.#hasBegun = true
    const { start, watch } = await this.#read.begin(this, isRepeated)
    this.#watch = watch
    return (this.#last = start)
  }

  /** A fenced read that can have no further event ends as usual. */
  async #take(): Promise<Step> {
    try {
      if (this.givesArrays) this.#read.fence.noteArrayDone(this)
      const events = await this.#fetch()
      if (this.hasEnded) return { done: true, value: undefined }
      if (events.length > 0 || (this.#read.follow && this.#left > 0)) this.#assertNotFenced()
      if (events.length === 0) return await this.return()
      this.#read.assertGoingOn()
      return { done: false, value: this.#handOut(events) }
    } catch (error) {
      await this.return()
      throw error
    }
  }

  /** Returns no events at the end. */
  async #fetch(): Promise<LogEvent[]> {
    while (!this.hasEnded && !(this.#read.follow && this.#fencedBy)) {
      if (this.#skip !== undefined) this.#reopen()
      let events = this.#unread.splice(0)
      if (events.length === 0) {
        if (this.#damage !== undefined) throw this.#damage.error
        this.#batches ??= this.#reader.batches() as EventBatches
        events = (await this.#batches.next()).value ?? []
        if (!this.isStale || events.length > 0) this.#damage = await this.#watch?.(events)
        if (this.#damage?.intactCount === 0) continue
        if (this.#damage !== undefined) events = events.slice(0, this.#damage.intactCount)
      }
      const decision = this.#decision
      this.#decision = undefined
      if (decision !== undefined) await decision
      if (this.#skip === undefined) return events
    }
    return []
  }

  #reopen(): void {
    const move = this.#skip
    this.#skip = this.#batches = this.#damage = undefined
    this.#unread = []
    this.#reader = this.#read.open(async () => {
      await move
      const { start, watch } = await this.#read.resume(this.last!)
      this.#watch = watch
      return start
    }, this.#left)
  }

  #stopReader(): void {
    this.#reader.close().catch(() => undefined)
  }

  #handOut(events: LogEvent[]): LogEvent[] {
    this.#left -= events.length
    this.#isAhead = false
    if (this.givesArrays) this.#last = events.at(-1) ?? this.#last
    return events
  }

  #assertNotFenced(): void {
    if (this.#fencedBy === undefined) return
    const { cursor, signal } = this.#read
    // A program that has stopped its loop is free to move or delete the cursor.
    throw signal?.aborted ? abortedError(signal) : overtakenReadError(cursor, this.#fencedBy)
  }
}
