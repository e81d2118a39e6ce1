/** What a whole PostgreSQL server has used since its start. Needs Linux. */
import { readFileSync } from 'node:fs'
import { cpuOfProcess } from '../../src/cpu-time'
import { sum } from '../../src/statistics'
import { type Queryable, countOf } from '../database'

export interface ServerUsage {
  /** The syncs of the write-ahead log. */
  flushes: number
  cpuMs: number
  /** The open connections of clients, and the memory that their backends have allocated. */
  connections: number
  connectionsMiB: number
}

/** `admin` must have a single connection, which is left out. */
export async function serverUsage(admin: Queryable, serverPid: number): Promise<ServerUsage> {
  const { rows } = await admin.query<{ pid: number; backend_type: string }>(
    'select pid, backend_type from pg_stat_activity where pid <> pg_backend_pid()',
  )
  const own = await admin.query<{ pid: number }>('select pg_backend_pid() as pid')
  const clients = rows.filter((row) => row.backend_type === 'client backend')
  return {
    cpuMs: cpuOfProcess(serverPid).ms - cpuOfProcess(own.rows[0]!.pid).ms,
    connections: clients.length,
    connectionsMiB: sum(clients.map(({ pid }) => memoryMiBOf(pid))),
    flushes: await flushesOf(admin),
  }
}

/** PostgreSQL 18 has moved this count to another view. */
async function flushesOf(admin: Queryable): Promise<number> {
  const column = "pg_attribute where attrelid = 'pg_stat_wal'::regclass and attname = 'wal_sync'"
  const { rows } = await admin.query<{ flushes: string }>(
    (await countOf(admin, column)) > 0
      ? 'select wal_sync as flushes from pg_stat_wal'
      : "select sum(fsyncs) as flushes from pg_stat_io where object = 'wal'",
  )
  return Number(rows[0]!.flushes)
}

/** The first number divides inherited pages among their owners, but a container may forbid reading it. */
function memoryMiBOf(pid: number): number {
  const found =
    /Pss_Anon:\s+(\d+)/.exec(readProcessFile(pid, 'smaps_rollup')) ??
    /RssAnon:\s+(\d+)/.exec(readProcessFile(pid, 'status'))
  return Number(found?.[1] ?? 0) / 1024
}

/** Returns an empty string if the process has just ended. */
function readProcessFile(pid: number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8')
  } catch {
    return ''
  }
}
