/**
 * Decides when a call may ask the pool for a connection. All logs on a pool share one `PoolTurns`.
 *
 * One event can wake many workers, and the pool would open a connection for each. So calls take turns on the open
 * connections until pool-growth.ts allows more. Urgent calls go first, and wait only briefly.
 *
 * A change of one consumer can keep the lock of all cursors for seconds. The calls that need this lock would fill the pool
 * meanwhile, so they leave a quarter of it to appends and reads.
 *
 * If the database has no room for a further connection, the pool would try a new login for each call. So for a while, the
 * calls take turns on the connections that it has.
 *
 * A snapshot keeps its connection for long. So further ones let all other calls go first, once snapshots have half of the
 * pool, or the database has no room.
 */
import { type Clock, systemClock } from '@goethe/core/internal/basics'
import { keptConnections, shortLeaseMs, urgentWaitMs } from '../limits.js'
import { PoolGrowth } from './pool-growth.js'
import type { PoolCounts, PostgresPool } from './pool.js'

/** 'cursors' is a call that may wait for the lock of all cursors. Appends, reads and all other calls are 'urgent'. */
export type TurnKind = 'urgent' | 'cursors' | 'snapshot'

export interface Turn {
  readonly kind: TurnKind
  begin(): void
}

const cursorsShare = 0.75

/** This long after a refusal, the pool may grow again. */
const refusedMs = 5000

const turnsOfPools = new WeakMap<PostgresPool, PoolTurns>()

export function turnsOf(pool: PostgresPool): PoolTurns {
  return turnsOfPools.getOrInsertComputed(pool, () => new PoolTurns(pool, systemClock()))
}

interface Waiting {
  /** Orders the turns of different kinds. */
  readonly number: number
  /** True if the turn does not wait for `PoolGrowth`. */
  mayGrow: boolean
  cancelTimer: (() => void) | undefined
}

export class PoolTurns {
  readonly #pool: PoolCounts
  readonly #clock: Clock
  readonly #growth: PoolGrowth
  readonly #waiting: Record<TurnKind, Map<Turn, Waiting>> = {
    urgent: new Map(),
    cursors: new Map(),
    snapshot: new Map(),
  }
  readonly #running: Record<TurnKind, number> = { urgent: 0, cursors: 0, snapshot: 0 }
  #asked = 0
  /** Finite only after a refusal. */
  #countMax = Infinity

  constructor(pool: PoolCounts, clock: Clock) {
    this.#pool = pool
    this.#clock = clock
    this.#growth = new PoolGrowth(clock, () => this.#beginWaiting())
  }

  ask(turn: Turn): void {
    const mayGrow = turn.kind === 'snapshot'
    const waiting: Waiting = { number: ++this.#asked, mayGrow, cancelTimer: undefined }
    this.#waiting[turn.kind].set(turn, waiting)
    this.#beginWaiting()
    if (!this.#waiting.urgent.has(turn)) return
    waiting.cancelTimer = this.#clock.setTimer(() => {
      waiting.mayGrow = true
      this.#beginWaiting()
    }, urgentWaitMs)
  }

  /** Call this once for each turn, even if it has not begun. */
  end(turn: Turn): void {
    if (!this.#stopWaiting(turn)) this.#running[turn.kind]--
    this.#beginWaiting()
  }

  /** Call this before each call of a worker. */
  noteLease(timeoutMs: number): void {
    if (timeoutMs < shortLeaseMs) this.#growth.allowAll()
  }

  noteRefusal(): void {
    const { totalCount } = this.#pool
    // Without a connection, each call must try for itself, so that its error names the cause.
    if (!totalCount) return this.#forgetRefusal()
    if (this.#countMax === Infinity)
      this.#clock.setTimer(() => this.#forgetRefusal(), refusedMs, 'background')
    this.#countMax = totalCount
  }

  get #count(): number {
    const { urgent, cursors, snapshot } = this.#running
    return urgent + cursors + snapshot
  }

  #forgetRefusal(): void {
    this.#countMax = Infinity
    this.#beginWaiting()
  }

  #beginWaiting(): void {
    for (let next = this.#next(); next !== undefined; next = this.#next()) {
      const [turn, { mayGrow }] = next
      if (!mayGrow && this.#wouldGrow() && !this.#growth.request()) return
      this.#stopWaiting(turn)
      this.#running[turn.kind]++
      turn.begin()
    }
    this.#growth.endWait()
  }

  #stopWaiting(turn: Turn): boolean {
    const queue = this.#waiting[turn.kind]
    queue.get(turn)?.cancelTimer?.()
    return queue.delete(turn)
  }

  #next(): [Turn, Waiting] | undefined {
    if (this.#count >= this.#countMax) return undefined
    const urgent = this.#first('urgent')
    const cursors = this.#first('cursors')
    const snapshot = this.#first('snapshot')
    if (this.#countMax === Infinity) return urgent ?? cursors ?? snapshot
    // The pool cannot grow, so a stream of urgent calls would starve the others.
    const call = earlierOf(urgent, cursors)
    return this.#running.snapshot === 0 ? earlierOf(call, snapshot) : (call ?? snapshot)
  }

  /** The oldest turn of a kind, if the pool has room for that kind. */
  #first(kind: TurnKind): [Turn, Waiting] | undefined {
    const queue = this.#waiting[kind]
    return queue.size > 0 && this.#hasRoomFor(kind) ? queue.entries().next().value : undefined
  }

  #hasRoomFor(kind: TurnKind): boolean {
    if (kind === 'urgent' || this.#running[kind] === 0) return true
    const size = Math.min(this.#countMax, this.#pool.options?.max ?? Infinity)
    if (kind === 'snapshot') return this.#count < size || this.#running.snapshot + 1 <= size / 2
    return this.#running.cursors + 1 <= (size - this.#running.snapshot) * cursorsShare
  }

  /** True if a further call would open a connection that a short wait may save. */
  #wouldGrow(): boolean {
    const { totalCount = Infinity, options } = this.#pool
    if (options?.maxUses === 1 || totalCount >= (options?.max ?? Infinity)) return false
    return this.#count >= Math.max(totalCount, keptConnections + this.#running.snapshot)
  }
}

function earlierOf(
  one: [Turn, Waiting] | undefined,
  other: [Turn, Waiting] | undefined,
): [Turn, Waiting] | undefined {
  return one === undefined || (other !== undefined && other[1].number < one[1].number) ? other : one
}
