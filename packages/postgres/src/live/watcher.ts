/**
 * Tells the readers and consumers of a process when the log has changed. All of them share one poll, which runs
 * only while somebody waits. The process's own appends wake their readers without a poll. Its other writes, and the
 * notifications of other processes, start the next poll at once.
 *
 * The *mark* is the id up to which readers may see events. A `change` is the number of the last transaction that has
 * changed cursors or scheduled events. An `Interest` waits for events after an id, for another `change`, or for both.
 */
import { readsTopic } from '@goethe/core/internal/arguments'
import { type GoetheError, closedError, isGoetheError } from '@goethe/core/internal/basics'
import type { Database } from '../database/database.js'
import { textOfId } from '../database/ids.js'
import type { Lifecycle } from '../lifecycle.js'
import type { PollAnswer } from '../operations/log.js'
import type { Interest } from './interest.js'
import { OwnWrites, type StoredPart, partFor } from './own-writes.js'

export interface PollResult {
  /** Readers may see the ids up to this one. */
  readonly mark: bigint
  /** The topics have no event between the interest's `after` and this id. */
  readonly after: bigint
  /** True if a new event is known to fit the interest's `match`. */
  readonly hasMatch: boolean
  /** True if a poll has found another `change` than the interest's. */
  readonly hasChange?: boolean
}

export interface Wait {
  /** Resolves to undefined after `cancel`. An outage only delays it; it rejects if the log closes or is unusable. */
  readonly polled: Promise<PollResult | undefined>
  cancel(): void
}

interface Waiter {
  readonly interest: Interest
  after: bigint | undefined
  resolve(polled: PollResult | undefined): void
  reject(error: unknown): void
}

interface WatcherContext {
  readonly database: Database
  readonly lifecycle: Lifecycle
  readonly pollIntervalMs: number
  /** Called when somebody begins to wait, and before each poll. */
  onWait(): void
  /** Called after each poll while an event waits, with the time until it is due. */
  onDue(dueInMs: number): void
  onError(error: GoetheError): void
}

export class Watcher {
  readonly #context: WatcherContext
  readonly #waiters = new Set<Waiter>()
  #cancelTimer: (() => void) | undefined
  #isPolling = false
  /** True if something may have changed since the last poll began. */
  #isDue = false
  #last: { mark: bigint; change: number } | undefined
  /** The last id of the previous poll, marked or not. */
  #storedId = 0n
  /** The appends and changes of this process since the last poll began. Once it is full, a poll replaces it. */
  #own = new OwnWrites()
  #polledAtMs = performance.now()

