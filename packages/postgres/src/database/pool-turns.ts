/**
 * Decides when a call may ask the pool for a connection. All logs on a pool share one `PoolTurns`.
 *
 * A change of one consumer can keep the lock of all cursors for seconds. The calls that need this lock would fill the pool
 * meanwhile, so they leave a quarter of it to appends and reads.
 *
 * If the database has no room for a further connection, the pool would try a new login for each call. So for a while, the
 * calls take turns on the connections that it has.
 */
import { systemClock } from '@goethe/core/engine'
import type { PoolCounts } from './pool-demand.js'
import type { PostgresPool } from './pool.js'

export interface Turn {
  readonly locksCursors: boolean
  begin(): void
}

const cursorsShare = 0.75

/** This long after a refusal, the pool may grow again. */
const refusedMs = 5000

const clock = systemClock()
const turnsOfPools = new WeakMap<PostgresPool, PoolTurns>()

export function turnsOf(pool: PostgresPool): PoolTurns {
  if (!turnsOfPools.has(pool)) turnsOfPools.set(pool, new PoolTurns(pool))
  return turnsOfPools.get(pool)!
}

export class PoolTurns {
  readonly #pool: PoolCounts
  readonly #waiting = new Set<Turn>()
  #count = 0
  #cursorsCount = 0
  /** Finite only after a refusal. */
  #countMax = Infinity

  constructor(pool: PoolCounts) {
    this.#pool = pool
  }

  ask(turn: Turn): void {
    if (this.#hasRoomFor(turn)) this.#begin(turn)
    else this.#waiting.add(turn)
  }

  /** Call this once for each turn, even if it has not begun. */
  end(turn: Turn): void {
    if (this.#waiting.delete(turn)) return
    this.#count--
    if (turn.locksCursors) this.#cursorsCount--
    this.#beginWaiting()
  }

  noteRefusal(): void {
    const { totalCount } = this.#pool
    // Without a connection, each call must try for itself, so that its error names the cause.
    if (!totalCount) return this.#allowGrowth()
    if (this.#countMax === Infinity)
      clock.setTimer(() => this.#allowGrowth(), refusedMs, 'background')
    this.#countMax = totalCount
  }

  #allowGrowth(): void {
    this.#countMax = Infinity
    this.#beginWaiting()
  }

  #beginWaiting(): void {
    for (const turn of this.#waiting) {
      if (this.#count >= this.#countMax) return
      if (this.#hasRoomFor(turn)) this.#begin(turn)
    }
  }

  #begin(turn: Turn): void {
    this.#waiting.delete(turn)
    this.#count++
    if (turn.locksCursors) this.#cursorsCount++
    turn.begin()
  }

  #hasRoomFor({ locksCursors }: Turn): boolean {
    if (this.#count >= this.#countMax) return false
    if (!locksCursors || this.#cursorsCount === 0) return true
    const size = Math.min(this.#countMax, this.#pool.options?.max ?? Infinity)
    return this.#cursorsCount + 1 <= size * cursorsShare
  }
}
