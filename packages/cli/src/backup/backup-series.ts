/**
 * Checks that a restore of a directory of backups will give the state of the backup that is added to it.
 *
 * A restore needs a *chain*: a full backup, and then those that each continue where the one before ends. The name of
 * each file has its last id and a part of the log's id (`logStart`). Its header has the *point* of the log's history
 * at which it was made.
 */
import { createReadStream } from 'node:fs'
import { join } from 'node:path'
import { type EventLogApi, type TransferResult, isGoetheError } from '@goethe/core'
import { exportEndBytesMax, isEndOfExport, originOfExport } from '@goethe/core/internal/backup'
import { Failure } from '../output/failure.js'
import { type BackupName, backupChain, logStart } from './backup-name.js'
import { exportRefusal } from './export-refusal.js'
import { lastBytesOf } from './last-bytes.js'

const fullAdvice = 'Make a full backup, without --since-last'

/**
 * Rejects if a backup that a restore needs is missing or truncated. Resolves with the point of the newest one. It reads
 * only both ends of each file, so that an incremental backup stays quick.
 */
export async function checkSeries(
  directory: string,
  backups: readonly BackupName[],
): Promise<string | undefined> {
  const chain = backupChain(backups)
  if (chain === undefined) {
    throw new Failure(
      `${directory} lacks its full backup or an incremental one, so a further backup could not be restored`,
      { advice: fullAdvice },
    )
  }
  let point: string | undefined
  for (const { file } of chain) {
    const path = join(directory, file)
    point = await pointOf(path)
    if (!isEndOfExport(await lastBytesOf(path, exportEndBytesMax)))
      throw damagedBackup(path, 'its end is missing')
  }
  return point
}

/** Throws if a backup of the events after this id would leave a gap in a series that can be restored now. */
export function checkNoGap(directory: string, backups: readonly BackupName[], after: bigint): void {
  const newest = backupChain(backups)?.at(-1)
  if (newest === undefined || after <= newest.lastId) return
  throw new Failure(
    `The backups in ${directory} end with event ${newest.lastId}, so one of the events after ${after} would leave a gap`,
    { advice: 'Pass --since-last instead of --after' },
  )
}

/** Rejects if the log lacks a change that the newest backup has. A damaged backup must not stop a new one. */
export async function checkHistory(
  log: EventLogApi,
  directory: string,
  newest: BackupName,
): Promise<void> {
  const since = await pointOf(join(directory, newest.file)).catch(() => undefined)
  const refusal = since === undefined ? undefined : await exportRefusal(log, { since })
  if (isGoetheError(refusal, 'GOETHE_DIVERGED')) throw otherHistory(directory, refusal)
}

export function otherHistory(directory: string, cause: unknown): Failure {
  return new Failure(
    `The backups in ${directory} belong to another log, or to another history of this one. A log lacks ` +
      'changes of its last backup after a restore to an earlier time or a repair with losses, and so does a copy',
    { advice: 'For this log, make a full backup in a new directory', cause },
  )
}

/** Throws if the backup that an incremental one continues is of another log. */
export function checkSameLog(directory: string, last: BackupName, { logId }: TransferResult): void {
  if (last.log === logStart(logId)) return
  throw new Failure(`The backups in ${directory} belong to another log`, {
    advice: 'Use a separate backup directory for each log',
  })
}

/** Throws if a restore would prefer an existing backup to the new one. The history cannot always tell that. */
export function checkNotOlder(
  directory: string,
  newest: BackupName,
  { lastId }: TransferResult,
): void {
  if (newest.lastId <= lastId) return
  throw new Failure(
    `The last event of the log, ${lastId}, is older than that of the last backup in ${directory}, ` +
      `${newest.lastId}: this cluster member has not caught up, or an older copy replaced the log`,
    {
      advice:
        'Back up another member. If the log is an older copy, make a full backup in a new directory',
    },
  )
}

async function pointOf(path: string): Promise<string> {
  try {
    return (await originOfExport(createReadStream(path))).point
  } catch (cause) {
    throw isGoetheError(cause, 'GOETHE_CORRUPT') ? damagedBackup(path, cause.message, cause) : cause
  }
}

function damagedBackup(path: string, reason: string, cause?: unknown): Failure {
  return new Failure(`The backup ${path}, which a restore needs, is damaged: ${reason}`, {
    advice: fullAdvice,
    cause,
  })
}
