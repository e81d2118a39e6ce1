import type { ServerStatus } from '@goethe/client'
import { formatDuration, formatSize, plural } from '@goethe/core/internal/text'
import { Command } from 'commander'
import { formatTime } from '../arguments/time.js'
import {
  type BucketPlaceOptions,
  bucketOf,
  credentialsHelp,
  explainBucket,
  withBucketOptions,
} from '../opening/bucket-place.js'
import { confirm } from '../removal/confirm.js'
import { openBucketLog } from '../opening/directory-openers.js'
import { clusterOf } from '../doctor/doctor-cluster.js'
import { leaderBucket } from '../cluster/leader-bucket.js'
import {
  type FormatOptions,
  type LogCommandOptions,
  formatOptions,
  isJson,
  logCommand,
} from '../opening/log-command.js'
import { type ServerPlace, notForPostgres, placeOf } from '../opening/log-place.js'
import { isVacant, openServer } from '../opening/open-log.js'
import { withDownload } from '../output/bucket-progress.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import { withManual } from '../output/manual.js'
import { escapeControls } from '../output/payload.js'
import { fieldLines } from '../output/table.js'
import type { Shell } from '../shell.js'
import { gapNote } from './restore-bucket.js'

interface Options extends LogCommandOptions, BucketPlaceOptions {
  yes?: true
}

/** A purge uploads the whole log. */
const purgeMsMax = 24 * 3_600_000

const postgresAdvice =
  'Only a directory has a copy in a bucket. Use the backups of the database, or `goethe backup`'

export function bucketCommand(shell: Shell): Command {
  const command = new Command('bucket').description('Show, check or purge the bucket of a log.')
  for (const create of [statusCommand, checkCommand, purgeCommand])
    command.addCommand(withBucketOptions(create(shell)))
  return withManual(command, {
    details: [credentialsHelp],
    examples: [
      ['goethe bucket status', 'show how far the bucket of the server is behind'],
      ['goethe bucket check s3://company/orders', 'prove that a restore works'],
    ],
  })
}

function statusCommand(shell: Shell): Command {
  const command = logCommand(
    'status',
    'Show what a bucket has, or how far it is behind its server.',
  )
    .argument('[bucket]', 'address of the bucket; default: ask the server')
    .action((url: string | undefined, options: Options) => {
      if (url !== undefined) return describe(shell, url, options)
      const place = placeOf(options, shell.environment)
      if (place.type === 'postgres') {
        throw notForPostgres('bucket status', postgresAdvice)
      }
      return place.type === 'server'
        ? askServer(shell, place, options)
        : describe(shell, url, options)
    })
  return withManual(command, {
    details: [
      `With an address, the command lists the objects of the bucket. Without one, it asks the server, and
exits with code 1 if the last request of the server to its bucket failed, or if it is a leader that is cut off.`,
      credentialsHelp,
    ],
    examples: [
      ['goethe bucket status', 'ask the server on this machine'],
      ['goethe bucket status s3://company/orders', 'ask the bucket'],
    ],
  })
}

async function describe(
  { environment, output, signal }: Shell,
  url: string | undefined,
  options: Options,
): Promise<void> {
  const { describeBucket } = await import('@goethe/bucket')
  const found = await describeBucket(bucketOf(url, options, environment), { signal }).catch(
    explainBucket,
  )
  if (isJson(options, output)) return output.json(found)
  await output.lines(
    fieldLines([
      ['bucket', found.url],
      ['log', found.logId ?? 'unknown'],
      ['writer', found.isReleased ? 'has closed' : 'runs, or has ended without closing'],
      ['last write', formatTime(found.lastWrite)],
      ['restorable from', restorableText(found.restorableFrom)],
      [
        'size',
        `${formatSize(found.bytes)} in ${plural(found.objects, 'object')}, with ${plural(found.checkpoints, 'checkpoint')}`,
      ],
    ]),
  )
  if (found.endsAtGap) await output.line(gapNote)
}

/** In a cluster, only the leader uploads. So if this member reports no bucket, it asks the leader. */
async function bucketOfServer(place: ServerPlace): Promise<ServerStatus['bucket']> {
  await using client = await openServer(place)
  const serverBucket = (await client.status()).bucket
  const cluster = serverBucket === undefined ? await clusterOf(client) : undefined
  // A result with `state` is no status, but a finding that the member could not report one.
  return cluster === undefined || 'state' in cluster
    ? serverBucket
    : await leaderBucket(cluster, place)
}

