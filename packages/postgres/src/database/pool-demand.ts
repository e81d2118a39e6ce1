/**
 * Warns if handlers leave the log no connection of the application's pool. A worker then cannot renew its leases, and
 * other workers start its jobs again. Many handlers never use the pool, so their number alone is no reason to warn.
 */
import { warn } from '@goethe/core/engine'
import type { PostgresPool } from './pool.js'

/** What a `Pool` of `pg` tells of itself. */
export interface PoolCounts {
  readonly options?: { readonly max?: number; readonly maxUses?: number }
  readonly totalCount?: number
  readonly idleCount?: number
  readonly waitingCount?: number
}

interface RunningWorker {
  readonly concurrency: number
  readonly onWarning: (text: string) => void
}

const demands = new WeakMap<PostgresPool, PoolDemand>()

/** All logs on a pool share one. */
export function demandOf(pool: PostgresPool): PoolDemand {
  if (!demands.has(pool)) demands.set(pool, new PoolDemand(pool))
  return demands.get(pool)!
}

export class PoolDemand {
  /** The connections that logs use or wait for. */
  ownCount = 0
  readonly workers: Set<RunningWorker> = new Set()
  readonly #pool: PoolCounts

  constructor(pool: PoolCounts) {
    this.#pool = pool
  }

  /** Called when a handler has started, and when the log needs a connection. */
  check(): void {
    const { options, totalCount = 0, idleCount = 0, waitingCount = 0 } = this.#pool
    const max = options?.max ?? Infinity
    if (totalCount - idleCount + waitingCount - this.ownCount < max) return
    const workers = [...this.workers].sort((one, other) => other.concurrency - one.concurrency)
    const handlers = workers.reduce((sum, { concurrency }) => sum + concurrency, 0)
    if (handlers < max) return
    warn(
      'GOETHE_SMALL_POOL',
      `Workers with a concurrency of ${handlers} share a pool of ${max} with the log, and your queries have taken all ` +
        'its connections. While that lasts, the log cannot renew running jobs, so other workers may start them again. ' +
        `Pass an address to openPostgresLog(), or raise the pool's 'max' above ${handlers}`,
      { scope: this, subject: 'pool', onWarning: workers[0]?.onWarning },
    )
  }
}
