/** Where `goethe backup` writes: standard output, a file, or a directory that keeps many backups. */
import { mkdir, stat } from 'node:fs/promises'
import { join, sep } from 'node:path'
import type { ByteSink, EventLogApi, TransferResult } from '@goethe/core'
import { exportEndBytesMax, recordsHashOf } from '@goethe/core/internal/backup'
import { type BackupName, backupName, backupsIn } from './backup-name.js'
import { checkReplacement, setAside } from './backup-replacement.js'
import {
  checkHistory,
  checkNoGap,
  checkNotOlder,
  checkSameLog,
  checkSeries,
} from './backup-series.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { newDirectoryMode } from '../output/file-modes.js'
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
   * Keeps the written backup, and resolves with where it is, or with undefined if it holds nothing new. `isWhole` is
   * false if the backup has left out something that is damaged.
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
  if (isDirectory || options.sinceLast) return directoryTarget(log, path, options)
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
  log: EventLogApi,
  directory: string,
  { after: wanted, sinceLast }: BackupRange,
): Promise<BackupTarget> {
  await mkdir(directory, { recursive: true, mode: newDirectoryMode }).catch((cause: Error) => {
    throw new Failure(`The backup directory ${directory} cannot be created: ${cause.message}`, {
      cause,
    })
  })
  const backups = await backupsIn(directory)
  const newest = backups.at(-1)
  const last = sinceLast ? newest : undefined
  const since = last && (await checkSeries(directory, backups))
  if (wanted !== undefined) checkNoGap(directory, backups, wanted)
  // With `since`, the export itself compares the histories.
  if (newest !== undefined && since === undefined) await checkHistory(log, directory, newest)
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
      if (newest !== undefined) checkNotOlder(directory, newest, result)
      const before = await newestWithEnd(directory, result)
      // An increment without events is kept only if its other records, such as cursors, differ from the last backup's.
      const isIdle = last !== undefined && result.events === 0
      if (isIdle && before && (await hasSameRecords(join(directory, before.file), end.bytes)))
        return undefined
      // A backup takes the name of another one only if they have the same bytes.
      const isSame = before !== undefined && (await file.equals(join(directory, before.file)))
      const revision = (before?.revision ?? 0) + (isSame ? 0 : 1)
      const path = join(directory, backupName(result.logId, after, result.lastId, revision))
      await file.finish(path)
      return path
    },
    close: () => file.close(),
  }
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
