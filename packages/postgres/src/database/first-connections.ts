/**
 * A session keeps each routine that it has compiled. The first connections of a pool have checked the schema and joined
 * the workers, and would keep that memory as long as the process runs. So the pool replaces them once, in a quiet moment.
 */
import { systemClock } from '@goethe/core/engine'
import type { Pool, PoolClient } from 'pg'
import { keptConnections } from '../limits.js'

/** By then, most services have started, and their pool has closed the spare connections. */
const startMs = 15_000
const lookMs = 1000

const clock = systemClock()

export function replaceFirstConnections(pool: Pool): void {
  const look = (): void => {
    const { ending, idleCount, totalCount, waitingCount } = pool
    if (ending) return
    if (totalCount <= keptConnections && idleCount === totalCount && waitingCount === 0)
      void replace(pool)
    else clock.setTimer(look, lookMs, 'background')
  }
  pool.once('connect', () => clock.setTimer(look, startMs, 'background'))
}

/** It closes a connection only after it has got another, because a full database may not give one back. */
async function replace(pool: Pool): Promise<void> {
  const old = await take(pool, pool.idleCount)
  const fresh = await take(pool, Math.min(old.length, pool.options.max - pool.totalCount))
  for (const [index, client] of [...old, ...fresh].entries()) {
    client.off('error', ignore)
    client.release(index < fresh.length)
  }
}

async function take(pool: Pool, length: number): Promise<PoolClient[]> {
  const one = async (): Promise<PoolClient> => (await pool.connect()).on('error', ignore)
  const outcomes = await Promise.allSettled(Array.from({ length }, one))
  return outcomes.flatMap((outcome) => (outcome.status === 'fulfilled' ? [outcome.value] : []))
}

function ignore(): void {}