  constructor(context: WatcherContext) {
    this.#context = context
    context.lifecycle.onClose(() => this.#fail(closedError()))
  }

  wait(interest: Interest): Wait {
    let waiter!: Waiter
    const polled = new Promise<PollResult | undefined>((resolve, reject) => {
      waiter = { interest, after: interest.events?.after, resolve, reject }
    })
    if (this.#context.lifecycle.isClosed) waiter.reject(closedError())
    else this.#waiters.add(waiter)
    // The process may know what this waiter's own statement, which began earlier, has missed. A failover may have taken
    // that back, so a poll decides.
    this.#isDue ||= this.#knowsMoreThan(interest)
    this.#plan()
    this.#context.onWait()
    return { polled, cancel: () => this.#end(waiter, undefined) }
  }

  /** Call this after a write of this process that may concern any waiter. */
  poke(): void {
    this.#isDue = true
    this.#plan()
  }

  /** Call this when readers can see these parts of the process's appends. */
  noteAppended(parts: readonly StoredPart[]): void {
    this.#own.addParts(parts)
    if (this.#own.isFull) return this.#pollInstead()
    for (const waiter of this.#waiters) {
      const part = partFor(waiter.interest, parts)
      if (part) this.#end(waiter, { mark: part.lastId, after: waiter.after!, hasMatch: true })
    }
  }

  /** Call this after a worker has changed only its cursor and its limit. It polls if that may concern a waiter. */
  noteChanged(cursor: string, change: number): void {
    this.#own.addChange(cursor, change)
    if (this.#own.isFull) return this.#pollInstead()
    for (const { interest } of this.#waiters)
      if (this.#own.hasChangeFor(interest)) return this.poke()
  }

  #pollInstead(): void {
    this.#own = new OwnWrites()
    this.poke()
  }

  #knowsMoreThan(interest: Interest): boolean {
    if (this.#own.hasEventsFor(interest) || this.#own.hasChangeFor(interest)) return true
    const { events, change } = interest
    const last = this.#last
    if (last === undefined) return false
    return (
      (events !== undefined && last.mark > events.after) ||
      (change !== undefined && last.change > change)
    )
  }

  #plan(): void {
    if (this.#isPolling) return
    if (this.#waiters.size === 0 || this.#isDue) {
      this.#cancelTimer?.()
      this.#cancelTimer = undefined
    }
    if (this.#waiters.size === 0) return
    const { database, pollIntervalMs } = this.#context
    // Waiters that come and go must not put the poll off, because it also finds due and left events.
    const leftMs = Math.max(this.#polledAtMs + pollIntervalMs - performance.now(), 0)
    if (this.#isDue) void this.#poll()
    else this.#cancelTimer ??= database.realClock.setTimer(() => this.poke(), leftMs)
  }

  async #poll(): Promise<void> {
    const { database, onWait, onDue, onError } = this.#context
    this.#isPolling = true
    this.#isDue = false
    this.#own = new OwnWrites()
    onWait()
    // A waiter that comes during the poll may know more than its answer.
    const waiters = new Set(this.#waiters)
    try {
      const after = lowestId(waiters)
      const answer = await database.ask('news', {
        after: after === undefined ? undefined : textOfId(after),
      })
      const { mark, change } = (this.#last = {
        mark: BigInt(answer.mark),
        change: answer.change,
      })
      for (const waiter of waiters) this.#tell(waiter, mark, change, answer.topics)
      for (const waiter of this.#waiters) {
        this.#isDue ||= !waiters.has(waiter) && this.#knowsMoreThan(waiter.interest)
      }
      if (answer.dueInMs !== null) onDue(answer.dueInMs)
      await this.#markLeftEvents(mark, BigInt(answer.lastId))
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_UNAVAILABLE')) onError(error)
      else this.#fail(error)
    }
    this.#isPolling = false
    this.#polledAtMs = performance.now()
    this.#plan()
  }

  #tell(waiter: Waiter, mark: bigint, change: number, topics: PollAnswer['topics']): void {
    const { events, change: knownChange = change } = waiter.interest
    let hasEvents = false
    if (events !== undefined && mark > waiter.after!) {
      hasEvents = topics?.some((topic) => readsTopic(events.topics, topic)) ?? true
      if (!hasEvents) waiter.after = mark
    }
    const hasChange = knownChange !== change
    if (hasEvents || hasChange)
      this.#end(waiter, { mark, after: waiter.after ?? mark, hasMatch: false, hasChange })
  }

  /** Events that have had no mark or no id for a whole poll may belong to a process that has died. */
  async #markLeftEvents(mark: bigint, lastId: bigint): Promise<void> {
    const isLeft = mark < this.#storedId && mark < lastId
    this.#storedId = lastId
    if (!isLeft) return
    await this.#context.database.idAssignment.run().then(
      () => (this.#isDue = true),
      // A reader without the right to write leaves this to the next append.
      () => undefined,
    )
  }

  #end(waiter: Waiter, polled: PollResult | undefined): void {
    if (!this.#waiters.delete(waiter)) return
    waiter.resolve(polled)
    this.#plan()
  }

  #fail(error: unknown): void {
    for (const waiter of this.#waiters) waiter.reject(error)
    this.#waiters.clear()
    this.#plan()
  }
}

function lowestId(waiters: Iterable<Waiter>): bigint | undefined {
  let lowest: bigint | undefined
  for (const { after } of waiters) {
    if (after !== undefined && (lowest === undefined || after < lowest)) lowest = after
  }
  return lowest
}