async function askServer({ output }: Shell, place: ServerPlace, options: Options): Promise<void> {
  const bucket = await bucketOfServer(place)
  if (bucket === undefined) {
    throw new Failure('This server does not copy its log to a bucket', {
      advice: 'Start it with --bucket. A cluster also needs a leader',
      exitCode: exitCode.notFound,
    })
  }
  const { url, role, acknowledges, behindMs, behindBytes, restorableFrom, error, warnings } = bucket
  if (isJson(options, output)) await output.json(bucket)
  else {
    await output.lines(
      fieldLines([
        ['bucket', escapeControls(url) || '(needs the permission admin on *)'],
        ['role', `${escapeControls(role)}${acknowledges ? ', acknowledges after the upload' : ''}`],
        ['behind', `${formatDuration(behindMs)}, ${formatSize(behindBytes)}`],
        ['restorable from', restorableText(restorableFrom)],
        ...warnings.map((warning) => ['warning', escapeControls(warning)] as const),
      ]),
    )
  }
  if (error !== undefined) throw new Failure(`${error.message} (${error.code})`)
}

function restorableText(from: Date | undefined): string {
  return from === undefined ? 'not yet: the first copy is incomplete' : formatTime(from)
}

function checkCommand(shell: Shell): Command {
  const command = new Command('check')
    .description('Restore a bucket into a temporary directory, and verify it.')
    .argument('[bucket]', 'address of the bucket (GOETHE_BUCKET)')
    .option(
      '--within <directory>',
      'where the temporary directory is made; it needs room for the log',
    )
    .action(
      async (
        url: string | undefined,
        options: FormatOptions & BucketPlaceOptions & { within?: string },
      ) => {
        const { environment, output, notes, signal } = shell
        const { checkBucket } = await import('@goethe/bucket')
        const bucket = bucketOf(url, options, environment)
        const result = await withDownload(shell, 'Checking', (onProgress) =>
          checkBucket(bucket, { within: options.within, onProgress, signal }),
        ).catch((cause: NodeJS.ErrnoException) => {
          if (cause.syscall !== 'mkdtemp') explainBucket(cause)
          throw new Failure(`The temporary directory cannot be made: ${cause.message}`, {
            advice: 'Pass --within with a directory that exists and has room for the log',
            cause,
          })
        })
        if (result.endsAtGap) await notes.line(gapNote)
        if (isJson(options, output)) return output.json(result)
        await output.line(
          `The bucket is intact. It has the log ${result.logId} as it was at ${formatTime(result.time)}.`,
        )
      },
    )
  for (const option of formatOptions()) command.addOption(option)
  return withManual(command, {
    details: [
      `The command also checks every object that a restore to an earlier time needs. It only reads the
bucket, so its writer may be running. If it finds damage, the exit code is 1.`,
      credentialsHelp,
    ],
    examples: [['goethe bucket check s3://company/orders', 'prove that a restore works']],
  })
}

function purgeCommand(shell: Shell): Command {
  const command = logCommand('purge', 'Erase removed events from a bucket now.')
    .argument('[bucket]', 'with --data: address of the bucket (GOETHE_BUCKET)')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(async (url: string | undefined, options: Options) => {
      const { environment, output, notes, signal } = shell
      const place = placeOf(options, environment)
      if (place.type === 'postgres') {
        throw notForPostgres('bucket purge', postgresAdvice)
      }
      if (place.type === 'server' && url !== undefined) {
        throw new Failure('Only the writer of a bucket can purge it', {
          advice: 'Leave out the address to ask its server, or pass its directory with --data',
          exitCode: exitCode.wrongUsage,
        })
      }
      await confirm(
        shell,
        'Purge the bucket? The log can then no longer be restored to an earlier time.',
        options,
      )
      if (notes.isTerminal)
        await notes.line('Uploading a full copy, and deleting all that is older …')
      if (place.type === 'directory') await purgeDirectory(shell, place.directory, url, options)
      else {
        await using client = await openServer(place, { deadlineMs: purgeMsMax })
        await client.purgeBucket({ signal })
      }
      if (isJson(options, output)) return output.json({ purged: true })
      await output.line('The bucket is purged: it has only what the log has now.')
    })
  return withManual(command, {
    details: [
      `Redacted and deleted events stay in a bucket for up to twice its history. This command removes them
now, and with them all earlier restore points. A server needs the permission admin on * for it.`,
      credentialsHelp,
    ],
    examples: [
      ['goethe bucket purge', 'have the server on this machine purge its bucket'],
      [
        'goethe bucket purge s3://company/orders --data my-log',
        'purge while no program has the log open',
      ],
    ],
  })
}

async function purgeDirectory(
  shell: Shell,
  directory: string,
  url: string | undefined,
  options: Options,
): Promise<void> {
  const bucket = bucketOf(url, options, shell.environment)
  if (await isVacant(directory)) {
    throw new Failure(`There is no log in ${directory}`, { exitCode: exitCode.notFound })
  }
  const { describeBucket } = await import('@goethe/bucket')
  try {
    // Otherwise a mistyped address would move the log to a new prefix.
    await describeBucket(bucket, { signal: shell.signal })
    const log = await withDownload(shell, 'Catching up', (onRestore) =>
      openBucketLog(directory, { bucket, create: false, holdScheduled: true, onRestore }),
    )
    // If both calls fail, `await using` would hide their errors in a SuppressedError.
    await log.bucket.purge().finally(() => log.close())
  } catch (error) {
    explainBucket(error)
  }
}
