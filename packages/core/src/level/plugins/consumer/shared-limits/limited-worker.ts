/**
 * A worker as its limit sees it: what it holds, what it asks for, and what it is about to ask for.
 *
 * A worker *claims* slots while it is expected to ask soon, or while its next event is being read. Workers with a lower
 * priority must leave those slots free.
 */
import type { CheckedLimit } from '../../../../contract/consumer/limit-options.js'
import { slotClaimMs } from '../tuning.js'
import type { BusyReport } from './kept-slots.js'

/** What a limit needs to know of a delivery. */
export interface LimitSlot {
  readonly stage: 'reserved' | 'sent' | 'begun'
  /** Undefined until the delivery has ended. */
  readonly outcome: unknown
  /** True if it has ended, and its program has certainly not received it. */
  readonly isUnused?: true
}

/** Connects a worker with its consumer group. */
export interface WorkSource<Taken extends LimitSlot> {
  /** The same object for all workers of a consumer. */
  readonly consumer: object
  readonly maxInFlight: number
  inFlight(): number
  /** True while the worker may be waiting for the log to store its ack. */
  awaitsAck(): boolean
  /** True if the program's handlers go on when the log's process ends. */
  outlivesLog(): boolean
  /** Whether the group has an event for the worker. With 'reading', it does not know yet. */
  peek(): 'ready' | 'reading' | 'none'
  /** Reserves the event that `peek` has just found. */
  take(): Taken
  warn(message: string): void
  fail(error: unknown): void
}

interface SlotRequest<Taken> {
  readonly countMax: number
  readonly taken: Taken[]
  resolve(result: Promise<Taken[]>): void
  reject(error: unknown): void
}

export class LimitedWorker<Taken extends LimitSlot = LimitSlot> {
  readonly definition: CheckedLimit
  readonly source: WorkSource<Taken>
  /** Names the program across restarts of the log. Empty if the program has given no id. */
  id = ''
  /** Its latest report of the handlers that it still runs from before a restart, until the limit has applied it. */
  report: BusyReport | undefined
  readonly #elapsedMs: () => number
  #requests: SlotRequest<Taken>[] = []
  /** Number of calls of `resolveAfter` that wait for their write. */
  #resolving = 0
  /** The most events that it has wanted to hold at the same time. */
  #capacity = 0
  #notedSlots = 0
  #hasWithdrawn = false
  /** It has got or freed a slot, so it is expected to ask again before this time. */
  #expectedUntilMs = -Infinity
  /** Defined while its group reads. */
  #readingUntilMs: number | undefined

  constructor(definition: CheckedLimit, source: WorkSource<Taken>, elapsedMs: () => number) {
    this.definition = definition
    this.source = source
    this.#elapsedMs = elapsedMs
  }

  get slots(): number {
    return this.source.inFlight()
  }

  get asks(): boolean {
    return !this.#hasWithdrawn && this.#requests.some(isOpen)
  }

  /** Resolves with at least one delivery. It may have ended while the limit was stored. */
  ask(countMax: number): Promise<Taken[]> {
    return new Promise((resolve, reject) => {
      this.noteFreedSlots(this.#elapsedMs())
      this.#requests.push({ countMax, taken: [], resolve, reject })
      const wanted = Math.min(this.slots + this.#askedCount, this.source.maxInFlight)
      this.#capacity = Math.max(this.#capacity, wanted)
    })
  }

  /** It gets and claims no more slots. Its requests stay open until it leaves. */
  withdraw(): void {
    this.#hasWithdrawn = true
  }

  rejectRequests(reason: unknown): void {
    for (const request of this.#requests.splice(0)) request.reject(reason)
  }

  /** Returns whether the worker has freed a slot since the last call. */
  noteFreedSlots(nowMs: number): boolean {
    const hasFreed = this.slots < this.#notedSlots
    this.#notedSlots = this.slots
    if (hasFreed) this.#readingUntilMs = undefined
    if (hasFreed || this.#resolving > 0 || this.source.awaitsAck()) this.#expect(nowMs)
    return hasFreed
  }

  /** Returns 'now' if it can use a slot at once, and otherwise how many it claims. */
  need(nowMs: number): 'now' | number {
    const wanted = this.#hasWithdrawn ? 0 : this.#capacity - this.slots
    if (wanted === 0 || (!this.asks && nowMs >= this.#expectedUntilMs)) return 0
    const work = this.source.peek()
    if (work === 'reading') {
      this.#readingUntilMs ??= nowMs + slotClaimMs
      return nowMs < this.#readingUntilMs ? wanted : 0
    }
    this.#readingUntilMs = undefined
    if (work === 'none') return 0
    return this.asks ? 'now' : wanted
  }

  /** The next time at which its claim may end. */
  claimEndMs(nowMs: number): number {
    const ends = [this.#expectedUntilMs, this.#readingUntilMs ?? Infinity]
    return Math.min(...ends.filter((endMs) => endMs > nowMs))
  }

  /** Call it only after `need` has returned 'now'. */
  takeSlot(): Taken {
    const slot = this.source.take()
    this.#requests.find(isOpen)!.taken.push(slot)
    this.#notedSlots = this.slots
    this.#expect(this.#elapsedMs())
    return slot
  }

  /** Resolves the requests that have got a slot, once `stored` has resolved. */
  resolveAfter(stored: Promise<void>): void {
    const served = this.#requests.filter(({ taken }) => taken.length > 0)
    this.#requests = this.#requests.slice(served.length)
    this.#resolving++
    const ready = stored.then(() => {
      this.#resolving--
      this.#expect(this.#elapsedMs())
    })
    for (const request of served) request.resolve(ready.then(() => request.taken))
  }

  get #askedCount(): number {
    return this.#requests.reduce((sum, { countMax, taken }) => sum + countMax - taken.length, 0)
  }

  #expect(nowMs: number): void {
    this.#expectedUntilMs = nowMs + slotClaimMs
  }
}

function isOpen({ taken, countMax }: SlotRequest<LimitSlot>): boolean {
  return taken.length < countMax
}
