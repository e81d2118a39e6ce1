/**
 * A session keeps each routine that it has compiled. The first connections of a pool have checked the schema and joined
 * the workers, and would keep that memory as long as the process runs. So the pool replaces them once, in a quiet moment.
 */
import { systemClock } from '@goethe/core/internal/basics'
import type { Pool, PoolClient } from 'pg'
import { keptConnections } from '../limits.js'

/** By then, most services have started, and their pool has closed the spare connections. */
const startMs = 15_000
const lookMs = 1000

const clock = systemClock()

/** Lends connections without a test of them, and without counting that as their use. */
export interface Lender {
  take(): Promise<PoolClient>
  putBack(client: PoolClient): void
  /** `take` tries only one kind of connection. This repeats `open` with plain text if the server has refused TLS. */
  withFallback(open: () => Promise<PoolClient[]>): Promise<PoolClient[]>
}

export function replaceFirstConnections(pool: Pool, lender: Lender): void {
  const look = (): void => {
    const { ending, idleCount, totalCount, waitingCount } = pool
    if (ending) return
    if (totalCount <= keptConnections && idleCount === totalCount && waitingCount === 0)
      void replace(pool, lender)
    else clock.setTimer(look, lookMs, 'background')
  }
  pool.once('connect', () => clock.setTimer(look, startMs, 'background'))
}

/** It closes a connection only after it has got another, because a full database may not give one back. */
async function replace(pool: Pool, lender: Lender): Promise<void> {
  const count = pool.idleCount
  const fresh = await lender.withFallback(() => openNew(pool, lender, count)).catch(none)
  // If an old one is busy now, the pool closes a spare connection later.
  const old = await take(lender, Math.min(fresh.length, freeCountOf(pool))).catch(none)
  for (const client of old) client.release(true)
  putBack(lender, fresh)
}

/** A pool opens a connection only if none is idle. The idle ones return in the same turn, so no call waits for a login. */
async function openNew(pool: Pool, lender: Lender, count: number): Promise<PoolClient[]> {
  const idle = await take(lender, freeCountOf(pool))
  const opening = take(lender, Math.min(count, pool.options.max - pool.totalCount))
  putBack(lender, idle)
  return await opening
}

/** Rejects only if it has got none. */
async function take(lender: Lender, length: number): Promise<PoolClient[]> {
  const one = async (): Promise<PoolClient> => (await lender.take()).on('error', ignore)
  const outcomes = await Promise.allSettled(Array.from({ length }, one))
  const taken = outcomes.flatMap((outcome) =>
    outcome.status === 'fulfilled' ? [outcome.value] : [],
  )
  if (taken.length === 0 && outcomes[0]?.status === 'rejected') throw outcomes[0].reason
  return taken
}

function putBack(lender: Lender, clients: readonly PoolClient[]): void {
  for (const client of clients) lender.putBack(client.off('error', ignore))
}

function freeCountOf({ idleCount, waitingCount }: Pool): number {
  return idleCount - waitingCount
}

function none(): PoolClient[] {
  return []
}

function ignore(): void {}
