import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import {
  type EventLogApi,
  type GoetheError,
  type TransferResult,
  isGoetheError,
} from '@goethe/core'
import { hasLoss } from '@goethe/core/internal/history'
import { formatSize, plural } from '@goethe/core/internal/text'
import { openInput } from '@goethe/input'
import type { Command } from 'commander'
import { idOrTimeParser } from '../arguments/position.js'
import { withZoneOption } from '../arguments/zone-option.js'
import { backupChain, backupsIn } from '../backup/backup-name.js'
import { credentialsHelp, isBucketUrl, withBucketOptions } from '../opening/bucket-place.js'
import { exportRefusal } from '../backup/export-refusal.js'
import { exitCode } from '../output/exit-code.js'
import { Failure, messageOf } from '../output/failure.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import { Progress } from '../output/progress.js'
import { restoreChain } from '../backup/restore-chain.js'
import type { Shell } from '../shell.js'
import { type RestoreOptions, restoreBucket } from './restore-bucket.js'

export function restoreCommand(shell: Shell): Command {
  const command = logCommand('restore', 'Restore backups or a bucket into a new log.')
    .argument(
      '<source...>',
      'backup files from oldest to newest, a directory of backups, - for standard input, or a bucket',
    )
    .option(
      '--at <time>',
      'restore a bucket as it was at this time, such as -2h or 2026-05-03T12:00Z',
      idOrTimeParser(),
    )
    .option('--independent', 'make a copy of a bucket that needs a new prefix, as --at does')
    .action(async (sources: string[], options: RestoreOptions) => {
      if (sources.some(isBucketUrl)) return restoreBucket(shell, sources, options)
      if (options.at !== undefined || options.independent) {
        throw new Failure('--at and --independent need a bucket, such as s3://company/orders', {
          exitCode: exitCode.wrongUsage,
        })
      }
      const chains = await chainsOf(sources)
      await withLog(shell, options, { create: true }, async (log) => {
        let last: TransferResult | undefined
        for (const chain of chains)
          await restoreChain(chain, async (file) => {
            last = await restore(shell, log, file, options)
          })
        if (last?.events === 0) await checkComplete(log, last)
        // Each backup names all topics, so the last one tells how the log stands.
        if (last?.lackingTopics) await shell.notes.line(lackNote(last.lackingTopics))
      })
    })
  return withManual(withBucketOptions(withZoneOption(command, ['at'])), {
    details: [
      `The log must be new, or contain only the previous backups. The command restores events with their
ids and sequences, retention and consumers. If it is interrupted, run the same command again: it
continues where it stopped. Until a backup is restored completely, the log rejects appends. The
command unpacks gzip files.`,
      `${credentialsHelp} The command only reads the bucket, so its
writer may be running.`,
    ],
    examples: [
      ['goethe restore orders.backup --data new-log', 'restore one file'],
      [
        'goethe restore /backups/orders --data new-log',
        'restore a full backup and the incremental ones after it',
      ],
      [
        'goethe restore /backups/orders --postgres postgres://app@db/shop',
        'move a log into PostgreSQL',
      ],
      [
        'goethe restore s3://company/orders --at -2h --data new-log',
        'restore the state of two hours ago',
      ],
      [
        'ssh vault "cat log.gz" | goethe restore - --data new-log',
        'restore a backup from another machine',
      ],
    ],
  })
}

async function restore(
  shell: Shell,
  log: EventLogApi,
  file: string,
  options: LogCommandOptions,
): Promise<TransferResult> {
  const { output, notes, signal } = shell
  const input = await openInput(file, shell)
  const progress = new Progress(shell, {
    title: 'Restoring',
    unit: 'bytes',
    total: input.sizeBytes,
  })
  let result: TransferResult
  try {
    result = await log.importFrom(input, {
      signal,
      onProgress: () => {
        progress.update(input.bytesRead)
      },
    })
  } catch (error) {
    throw isGoetheError(error, 'GOETHE_CORRUPT') ? noBackup(input.name, error) : error
  } finally {
    progress.stop()
  }
  if (hasLoss(result.point ?? ''))
    await notes.line(
      `${input.name} has placeholders for damaged events, or lacks damaged consumers, producers or scheduled events. ` +
        'The log keeps its own copies, which may be older or lack a redaction. Another backup may have what is missing',
    )
  if (isJson(options, output)) await output.json({ ...result, file })
  else
    await output.line(
      `${plural(result.events, 'event')}, ${formatSize(result.bytes)} of payload, restored from ` +
        `${input.name}; last id ${result.lastId}`,
    )
  return result
}

function lackNote(topics: readonly string[]): string {
  const names = topics.slice(0, 10).map((topic) => `'${topic}'`)
  return (
    `The log lacks events that the backed-up log had, in ${names.join(', ')}${topics.length > 10 ? ' and more' : ''}: ` +
    'it has removed them, or has placeholders for them. To get them, restore the backups into a new log'
  )
}

/**
 * A log silently skips a backup whose events it already has, even while the restore of a later backup is incomplete.
 * This detects that state, in which the log refuses an export.
 */
async function checkComplete(log: EventLogApi, { lastId }: TransferResult): Promise<void> {
  if (!isGoetheError(await exportRefusal(log, { after: lastId }), 'GOETHE_IMPORT_INCOMPLETE'))
    return
  throw new Failure('The log has a part of a later backup, so these backups cannot complete it', {
    advice: 'Restore a whole copy of that backup, or restore these backups into a new log',
  })
}

/** Blames the backup file instead of the log, in which `goethe verify` would find nothing. */
function noBackup(name: string, cause: GoetheError): Failure {
  return new Failure(`${name} is damaged or is not a backup: ${messageOf(cause)}`, {
    advice:
      'Restore another copy of the backup. If the file contains JSON lines, use `goethe import`',
    cause,
  })
}

/** Replaces each directory by the backups in it that have to be restored. */
async function chainsOf(sources: readonly string[]): Promise<string[][]> {
  const chains: string[][] = []
  for (const source of sources) {
    const info = source === '-' ? undefined : await stat(source).catch(() => undefined)
    if (info?.isDirectory() !== true) {
      chains.push([source])
      continue
    }
    const backups = await backupsIn(source)
    if (backups.length === 0) {
      throw new Failure(`There is no backup in ${source}`, { exitCode: exitCode.notFound })
    }
    const chain = backupChain(backups)
    if (chain === undefined) {
      throw new Failure(`A backup is missing in ${source}: the existing ones leave a gap`, {
        advice: 'The directory needs a full backup and every incremental backup after it',
      })
    }
    chains.push(chain.map(({ file }) => join(source, file)))
  }
  return chains
}
