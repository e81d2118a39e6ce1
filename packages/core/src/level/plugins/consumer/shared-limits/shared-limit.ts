/**
 * One limit, which all workers that name it share. Every worker gets its events from the one process that writes the
 * log, so the limit decides in memory.
 *
 * Slots. A worker with a limit asks here instead of in its group. Each event that it holds is a slot in use, so
 * whatever ends a delivery frees its slot: an ack, a timeout, a seek, the worker's end. The number of free slots is
 * the lowest that the concurrency and the rate of any present worker leave.
 *
 * Rate. A delivery counts against the rate from the moment it gets its slot. Its window begins only when its program
 * has received it, so a slow write cannot move two starts closer together (`recent-starts.ts`).
 *
 * Priority. After each change, `#distribute` goes through the workers, the highest priority first. Among equals, the
 * consumer comes first that has waited longest for its turn. A worker gets a slot if it asks and has an event. Two
 * short gaps would let a lower priority pass: a worker asks again only after its ack, and a group may have to read its
 * next event first. In these gaps the worker claims slots, which lower priorities must leave free. A claim ends
 * after `slotClaimMs`, so a worker that hangs starves nobody (`limited-worker.ts`).
 *
 * Restarts. Handlers in other processes outlive the log, and so does the memory of a rate-limited API. So a delivery
 * leaves only when the stored record covers it (`limit-store.ts`). The next log goes on with the stored starts, and
 * keeps the stored slots until their workers have returned or stayed away (`kept-slots.ts`).
 */
import type { LimitDescription } from '../../../../contract/api/consumer-api.js'
import { limitDiffersWarning } from '../../../../contract/consumer/consumer-warnings.js'
import type { CheckedLimit } from '../../../../contract/consumer/limit-options.js'
import { WakeTimer } from '../wake-timer.js'
import { KeptSlots } from './kept-slots.js'
import { type LimitContext, LimitStore, type LimitUse } from './limit-store.js'
import type { LimitedWorker, LimitSlot } from './limited-worker.js'
import { RecentStarts } from './recent-starts.js'

export class SharedLimit {
  readonly #context: LimitContext
  readonly #onEnd: () => void
  readonly #workers = new Set<LimitedWorker>()
  /** The different definitions of the present workers. */
  #definitions: CheckedLimit[] = []
  readonly #starts = new RecentStarts()
  /** Deliveries that count against the rate, and that their programs have not received yet. */
  readonly #starting = new Set<LimitSlot>()
  readonly #kept: KeptSlots
  readonly #store: LimitStore
  readonly #timer: WakeTimer
  /** Ends a limit without workers, once it has nothing to remember. */
  readonly #expiry: WakeTimer
  /** The last turn of each consumer and of each worker. */
  readonly #turns = new WeakMap<object, number>()
  #turn = 0
  #state: 'loading' | 'open' | 'ended' = 'loading'
  #isDue = false

