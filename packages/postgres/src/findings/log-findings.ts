/** Judges the state of a log in PostgreSQL, for `goethe doctor` and the console. */
import { type Finding, bad, good, warning } from '@goethe/core/internal/support'
import { formatDuration } from '@goethe/core/internal/text'
import type { DatabaseState, LogState } from '../inspect-database.js'
import { rightsFinding, schemaFinding, tableFindings } from './audit-findings.js'

/** An append holds the lock for milliseconds. */
const lockWaitMsMax = 1000

/** `address` must have no password. */
export function connectionFinding(
  address: string,
  { serverVersion, roundTripMs }: DatabaseState,
): Finding {
  return good(
    'database',
    `PostgreSQL ${serverVersion} at ${address} answers in ${formatDuration(roundTripMs)}.`,
  )
}

/** The log must come from an inspection with the option `audit`. */
export function logFindings(schema: string, state: DatabaseState, log: LogState): Finding[] {
  const audit = log.audit!
  return [
    schemaFinding(schema, log.schemaVersion, audit),
    rightsFinding(audit),
    ...tableFindings(schema, audit),
    appendsFinding(state, log),
    durabilityFinding(state),
    lockFinding(log),
  ]
}

function appendsFinding(
  { isReadOnly }: DatabaseState,
  { id, isImporting, audit }: LogState,
): Finding {
  if (audit?.incompleteTable !== undefined) {
    return bad(
      'log',
      `The log ${id} rejects changes, because its table '${audit.incompleteTable}' lacks rows, as after a partial restore.`,
      'Restore all tables of the schema from one dump.',
    )
  }
  if (isImporting) {
    return bad(
      'log',
      `The log ${id} rejects appends, because a restore is incomplete.`,
      'Wait for the restore. If it was interrupted, run `goethe restore` with the same backup again.',
    )
  }
  if (audit?.leftAppends) {
    return warning(
      'log',
      `The log ${id} has committed events that SQL and roles that may only read cannot see yet.`,
      "A process has ended right after a COMMIT with visible: 'afterCommit'. Open the log once with a role that may append.",
    )
  }
  if (!isReadOnly) return good('log', `The log ${id} accepts appends.`)
  return warning(
    'log',
    `The log ${id} rejects appends, because the database is a standby or read-only.`,
    'To append, connect to the primary.',
  )
}

export function durabilityFinding({
  fsync,
  synchronousCommit,
  hasSynchronousStandbys,
  isNeon,
}: Pick<
  DatabaseState,
  'fsync' | 'synchronousCommit' | 'hasSynchronousStandbys' | 'isNeon'
>): Finding {
  if (isNeon && synchronousCommit !== 'local')
    return good('durability', "An append is complete once Neon's storage servers have it.")
  if (!fsync && !isNeon) {
    return warning(
      'durability',
      'The database runs with fsync = off, so a power cut can lose events and damage it.',
      'Turn fsync on, unless the database is for tests.',
    )
  }
  if ((hasSynchronousStandbys || isNeon) && synchronousCommit === 'local') {
    return warning(
      'durability',
      'With synchronous_commit = local, appends do not wait for the synchronous standby, so a failover can lose them.',
      'Set synchronous_commit = on for the user of the log.',
    )
  }
  const setting =
    synchronousCommit === 'off'
      ? 'off, but the log turns it on for its own commits'
      : synchronousCommit
  const standby = hasSynchronousStandbys ? ' and on a synchronous standby' : ''
  return good(
    'durability',
    `An append is complete once it is on disk${standby} (synchronous_commit is ${setting}).`,
  )
}

export function lockFinding({
  lockWaiters,
  lockWaitMs,
  lockHolder,
}: Pick<LogState, 'lockWaiters' | 'lockWaitMs' | 'lockHolder'>): Finding {
  if (lockWaiters === 0) return good('lock', 'No append is waiting for the lock of the log.')
  const waiters = lockWaiters === 1 ? '1 connection' : `${lockWaiters} connections`
  const message = `The lock of the log has kept ${waiters} waiting for up to ${formatDuration(lockWaitMs)}.`
  if (lockWaitMs <= lockWaitMsMax) return good('lock', message)
  return warning(
    'lock',
    message,
    lockHolder === undefined
      ? 'Find the holder of this advisory lock in pg_locks.'
      : `See what its holder is doing: select * from pg_stat_activity where pid = ${lockHolder}`,
  )
}
