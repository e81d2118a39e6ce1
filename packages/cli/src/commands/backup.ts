import { type EventLogApi, GoetheError, isGoetheError } from '@goethe/core'
import { formatSize, plural } from '@goethe/core/internal/text'
import { type Command, Option } from 'commander'
import { countEvents } from '../listing/all-topics.js'
import { otherHistory } from '../backup/backup-series.js'
import { type BackupRange, backupTarget } from '../backup/backup-target.js'
import { parseEventId } from '../arguments/event-id.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import { Progress } from '../output/progress.js'
import type { Shell } from '../shell.js'

type Options = LogCommandOptions & BackupRange & { skipDamaged?: true }

export function backupCommand(shell: Shell): Command {
  const command = logCommand('backup', 'Write a consistent backup of the log to a file.')
    .argument('<target>', 'a file, a directory for several backups, or - for standard output')
    .option(
      '--after <id>',
      'back up only the events after this id, and all consumers',
      parseEventId,
    )
    .addOption(
      new Option(
        '--since-last',
        'back up only the changes since the last backup in the directory',
      ).conflicts('after'),
    )
    .option('--skip-damaged', 'back up all that is intact, and list what is not')
    .action(async (path: string, options: Options) => {
      await withLog(shell, options, { create: false }, (log) => backup(shell, log, path, options))
    })
  return withManual(command, {
    details: [
      `A backup contains everything: events with their ids and sequences, topics, retention and consumers.
Other processes can append during the backup. Each part has a checksum. The file gets its name only
after all of it is on disk.

In a directory, the file name says which events a backup contains. With --since-last, a backup
contains the new events and the complete state of topics and consumers, including deletions. If
nothing has changed, the command writes no file. It refuses to continue if an earlier file is missing
or cut short. No backup goes into a directory whose last backup has changes that the log lacks, as
after a restore to an earlier time. goethe restore accepts the directory and selects the files that
it needs. Make a full backup (without --since-last) regularly, and delete older ones.`,
    ],
    examples: [
      ['goethe backup orders.backup', 'back up the log to one file'],
      [
        'goethe backup /backups/orders --since-last',
        'back up the changes, for example every hour from cron',
      ],
      ['goethe backup - | gzip | ssh vault "cat > log.gz"', 'send a backup to another machine'],
    ],
  })
}

async function backup(
  shell: Shell,
  log: EventLogApi,
  path: string,
  options: Options,
): Promise<void> {
  const { output, notes, signal } = shell
  const target = await backupTarget(shell, log, path, options)
  const isIncremental = target.after > 0n
  const progress = new Progress(shell, {
    title: 'Backing up',
    unit: 'events',
    total: isIncremental || !notes.isTerminal ? undefined : await countEvents(log),
  })
  const damage: string[] = []
  try {
    const result = await log.exportTo(target.sink, {
      // `since` is the point of the log's history at which the last backup was made. The log refuses a foreign one.
      ...(target.since === undefined ? { after: target.after } : { since: target.since }),
      signal,
      onDamage: options.skipDamaged && (({ message }) => damage.push(message)),
      onProgress: ({ events }) => {
        progress.update(events)
      },
    })
    // The second argument tells whether the backup is whole. No file is kept if nothing is new.
    const file = await target.keep(result, damage.length === 0)
    progress.stop()
    for (const message of damage) await notes.line(`Not in the backup: ${message}`)
    // Standard output may carry the backup itself.
    const to = path === '-' ? notes : output
    if (isJson(options, to))
      return await to.json({
        ...result,
        after: target.after,
        file,
        ...(options.skipDamaged && { damage }),
      })
    if (file === undefined) return await to.line('nothing new since the last backup')
    await to.line(
      `${plural(result.events, 'event')}, ${formatSize(result.bytes)} of payload, saved to ${file}; ` +
        `last id ${result.lastId}`,
    )
  } catch (cause) {
    if (isGoetheError(cause, 'GOETHE_DIVERGED') && target.since !== undefined)
      throw otherHistory(path, cause)
    if (!isGoetheError(cause, 'GOETHE_CORRUPT') || options.skipDamaged) throw cause
    throw new GoetheError(
      cause.code,
      `${cause.message}. To back up the rest, pass --skip-damaged`,
      { cause, details: cause.details },
    )
  } finally {
    progress.stop()
    await target.close()
  }
}
