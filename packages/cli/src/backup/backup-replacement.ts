/**
 * `goethe backup FILE` overwrites an existing backup only if the log has every change that this backup has. Otherwise
 * the existing file gets a new name. Each backup records a point, which names the log's state at that time, and the log
 * can tell whether its history includes that point.
 */
import { createReadStream, existsSync } from 'node:fs'
import { rename, stat } from 'node:fs/promises'
import { type EventLogApi, type TransferResult, isGoetheError } from '@goethe/core'
import { type ExportOrigin, originOfExport } from '@goethe/core/internal/backup'
import { exportRefusal } from './export-refusal.js'
import { Failure, messageOf } from '../output/failure.js'

/**
 * Call this before the export, because a replica may catch up during the export. Afterwards, call the returned function
 * with the export's result. It resolves with the reason why the present file must be kept, if there is one. Rejects if
 * the new backup, which has the events after the id `after`, would begin later than the present one.
 */
export async function checkReplacement(
  log: EventLogApi,
  path: string,
  after: bigint,
): Promise<(result: TransferResult, isWhole: boolean) => Promise<string | undefined>> {
  const before = await backupIn(path)
  const origin = before instanceof Error ? undefined : before
  if (origin !== undefined && origin.after < after) {
    const content = origin.after === 0n ? 'a full backup' : `the events after ${origin.after}`
    throw new Failure(
      `${path} has ${content}, and a backup of the events after ${after} cannot be restored without it`,
      { advice: 'Use a new file name for each incremental backup' },
    )
  }
  const point = origin?.point
  const refusal = point === undefined ? undefined : await exportRefusal(log, { since: point })
  const isConfirmed = point !== undefined && (await confirms(log, point))
  return async ({ logId, lastId }, isWhole) => {
    const now = await backupIn(path)
    if (now === undefined) return undefined
    if (now instanceof Error) return `it cannot be read: ${messageOf(now)}`
    if (now.point !== point) return 'another command has written it meanwhile'
    if (isGoetheError(refusal, 'GOETHE_DIVERGED'))
      return 'it is from another log, or this one was restored to an earlier state or repaired'
    if (refusal !== undefined) return messageOf(refusal)
    if (!isWhole) return 'the log is damaged'
    if (lastId < now.lastId) return 'it has later events'
    // If the history cannot confirm the backup, the command requires the same log id.
    const isSameLog = (isConfirmed && !now.isOfEarlierVersion) || logId === now.logId
    return isSameLog ? undefined : 'it is from a log with another id'
  }
}

/** Gives the file a name that no other one has, and resolves with it. */
export async function setAside(path: string): Promise<string> {
  let number = 1
  while (existsSync(`${path}.kept-${number}`)) number++
  await rename(path, `${path}.kept-${number}`)
  return `${path}.kept-${number}`
}

/** Undefined if there is no such file, or if it is no backup. An error if it cannot be read. */
async function backupIn(path: string): Promise<ExportOrigin | Error | undefined> {
  if ((await stat(path).catch(() => undefined))?.isFile() !== true) return undefined
  try {
    return await originOfExport(createReadStream(path))
  } catch (cause) {
    return isGoetheError(cause, 'GOETHE_CORRUPT') ? undefined : (cause as Error)
  }
}

/** False also if the log cannot answer now, as a member without a leader. */
async function confirms(log: EventLogApi, point: string): Promise<boolean> {
  return (await log.history({ includes: point }).catch(() => undefined))?.includes === true
}
