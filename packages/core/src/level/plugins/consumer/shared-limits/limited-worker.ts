/** A worker as its limit sees it: what it holds, what it asks for, and what it is about to ask for. */
import type { CheckedLimit } from '../../../../contract/consumer/limit-options.js'
import { placeClaimMs } from '../tuning.js'
import type { BusyReport } from './kept-places.js'

/** What a limit needs to know of a delivery. */
export interface LimitPlace {
  readonly stage: 'reserved' | 'sent' | 'begun'
  /** Undefined until the delivery has ended. */
  readonly outcome: unknown
  /** True if it has ended, and its program has certainly not received it. */
  readonly isUnused?: true
}

/** Connects a worker with its consumer group. */
export interface WorkSource<Taken extends LimitPlace> {
  /** The same object for all workers of a consumer. */
  readonly consumer: object
  readonly maxInFlight: number
  inFlight(): number
  /** True while the worker may be waiting for the log to store its ack. */
  awaitsAck(): boolean
  outlivesLog(): boolean
  /** Whether the group has an event for the worker. With 'reading', it does not know yet. */
  peek(): 'ready' | 'reading' | 'none'
  /** Reserves the event that `peek` has just found. */
  take(): Taken
  warn(message: string): void
  fail(error: unknown): void
}

interface PlaceRequest<Taken> {
  readonly countMax: number
  readonly taken: Taken[]
  resolve(answer: Promise<Taken[]>): void
  reject(error: unknown): void
}

export class LimitedWorker<Taken extends LimitPlace = LimitPlace> {
  readonly definition: CheckedLimit
  readonly source: WorkSource<Taken>
  /** Names the program across restarts of the log. Empty if the program has given no id. */
  id = ''
  /** Its latest report, until the limit has applied it. */
  report: BusyReport | undefined
  readonly #elapsedMs: () => number
  #requests: PlaceRequest<Taken>[] = []
  /** Number of answers that wait for a write. */
  #answering = 0
  /** The most events that it has wanted to hold at the same time. */
  #capacity = 0
  #notedPlaces = 0
  #hasWithdrawn = false
  /** It has got or freed a place, so it is expected to ask again before this time. */
  #expectedUntilMs = -Infinity
  /** Defined while its group reads. */
  #readingUntilMs: number | undefined

  constructor(definition: CheckedLimit, source: WorkSource<Taken>, elapsedMs: () => number) {
    this.definition = definition
    this.source = source
    this.#elapsedMs = elapsedMs
  }

  get places(): number {
    return this.source.inFlight()
  }

  get asks(): boolean {
    return !this.#hasWithdrawn && this.#requests.some(isOpen)
  }

  /** Resolves with at least one delivery. It may have ended while the limit was stored. */
  ask(countMax: number): Promise<Taken[]> {
    return new Promise((resolve, reject) => {
      this.noteFreedPlaces(this.#elapsedMs())
      this.#requests.push({ countMax, taken: [], resolve, reject })
      const wanted = Math.min(this.places + this.#askedCount, this.source.maxInFlight)
      this.#capacity = Math.max(this.#capacity, wanted)
    })
  }

  /** It gets and claims no more places. Its requests stay open until it leaves. */
  withdraw(): void {
    this.#hasWithdrawn = true
  }

  rejectRequests(reason: unknown): void {
    for (const request of this.#requests.splice(0)) request.reject(reason)
  }

  /** Returns whether the worker has freed a place since the last call. */
  noteFreedPlaces(nowMs: number): boolean {
    const hasFreed = this.places < this.#notedPlaces
    this.#notedPlaces = this.places
    if (hasFreed) this.#readingUntilMs = undefined
    if (hasFreed || this.#answering > 0 || this.source.awaitsAck()) this.#expect(nowMs)
    return hasFreed
  }

  /** Returns 'now' if it can use a place at once, and otherwise how many it claims. */
  need(nowMs: number): 'now' | number {
    const wanted = this.#hasWithdrawn ? 0 : this.#capacity - this.places
    if (wanted === 0 || (!this.asks && nowMs >= this.#expectedUntilMs)) return 0
    const work = this.source.peek()
    if (work === 'reading') {
      this.#readingUntilMs ??= nowMs + placeClaimMs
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
  takePlace(): Taken {
    const place = this.source.take()
    this.#requests.find(isOpen)!.taken.push(place)
    this.#notedPlaces = this.places
    this.#expect(this.#elapsedMs())
    return place
  }

  /** Answers the requests that have got a place, once `stored` has resolved. */
  answerAfter(stored: Promise<void>): void {
    const served = this.#requests.filter(({ taken }) => taken.length > 0)
    this.#requests = this.#requests.slice(served.length)
    this.#answering++
    const ready = stored.then(() => {
      this.#answering--
      this.#expect(this.#elapsedMs())
    })
    for (const request of served) request.resolve(ready.then(() => request.taken))
  }

  get #askedCount(): number {
    return this.#requests.reduce((sum, { countMax, taken }) => sum + countMax - taken.length, 0)
  }

  #expect(nowMs: number): void {
    this.#expectedUntilMs = nowMs + placeClaimMs
  }
}

function isOpen({ taken, countMax }: PlaceRequest<LimitPlace>): boolean {
  return taken.length < countMax
}
