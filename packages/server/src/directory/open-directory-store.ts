/** Opens the store of a single server as the configuration says. */
import type { EventLog, EventLogOptions } from '@goethe/core'
import { hasBucket, openLog } from '@goethe/store'
import { bucketOptionsOf } from '../config/bucket-options.js'
import type { LogStore } from '../store/log-store.js'
import type { StoreParts } from '../store/store-parts.js'
import { type BucketOpener, bucketOpener } from './configured-bucket.js'
import { DirectoryStore } from './directory-store.js'
import { type Disk, type DiskParts, openOnDisk } from './on-disk.js'

export interface DirectoryParts extends DiskParts {
  /** See `ServerDependencies`. */
  readonly openLog?: (() => Promise<EventLog>) | undefined
}

export function openDirectoryStore(parts: DirectoryParts): Promise<LogStore> {
  const { config, logger, metrics } = parts
  return openOnDisk(parts, (disk) =>
    DirectoryStore.open({
      ...(parts.openLog ? { open: parts.openLog } : openerOf(parts, disk)),
      guard: disk.guard,
      bucketWarnings: disk.bucketWarnings,
      logger,
      retryDelayMs: config.disk.checkIntervalMs,
      isReplaced: () => disk.directory.isReplaced,
      onCommit: (commit) => metrics.commit(commit),
    }),
  )
}

function openerOf(
  parts: StoreParts,
  { directory, logOptions }: Disk,
): BucketOpener | Pick<BucketOpener, 'open'> {
  const { config, clock, logger } = parts
  const bucket = bucketOptionsOf(config)
  if (bucket === undefined) {
    return {
      open: () =>
        directory.open((data, create) => openWithoutBucket(data, { ...logOptions, create }, parts)),
    }
  }
  const options = {
    ...logOptions,
    bucket,
    durability: config.durability,
    readOnly: config.bucket.replica,
    reserveBytes: config.disk.reserveBytes,
  }
  return bucketOpener(directory, options, clock, logger)
}

async function openWithoutBucket(
  data: string,
  options: EventLogOptions & { create: boolean },
  { config, logger }: StoreParts,
): Promise<EventLog> {
  const { durability } = config
  const log = await openLog(data, {
    ...options,
    durability: durability === 'bucket' ? 'fsync' : durability,
    reserveBytes: config.disk.reserveBytes,
  })
  if (log.status().segments === undefined) {
    logger.info(
      { data },
      'The log has no segments, which make it faster. `goethe upgrade` adds them',
    )
  } else if (await hasBucket(data).catch(() => false)) {
    logger.warn({ data }, 'The log has had a bucket, but bucket.url is not set: nothing is copied')
  }
  return log
}
