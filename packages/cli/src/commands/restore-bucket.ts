import { type BucketPlaceOptions, bucketOf, explainBucket } from '../opening/bucket-place.js'
import { formatTime } from '../arguments/time.js'
import { type LogCommandOptions, isJson } from '../opening/log-command.js'
import { notForPostgres, placeOf } from '../opening/log-place.js'
import { restoreLog } from '../opening/directory-openers.js'
import { withDownload } from '../output/bucket-progress.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'
import type { Shell } from '../shell.js'

export interface RestoreOptions extends LogCommandOptions, BucketPlaceOptions {
  /** UNIX nanoseconds. */
  at?: bigint
  independent?: true
}

export const gapNote =
  'The log had later writes, which the bucket lacks until its next checkpoint is complete.'

/** The part of `goethe restore` for a bucket. */
export async function restoreBucket(
  shell: Shell,
  sources: readonly string[],
  options: RestoreOptions,
): Promise<void> {
  const { environment, output, notes, signal } = shell
  const place = placeOf(options, environment)
  if (place.type === 'postgres') {
    throw notForPostgres(
      'restore BUCKET',
      'Restore the bucket into a directory, and move that log with `goethe backup` and `goethe restore`',
    )
  }
  if (sources.length > 1 || place.type !== 'directory') {
    throw new Failure('A restore from a bucket needs --data, and cannot have other sources', {
      advice: 'Run goethe restore BUCKET --data NEW-DIRECTORY',
      exitCode: exitCode.wrongUsage,
    })
  }
  const { directory } = place
  const bucket = bucketOf(sources[0], options, environment)
  const at = options.at === undefined ? undefined : new Date(Number(options.at / 1_000_000n))
  const independent = at !== undefined || options.independent === true
  const result = await withDownload(shell, 'Restoring', (onProgress) =>
    restoreLog(bucket, directory, { at, independent, onProgress, signal }),
  ).catch(explainBucket)
  if (result.endsAtGap) await notes.line(gapNote)
  if (result.mayLackFrom !== undefined) {
    await notes.line(
      `Writes between ${formatTime(result.mayLackFrom)} and ${formatTime(at!)} may be missing. ` +
        'They reached the bucket together with later ones, or not at all.',
    )
  }
  if (isJson(options, output)) return output.json({ ...result, directory, independent })
  await output.lines([
    `The log ${result.logId} is restored in ${directory}, as it was at ${formatTime(result.time)}.`,
    independent
      ? 'It is independent of this bucket: to copy it to one, use a new prefix.'
      : 'Open it with the same bucket to continue there.',
  ])
}
