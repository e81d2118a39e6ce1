import { type Durability, withJson } from '@goethe/core/internal/api'
import type { LogContext } from '../context.js'

export interface PostgresLogStatus {
  id: string
  /** The last id that readers can see. */
  lastId: bigint
  /** 'os' if the server runs with `fsync = off`. */
  durability: Durability
  indexIntervalMs: number
  /** False on a replica, on a read-only connection, and until an import is complete. It ignores the role's rights. */
  writable: boolean
  /** True on a replica, whose reads may lack the latest appends. Otherwise it is missing. */
  isReplica?: true
  /** Number of redactions and deletions that any process has begun and that have not ended. */
  pendingErasures: number
}

const writableSql = `
  select (current_setting('transaction_read_only') = 'off' and not goethe.is_importing())::text as answer,
    pg_is_in_recovery()::text as is_replica`

export async function statusOf(
  { database, facts }: LogContext,
  positions: { lastId(): Promise<bigint> },
): Promise<PostgresLogStatus> {
  const [lastId, { pendingErasures }, [row]] = await Promise.all([
    positions.lastId(),
    database.ask('describe_progress'),
    database.read(writableSql, []),
  ])
  return withJson({
    id: facts.id,
    lastId,
    durability: facts.durability,
    indexIntervalMs: facts.intervalMs,
    writable: row!['answer'] === 'true',
    ...(row!['is_replica'] === 'true' && { isReplica: true as const }),
    pendingErasures,
  })
}
