import { GoetheError, type TemporalTime } from '@goethe/core'
import { conversionHint, isTemporal } from '@goethe/core/internal/arguments'
import { isDate } from '@goethe/core/internal/support'
import { LogDirectory } from './directory/log-directory.js'
import { openDirectory } from './directory/open-directory.js'
import { noLog, unusable } from './objects/object-store.js'
import type { BucketOptions } from './options.js'
import { ChainReader, type RestoreProgress } from './reading/chain-reader.js'
import { firstLink } from './reading/checkpoints.js'
import { RestorePoint } from './reading/restore-point.js'
import { type BucketCallOptions, withBucket } from './with-bucket.js'

export interface RestoreOptions extends BucketCallOptions {
  /** Restores the log as it was at this time; see `mayLackFrom`. Default: the latest state. */
  at?: Date | TemporalTime | undefined
  /**
   * Detaches the directory from the bucket, so that its uploads need a new prefix. If false, the restored log
   * can go on writing to the same bucket. Default: false, but always true with `at`.
   */
  independent?: boolean | undefined
  onProgress?: ((progress: RestoreProgress) => void) | undefined
}

export interface RestoreResult {
  logId: string
  /** The time of the last upload that was restored. */
  time: Date
  /** True if the log had later writes, which the bucket lacks because their checkpoint is unfinished. */
  endsAtGap: boolean
  /**
   * Only with `at`: writes that were acknowledged between this time and `at` may be missing. They reached the bucket
   * together with later ones, or not at all. Undefined if the restore has every write that was acknowledged by `at`.
   */
  mayLackFrom?: Date | undefined
}

/**
 * Copies the log in a bucket to an empty directory, or to one with an unfinished restore. It only reads from the
 * bucket, so the writer may be running.
 */
export async function restoreLog(
  place: string | BucketOptions,
  directory: string,
  { at: given, independent, onProgress, ...call }: RestoreOptions = {},
): Promise<RestoreResult> {
  const at = isTemporal(given) ? new Date(Number(given.epochNanoseconds / 1_000_000n)) : given
  if (at !== undefined && !(isDate(at) && at.getTime() >= 0))
    throw new GoetheError(
      'GOETHE_INVALID_ARGUMENT',
      `'at' must be a valid Date${isDate(at) ? '' : conversionHint(at)}`,
    )
  return withBucket(place, call, async (bucket) => {
    if ((await firstLink(bucket)) === undefined) throw noLog(bucket.url)
    const level = await openDirectory(directory, {})
    try {
      const local = new LogDirectory(level, bucket.url)
      if (!local.upload.state?.isIncomplete && (await level.keys({ limit: 1 }).all()).length > 0)
        throw new GoetheError(
          'GOETHE_NOT_EMPTY',
          `The directory ${directory} has a log already: use an empty or new directory`,
        )
      await local.join(true)
      await local.load()
      const point = at && new RestorePoint(bucket, at.getTime())
      const reader = new ChainReader(bucket, local, { point, onProgress })
      await reader.catchUp()
      const logId = await local.logId()
      if (logId === undefined)
        throw unusable(bucket.url, 'it has no complete copy of a log at that time')
      await (at !== undefined || independent ? local.upload.drop() : local.remember(reader.reached))
      const { link, gap } = reader.reached!
      const result = { logId, time: new Date(link.time), endsAtGap: link.gap > gap }
      const lacksFrom = await point?.mayLackFrom(link)
      return lacksFrom === undefined ? result : { ...result, mayLackFrom: new Date(lacksFrom) }
    } finally {
      await level.close()
    }
  })
}