  /** `onEnd` is called when the limit has failed or expired. Later workers need a new one. */
  constructor(context: LimitContext, name: string, onEnd: () => void) {
    const { clock, elapsedMs } = context
    this.#context = context
    this.#onEnd = onEnd
    this.#timer = new WakeTimer(clock, elapsedMs, this.changed)
    this.#expiry = new WakeTimer(clock, elapsedMs, this.changed, 'background')
    this.#kept = new KeptSlots(clock, () => {
      this.#store.correctLater()
      this.changed()
    })
    this.#store = new LimitStore(context, name, () => this.#use())
    this.#load().catch((error: unknown) => this.#fail(error))
  }

  join(worker: LimitedWorker): void {
    this.#workers.add(worker)
    this.#redefine()
    if (this.#definitions.length === 1) return
    for (const one of this.#workers) one.source.warn(limitDiffersWarning(one.definition.name))
  }

  /** Frees the slots of the worker. */
  leave(worker: LimitedWorker): void {
    if (!this.#workers.delete(worker)) return
    this.#redefine()
    void this.#store.correct()
  }

  /** Like `leave`, for a worker whose server stops. Its handlers go on, so its slots stay in use. */
  interrupt(worker: LimitedWorker): void {
    if (this.#state === 'open' && this.#workers.has(worker) && worker.source.outlivesLog())
      this.#kept.add(worker.id, worker.slots)
    this.leave(worker)
  }

  /** Takes a worker's report of how many handlers it still runs for an earlier log. */
  attend(worker: LimitedWorker, busyCount: number, timeoutMs: number): void {
    worker.report = { busyCount, timeoutMs }
    this.changed()
  }

  /** Distributes the free slots, once the caller has finished its changes. */
  readonly changed = (): void => {
    if (this.#isDue) return
    this.#isDue = true
    Promise.resolve()
      .then(() => this.#update())
      .catch((error: unknown) => this.#fail(error))
  }

  /** Of several rates, the description has the slowest. */
  describe({ name, priority }: CheckedLimit): LimitDescription {
    const concurrency = this.#concurrency
    const rate = this.#starts.slowestRate
    const running = this.#slotsInUse
    return { name, ...(concurrency < Infinity && { concurrency }), ...rate, priority, running }
  }

  /** Stores the present use for the next log. Call it while the workers still hold their events. */
  close(): Promise<void> {
    const stored = this.#store.correct()
    this.#stop()
    return stored
  }

  get #concurrency(): number {
    return Math.min(...this.#definitions.map(({ concurrency = Infinity }) => concurrency))
  }

  get #slotsInUse(): number {
    let count = this.#kept.count
    for (const { slots } of this.#workers) count += slots
    return count
  }

  async #load(): Promise<void> {
    await this.#store.load(({ slots, windows }) => {
      for (const [id, count] of slots) this.#kept.add(id, count)
      this.#starts.restore(windows)
    })
    if (this.#state === 'ended') return
    this.#state = 'open'
    this.#redefine()
  }

  #redefine(): void {
    const byText = new Map<string, CheckedLimit>()
    for (const { definition } of this.#workers)
      byText.set([definition.concurrency, definition.count, definition.perMs].join(), definition)
    this.#definitions = [...byText.values()]
    this.#starts.define(this.#definitions)
    this.changed()
  }

  #update(): void {
    this.#isDue = false
    if (this.#state !== 'open') return
    const nowMs = this.#context.elapsedMs()
    this.#countStarts(nowMs)
    for (const worker of this.#workers) {
      if (worker.noteFreedSlots(nowMs)) this.#store.correctLater()
      if (worker.report !== undefined) this.#kept.renew(worker.id, worker.report)
      worker.report = undefined
    }
    if (this.#workers.size === 0) return this.#expire(nowMs)
    this.#distribute(nowMs)
    // The timer keeps the process alive, so it runs only while a worker waits.
    if (![...this.#workers].some(({ asks }) => asks)) this.#timer.stop()
  }

  #countStarts(nowMs: number): void {
    for (const slot of this.#starting) {
      if (slot.stage !== 'begun' && slot.outcome === undefined) continue
      this.#starting.delete(slot)
      if (slot.isUnused === undefined) this.#starts.add(nowMs)
    }
  }

  #distribute(nowMs: number): void {
    const served = new Set<LimitedWorker>()
    const startsLeft = this.#starts.left(nowMs) - this.#starting.size
    const free = Math.min(this.#concurrency - this.#slotsInUse, startsLeft)
    let given = 0
    for (; given < free; given++) {
      const worker = this.#nextWorker(free - given, nowMs)
      if (worker === undefined) break
      const slot = worker.takeSlot()
      if (startsLeft < Infinity) this.#starting.add(slot)
      this.#turns.set(worker, ++this.#turn).set(worker.source.consumer, this.#turn)
      served.add(worker)
    }
    if (given >= startsLeft) this.#timer.wakeAt(this.#starts.nextExpiryMs)
    if (given === 0) return
    const stored = this.#store.cover(this.#lastingSlots(), startsLeft < Infinity ? given : 0)
    stored.catch((error: unknown) => this.#fail(error))
    for (const worker of served) worker.resolveAfter(stored)
  }

  /** The worker that gets the next of the free slots, if any does. */
  #nextWorker(free: number, nowMs: number): LimitedWorker | undefined {
    let claimed = 0
    // The claims that bind the present priority: those of higher ones, and of equals that already ask.
    let binding = 0
    let priority = Infinity
    for (const worker of this.#inOrder()) {
      if (worker.definition.priority < priority) binding = claimed
      if (binding >= free) {
        for (const one of this.#workers) this.#timer.wakeAt(one.claimEndMs(nowMs))
        return undefined
      }
      priority = worker.definition.priority
      // 'now' means that the worker asks and has an event. A number is how many slots it claims.
      const need = worker.need(nowMs)
      if (need === 'now') return worker
      claimed += need
      if (worker.asks) binding += need
    }
    return undefined
  }

  #inOrder(): LimitedWorker[] {
    const turnOf = (one: object): number => this.#turns.get(one) ?? 0
    return [...this.#workers].sort(
      (one, other) =>
        other.definition.priority - one.definition.priority ||
        turnOf(one.source.consumer) - turnOf(other.source.consumer) ||
        turnOf(one) - turnOf(other),
    )
  }

  #use(): LimitUse {
    const nowMs = this.#context.elapsedMs()
    this.#countStarts(nowMs)
    return {
      slots: this.#lastingSlots(),
      windows: this.#starts.windows(nowMs),
      starting: this.#starting.size,
      countMin: Math.min(...this.#definitions.map(({ count = Infinity }) => count)),
    }
  }

  /** The slots whose handlers would go on if this log ended now, by the ids of their workers. */
  #lastingSlots(): Map<string, number> {
    const byId = this.#kept.byWorker()
    if (this.#concurrency === Infinity) return byId
    for (const { id, slots, source } of this.#workers)
      if (slots > 0 && source.outlivesLog()) byId.set(id, (byId.get(id) ?? 0) + slots)
    return byId
  }

  #expire(nowMs: number): void {
    this.#timer.stop()
    if (this.#kept.count > 0) return
    if (this.#starts.lastExpiryMs > nowMs) return this.#expiry.wakeAt(this.#starts.lastExpiryMs)
    // A worker that joins during the write goes on with this object, so no two of them write the record.
    const turn = this.#turn
    void this.#store.correct().then(() => {
      if (this.#workers.size === 0 && this.#turn === turn) this.#stop()
    })
  }

  #fail(error: unknown): void {
    this.#stop()
    for (const { source } of this.#workers) source.fail(error)
  }

  #stop(): void {
    if (this.#state === 'ended') return
    this.#state = 'ended'
    this.#timer.stop()
    this.#expiry.stop()
    this.#kept.stop()
    this.#store.stop()
    this.#onEnd()
  }
}
