import type { BucketLog, BucketLogOptions } from '@goethe/bucket'
import { ArgumentError, type EventLog } from '@goethe/core'
import { checkBoolean, checkOptions } from '@goethe/core/internal/arguments'
import type { SharedLog } from '@goethe/shared'
import {
  type OpenLogOptions,
  checkDirectory,
  openLog as openAlone,
  openLogOptionNames,
} from '@goethe/store'
import { loadHttp2 } from '../packages/client/src/connection/http2-timers.js'

/**
 * Opens the log in a directory, and copies its writes to a bucket. It first downloads what the directory lacks.
 * With `readOnly`, the log is a replica that follows the bucket. Rejects with the errors of a plain `openLog`, and
 * with:
 *
 * - GOETHE_LOCKED if another log writes to the bucket. See the option `bucket.takeOver`.
 * - GOETHE_DIVERGED if the directory and the bucket each have writes that the other lacks.
 * - GOETHE_UNAVAILABLE, GOETHE_UNAUTHENTICATED or GOETHE_FORBIDDEN if the bucket does not respond, or refuses.
 *
 * @example
 * import { openLog } from 'goethe'
 *
 * const log = await openLog('./my-log', { bucket: 's3://your-bucket/orders' })
 * await log.append('orders', { type: 'OrderPlaced', data: { book: 'Faust' } })
 * await log.close()
 *
 * @see `goethe/docs/4-deploy/bucket.md`
 */
export function openLog(
  directory: string | URL,
  options: BucketLogOptions & { shared?: false | undefined },
): Promise<BucketLog>
/**
 * Opens the log in a directory together with other processes that pass `shared: true`. One of them owns the
 * directory, and the others reach it through a local socket. When the owner ends, another takes over. Rejects with
 * the errors of a plain `openLog`. GOETHE_LOCKED means that the owner does not share the log, or does not respond.
 *
 * @example
 * import { openLog } from 'goethe'
 *
 * const log = await openLog('./my-log', { shared: true })
 * await log.append('orders', { type: 'OrderPlaced', data: { book: 'Faust' } })
 * await log.close()
 *
 * @see `goethe/docs/4-deploy/sharing.md`
 */
export function openLog(
  directory: string | URL,
  options: Omit<OpenLogOptions, 'readOnly'> & { shared: true },
): Promise<SharedLog>
/**
 * Opens the log in a directory, and creates one if the directory is empty. `directory` is a path or a file URL.
 * Rejects as `EventLog.open` does, and with:
 *
 * - GOETHE_LOCKED if the log is already open, in this process or another one. See the option `shared`.
 * - GOETHE_CORRUPT if the store is damaged.
 * - GOETHE_INVALID_STORE if the store cannot be opened, if the directory has other contents, or if
 *   it is empty and `create` is false.
 *
 * @example
 * import { openLog } from 'goethe'
 *
 * const log = await openLog('./my-log')
 * await log.append('orders', { type: 'OrderPlaced', data: { book: 'Faust' } })
 * await log.close()
 *
 * @see {@link OpenLogOptions}
 * @see `goethe/docs/2-build/opening.md`
 */
export function openLog(
  directory: string | URL,
  options?: OpenLogOptions & { shared?: false | undefined },
): Promise<EventLog>
export async function openLog(
  location: string | URL,
  { shared, bucket, ...others }: Partial<BucketLogOptions> & { shared?: boolean | undefined } = {},
): Promise<EventLog | SharedLog> {
  const directory = checkDirectory(location)
  checkOptionNames(others, bucket !== undefined)
  if (bucket !== undefined) {
    if (checkBoolean('shared', shared))
      throw new ArgumentError("A log with 'bucket' cannot be 'shared'")
    const { openBucketLog } = await import('@goethe/bucket')
    return openBucketLog(directory, { ...others, bucket })
  }
  if (others.durability === 'bucket')
    throw new ArgumentError("This 'durability' needs the option 'bucket'")
  const options = others as OpenLogOptions
  if (!checkBoolean('shared', shared)) return openAlone(directory, options)
  loadHttp2()
  const { openSharedLog } = await import('@goethe/shared')
  return openSharedLog(directory, options)
}

/** Lists all public options in the error for an unknown one. Each kind of log checks its internal options itself. */
function checkOptionNames(options: Record<string, unknown>, hasBucket: boolean): void {
  const { isTool: _tool, isServed: _served, segmentBytes: _bytes, ...others } = options
  checkOptions(others, [
    'shared',
    'bucket',
    ...(hasBucket ? ['onRestore'] : []),
    ...openLogOptionNames,
  ])
}
