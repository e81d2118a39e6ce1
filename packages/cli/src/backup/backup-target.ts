/** Where `goethe backup` writes: standard output, a file, or a directory that keeps many backups. */
import { createReadStream } from 'node:fs'
import { mkdir, stat } from 'node:fs/promises'
import { join, sep } from 'node:path'
import { type ByteSink, type EventLogApi, type TransferResult, isGoetheError } from '@goethe/core'
import { exportEndBytesMax, originOfExport, recordsHashOf } from '@goethe/core/internal'
import { type BackupName, backupName, backupsIn, logStart } from './backup-name.js'
import { checkReplacement, setAside } from './backup-replacement.js'
import { exportRefusal } from './export-refusal.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { LastBytes, lastBytesOf } from './last-bytes.js'
import { NewFile, fileAt } from './new-file.js'
import type { Shell } from '../shell.js'

/** The destination of one backup. */
interface BackupTarget {
  after: bigint
  /** The point of the backup that this one continues, if that is known. */
  since?: string | undefined
  sink: ByteSink
  /**
   * Keeps the written backup, and resolves with its place, or with undefined if it holds nothing
   * new. `isWhole` is false if the backup has left out something that is damaged.
   */
  keep(result: TransferResult, isWhole: boolean): Promise<string | undefined>
  close(): Promise<void>
}

/** Which events a backup holds: all, those after an event, or those after the last backup. */
export interface BackupRange {
  after?: bigint
  sinceLast?: true
}

export async function backupTarget(
  shell: Shell,
  log: EventLogApi,
  path: string,
  options: BackupRange,
): Promise<BackupTarget> {
  if (path === '-') return standardOutput(shell, options)
  const isDirectory = await stat(path).then(
    (info) => info.isDirectory(),
    () => path.endsWith('/') || path.endsWith(sep),
  )
  if (isDirectory || options.sinceLast) return directoryTarget(shell, log, path, options)
  return fileTarget(shell, log, path, options)
}

async function fileTarget(
  shell: Shell,
  log: EventLogApi,
  given: string,
  { after = 0n }: BackupRange,
): Promise<BackupTarget> {
  const path = await fileAt(given)
  const reasonToKeep = await checkReplacement(log, path, after)
  const file = await NewFile.create(path)
  return {
    after,
    sink: (chunk) => file.write(chunk),
    keep: async (result, isWhole) => {
      await file.finish(path, async () => {
        const reason = await reasonToKeep(result, isWhole)
        if (reason === undefined) return
        await shell.notes.line(
          `The former ${path} may have changes that the log lacks (${reason}). ` +
            `It is now ${await setAside(path)}: delete it if nobody needs it. ` +
            'Goethe never deletes such files, and they keep events that you redact or delete',
        )
      })
      return given
    },
    close: () => file.close(),
  }
}

function standardOutput({ output }: Shell, { after = 0n, sinceLast }: BackupRange): BackupTarget {
  if (sinceLast) {
    throw new Failure(
      '--since-last needs a directory with earlier backups: pass a directory instead of -',
      {
        exitCode: exitCode.wrongUsage,
      },
    )
  }
  if (output.isTerminal) {
    throw new Failure('A backup cannot be written to a terminal: pass a file name, or use a pipe', {
      exitCode: exitCode.wrongUsage,
    })
  }
  return {
    after,
    sink: (chunk) => output.write(chunk),
    keep: () => Promise.resolve('standard output'),
    close: () => Promise.resolve(),
  }
}

async function directoryTarget(
  { notes }: Shell,
  log: EventLogApi,
  directory: string,
  { after: wanted, sinceLast }: BackupRange,
): Promise<BackupTarget> {
  await mkdir(directory, { recursive: true }).catch((cause: Error) => {
    throw new Failure(`The backup directory ${directory} cannot be created: ${cause.message}`, {
      cause,
    })
  })
  const newest = (await backupsIn(directory)).at(-1)
  const last = sinceLast ? newest : undefined
  const since = last && (await pointOf(join(directory, last.file)))
  const lacksNewest = !sinceLast && newest && (await lacksBackup(log, join(directory, newest.file)))
  const after = last?.lastId ?? wanted ?? 0n
  const file = await NewFile.create(join(directory, 'goethe'))
  const end = new LastBytes(exportEndBytesMax)
  return {
    after,
    since,
    sink: (chunk) => {
      end.push(chunk)
      return file.write(chunk)
    },
    keep: async (result) => {
      if (last !== undefined) checkSameLog(directory, last, result)
      const before = await newestWithEnd(directory, result)
      const isIdle = last !== undefined && result.events === 0
      if (isIdle && before && (await hasSameRecords(join(directory, before.file), end.bytes)))
        return undefined
      // A backup takes the name of another one only if they have the same bytes.
      const isSame = before !== undefined && (await file.equals(join(directory, before.file)))
      const revision = (before?.revision ?? 0) + (isSame ? 0 : 1)
      const path = join(directory, backupName(result.logId, after, result.lastId, revision))
      await file.finish(path)
      if (newest !== undefined && newest.lastId > result.lastId) {
        await notes.line(
          `${newest.file} has later events than this backup, so a restore of ${directory} takes that one. ` +
            'If the log was restored to an earlier state, use a new directory',
        )
      } else if (lacksNewest) {
        await notes.line(
          `${newest.file} has changes that the log lacks, but a restore of ${directory} may take the new backup. ` +
            'Keep that file, and use a new directory',
        )
      }
      return path
    },
    close: () => file.close(),
  }
}

/** A full backup goes into a new file in any case, so an older file that cannot be read does not stop it. */
async function lacksBackup(log: EventLogApi, path: string): Promise<boolean> {
  const since = await pointOf(path).catch(() => undefined)
  return since !== undefined && (await exportRefusal(log, { since })) !== undefined
}

async function pointOf(path: string): Promise<string> {
  try {
    return (await originOfExport(createReadStream(path))).point
  } catch (cause) {
    if (!isGoetheError(cause, 'GOETHE_CORRUPT')) throw cause
    throw new Failure(`The last backup, ${path}, is damaged: ${cause.message}`, {
      advice: 'Make a full backup, without --since-last',
      cause,
    })
  }
}

/**
 * Throws if the last backup in the directory is of another log, or newer than this one. The history of the log cannot
 * always tell that.
 */
function checkSameLog(
  directory: string,
  last: BackupName,
  { logId, lastId }: TransferResult,
): void {
  if (last.log !== logStart(logId)) {
    throw new Failure(`The backups in ${directory} belong to another log`, {
      advice: 'Use a separate backup directory for each log',
    })
  }
  if (last.lastId <= lastId) return
  throw new Failure(
    `The last event of the log, ${lastId}, is older than that of the last backup in ${directory}, ` +
      `${last.lastId}: this cluster member has not caught up, or an older copy replaced the log`,
    {
      advice:
        'Back up another member. If the log is an older copy, make a full backup in a new directory',
    },
  )
}

/** The newest backup that ends with the same event. It may be one of the log from which this one was restored. */
async function newestWithEnd(
  directory: string,
  { lastId }: TransferResult,
): Promise<BackupName | undefined> {
  return (await backupsIn(directory)).findLast((backup) => backup.lastId === lastId)
}

/** Compares a file with the last bytes of a new backup. */
async function hasSameRecords(path: string, end: Uint8Array): Promise<boolean> {
  const hash = recordsHashOf(end)
  return hash !== undefined && hash === recordsHashOf(await lastBytesOf(path, exportEndBytesMax))
}
