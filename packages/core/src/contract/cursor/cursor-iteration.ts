/** One iteration of a cursor's reader. It passes on the events of a plain reader, and obeys the object's `ReadFence`. */
import type { CursorApi, EventReference } from '../api/cursor-api.js'
import type { LogEvent } from '../api/log-event.js'
import type { EventReader, Position } from '../api/read-api.js'
import { type EventBatches, EventIterator } from '../read/event-iterator.js'
import { overtakenReadError } from './cursor-errors.js'
import type { GapWatch } from './missed-events.js'
import { type FencedRead, isBefore } from './read-fence.js'

/** What the iterations of one `cursor.read` have in common. */
export interface CursorRead {
  readonly cursor: CursorApi
  readonly limit: number
  readonly follow: boolean
  /** Returns a reader of the events after the one that `begin` returns. */
  open(begin: () => Promise<EventReference>): EventReader
  /** Takes over the cursor. A reader repeats that after an outage, or if a trim has torn its result. */
  begin(
    iteration: FencedRead,
    isRepeated: boolean,
  ): Promise<{ start: EventReference; watch: GapWatch | undefined }>
  isClosed(): boolean
  /** Throws GOETHE_CLOSED or GOETHE_ABORTED. */
  assertGoingOn(): void
}

type Step = IteratorResult<LogEvent[], undefined>

export class CursorIteration implements FencedRead, AsyncIterableIterator<LogEvent[]> {
  arrayStartId: bigint | undefined
  hasEnded = false
  readonly #read: CursorRead
  readonly #reader: EventReader
  readonly #onEnd: () => void
  #batches: EventBatches | undefined
  #singles: EventIterator | undefined
  #last: EventReference | undefined
  #watch: GapWatch | undefined
  #hasBegun = false
  #fencedBy: 'read' | 'move' | undefined
  #skip: { target: Position; move: Promise<unknown> } | undefined
  /** The position after the last seek that has skipped events. */
  #skippedId = 0n
  #unread: LogEvent[] = []
  #fetchedCount = 0
  #isWaiting = false
  /** Overlapping calls of `next` are answered one after the other. */
  #turn: Promise<unknown> | undefined

  constructor(read: CursorRead, onEnd: () => void) {
    this.#read = read
    this.#onEnd = onEnd
    this.#reader = read.open(() => this.#begin())
  }

  get last(): EventReference | undefined {
    return this.#singles?.last ?? this.#last
  }

  fence(by: 'read' | 'move' | undefined): void {
    if (by !== 'read' || this.#fencedBy === undefined) this.#fencedBy = by
    // The loop must learn of it now, because its next event may never come.
    if (this.#isWaiting && this.#isCutOff) void this.#batches!.return().catch(() => undefined)
  }

  skipTo(target: Position, move: Promise<unknown>): void {
    this.#skip = { target, move }
  }

  singleEvents(): AsyncIterableIterator<LogEvent> {
    return (this.#singles = new EventIterator(this, this.#onEnd))
  }

  async toArray(): Promise<LogEvent[]> {
    try {
      const all = await this.#reader.toArray()
      await this.#watch?.(all)
      const events = await this.#withoutSkipped(all)
      // Two reads of one page do no harm.
      if (this.#fencedBy === 'move' && events.length > 0) this.#assertNotFenced()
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
      this.#batches!.isStale ||
      this.hasEnded ||
      (this.#fencedBy ?? this.#skip) !== undefined ||
      this.#read.isClosed()
    )
  }

  rewind(unread: readonly LogEvent[]): void {
    if (!this.#batches!.isStale) return void (this.#unread = unread.slice())
    this.#fetchedCount -= unread.length
    this.#batches!.rewind?.(unread)
  }

  async #begin(): Promise<EventReference> {
    const isRepeated = this.#hasBegun
    this.#hasBegun = true
    const { start, watch } = await this.#read.begin(this, isRepeated)
    this.#watch = watch
    return (this.#last = start)
  }

  /** A fenced read that has no further event ends as usual. */
  async #take(): Promise<Step> {
    try {
      while (!this.hasEnded) {
        const fetched = this.#unread.length > 0 ? this.#unread.splice(0) : await this.#fetch()
        if (fetched.length === 0) break
        const events = await this.#withoutSkipped(fetched)
        if (events.length === 0 || this.hasEnded) continue
        this.#read.assertGoingOn()
        this.#assertNotFenced()
        return { done: false, value: this.#handOut(events) }
      }
      if (!this.hasEnded && this.#isCutOff) this.#assertNotFenced()
    } catch (error) {
      await this.return()
      throw error
    }
    return this.return()
  }

  /** Returns no events at the end. */
  async #fetch(): Promise<LogEvent[]> {
    if (this.#isCutOff) return []
    this.#batches ??= this.#reader.batches() as EventBatches
    this.#isWaiting = true
    const { value: events = [] } = await this.#batches.next()
    this.#isWaiting = false
    this.#fetchedCount += events.length
    if (!this.hasEnded) await this.#watch?.(events)
    return events
  }

  /** True for a fenced read that would wait for further events. */
  get #isCutOff(): boolean {
    const { follow, limit } = this.#read
    return this.#fencedBy !== undefined && follow && this.#fetchedCount < limit
  }

  async #withoutSkipped(events: LogEvent[]): Promise<LogEvent[]> {
    const [first] = events
    if (first === undefined) return events
    while (this.#skip !== undefined) {
      const { target, move } = this.#skip
      this.#skip = undefined
      this.#skippedId = 0n
      if (!isBefore(first, target)) continue
      // Only the log knows where the move has ended. The caller of `seek` gets its error.
      await move.catch(() => undefined)
      const position = await this.#read.cursor.position({ consistency: 'linearizable' })
      this.#skippedId = position?.id ?? 0n
    }
    return first.id > this.#skippedId ? events : events.filter(({ id }) => id > this.#skippedId)
  }

  #handOut(events: LogEvent[]): LogEvent[] {
    if (this.#singles !== undefined || events.length === 0) return events
    this.arrayStartId = events[0]!.id
    this.#last = events.at(-1)
    return events
  }

  #assertNotFenced(): void {
    if (this.#fencedBy !== undefined) throw overtakenReadError(this.#read.cursor, this.#fencedBy)
  }
}
