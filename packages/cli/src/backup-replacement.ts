/** Decides whether `goethe backup FILE` may replace the file: only if the log has all that a backup in it has. */
import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import { type EventLogApi, type TransferResult, isGoetheError } from '@goethe/core'
import { type ExportOrigin, originOfExport } from '@goethe/core/contract'
import { exportRefusal } from './export-refusal.js'
import { Failure, messageOf } from './output/failure.js'

const advice =
  'Keep that backup, and pass another file or a directory. If nobody needs it, delete it'

/**
 * Call it before the export, because a replica may catch up during the export. Call the function that it returns
 * with the result. Both throw if the file must stay.
 */
export async function checkReplacement(
  log: EventLogApi,
  path: string,
): Promise<(result: TransferResult, isWhole: boolean) => Promise<void>> {
  const lacking = (reason: string): Failure =>
    new Failure(`${path} has changes that the log lacks or cannot confirm: ${reason}`, { advice })
  const before = await backupIn(path)
  const refusal = before && (await exportRefusal(log, { since: before.point }))
  if (isGoetheError(refusal, 'GOETHE_DIVERGED'))
    throw lacking(
      'it is from another log, or this one was restored to an earlier state or repaired',
    )
  if (isGoetheError(refusal, 'GOETHE_UNAVAILABLE')) throw lacking(messageOf(refusal))
  if (refusal !== undefined) throw refusal
  const isConfirmed = before?.isOfEarlierVersion === false && (await confirms(log, before.point))
  return async ({ logId, lastId }, isWhole) => {
    const now = await backupIn(path)
    if (now === undefined) return
    if (now.point !== before?.point) throw lacking('another command has written it meanwhile')
    if (!isWhole)
      throw new Failure(`The log is damaged, and ${path} may have what it has lost`, { advice })
    if (lastId < now.lastId) throw lacking('it has later events')
    // If the history cannot confirm the backup, the command requires the same log id.
    if (!isConfirmed && logId !== now.logId) throw lacking('it is from a log with another id')
  }
}

/** Undefined if there is no such file, or if it is no backup. */
async function backupIn(path: string): Promise<ExportOrigin | undefined> {
  if ((await stat(path).catch(() => undefined))?.isFile() !== true) return undefined
  try {
    return await originOfExport(createReadStream(path))
  } catch (cause) {
    if (isGoetheError(cause, 'GOETHE_CORRUPT')) return undefined
    throw new Failure(`${path} may be a backup, but cannot be read: ${messageOf(cause)}`, {
      advice,
      cause,
    })
  }
}

/** An earlier server refuses the question. */
async function confirms(log: EventLogApi, point: string): Promise<boolean> {
  return (await log.history({ includes: point }).catch(() => undefined))?.includes === true
}
