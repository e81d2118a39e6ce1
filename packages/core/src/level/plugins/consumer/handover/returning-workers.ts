/**
 * Workers in other processes outlive the log, and their handlers go on. So the cursor of an ordered consumer stores
 * how many there are. The next group delivers nothing until they have returned and named their busy keys.
 *
 * A *group* is the log's object for all workers of one consumer, and an *instance* is one of these workers. *Busy keys*
 * are the values of `orderBy` or `limitEach` for which a worker still runs handlers. An instance `namesKeys` if it has
 * `orderBy`, or a concurrency in `limitEach`. It `isRemote` if it comes through a connection, and `outlivesLog` unless
 * that connection leads back into the log's own process.
 */
import type { Clock } from '../../../../contract/clock.js'
import { workerReturnMs } from '../../../../contract/limits.js'
import { type GroupInstance, namesKeys, outlivesLog } from '../group-instance.js'
import { setSilenceTimer } from '../../../../contract/consumer/silence-timer.js'

interface WorkersListener {
  /** Stores the number in the cursor. A failure ends the group. */
  store(count: number): Promise<void>
  /** The group may deliver again. */
  ready(): void
}

export class ReturningWorkers {
  readonly #clock: Clock
  readonly #on: WorkersListener
  /** The present instances that name their keys. */
  readonly #present = new Set<GroupInstance>()
  /** Number of remote instances that came before the group knew the stored number; undefined afterwards. */
  #early: number | undefined = 0
  /** Number of earlier workers that the group still waits for. */
  #missing = 0
  /** The former names of the workers that count as back. One that loses the first response joins twice. */
  readonly #returned = new Set<string>()
  /** The number that the cursor has or is about to get. */
  #stored = 0
  /** Number of writes in flight that raise the stored number. */
  #raising = 0
  #stopTimer: (() => void) | undefined
  #isStopped = false

  constructor(clock: Clock, on: WorkersListener) {
    this.#clock = clock
    this.#on = on
  }

  /** True while a worker is missing, or while the next group would not know of a present one. */
  get mustWait(): boolean {
    return this.#missing + this.#raising > 0 && this.#present.size > 0
  }

  join(instance: GroupInstance, formerName?: string): void {
    if (!namesKeys(instance)) return
    this.#present.add(instance)
    // An instance in the log's own process cannot be one of the earlier workers.
    if (instance.isRemote) this.#countReturn(formerName)
    this.#store()
  }

  leave(instance: GroupInstance): void {
    if (this.#present.delete(instance)) this.#store()
  }

  /** Like `leave`, for an instance that ends because its server stops. Its program will return. */
  interrupt(instance: GroupInstance): void {
    if (!this.#present.delete(instance)) return
    if (outlivesLog(instance)) this.#expect(this.#missing + 1)
    this.#store()
  }

  /** Takes the stored number of workers, once the group has taken over the cursor. */
  restore(stored = 0): void {
    const early = this.#early
    this.#early = undefined
    this.#stored = stored
    if (early !== undefined && this.#present.size > 0) {
      this.#expect(this.#missing + Math.max(stored - early, 0))
    }
    this.#store()
  }

  /** Leaves the stored number as it is, for the next group. */
  stop(): void {
    this.#isStopped = true
    this.#stopTimer?.()
  }

  #countReturn(formerName: string | undefined): void {
    if (this.#early === undefined && this.#missing === 0) return
    if (formerName !== undefined) {
      if (this.#returned.has(formerName)) return
      this.#returned.add(formerName)
    }
    if (this.#early !== undefined) this.#early++
    else this.#expect(this.#missing - 1)
  }

  #expect(missing: number): void {
    const hasGrown = missing > this.#missing
    this.#missing = missing
    if (hasGrown || missing === 0) this.#stopTimer?.()
    if (!hasGrown || this.#isStopped) return
    const giveUp = (): void => {
      this.#missing = 0
      this.#store()
      this.#on.ready()
    }
    this.#stopTimer = setSilenceTimer(this.#clock, giveUp, workerReturnMs)
  }

  #store(): void {
    if (this.#isStopped || this.#early !== undefined) return
    // Nobody takes the events of a worker that is alone.
    const isAlone = this.#present.size + this.#missing < 2
    const count = isAlone ? 0 : [...this.#present].filter(outlivesLog).length + this.#missing
    if (count === this.#stored) return
    const raises = Number(count > this.#stored)
    this.#stored = count
    this.#raising += raises
    const done = (): void => {
      this.#raising -= raises
      this.#on.ready()
    }
    this.#on.store(count).then(done, done)
  }
}
