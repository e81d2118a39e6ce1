/** Opens the store of a member of a cluster as the configuration says. */
import { observeCluster } from '@goethe/cluster/serving'
import { checkMemberDirectory } from '@goethe/store'
import { bucketOptionsOf } from '../config/bucket-options.js'
import { fewestInSync } from '../config/cluster-check.js'
import { type DiskParts, openOnDisk } from '../directory/on-disk.js'
import type { LogStore } from '../store/log-store.js'
import { ClusteredStore } from './clustered-store.js'
import { openMember } from './open-member.js'

/**
 * Retry delay that the server tells callers while no member leads. It is short, because a cluster
 * soon has a new leader.
 */
const electionRetryMs = 200

export async function openClusteredStore(parts: DiskParts): Promise<LogStore> {
  const { config, clock, logger, metrics, admission } = parts
  await checkMemberDirectory(config.data)
  const bucketOptions = bucketOptionsOf(config)
  const bucket =
    bucketOptions && (await import('@goethe/bucket')).clusterBucket(bucketOptions, clock)
  const store = await openOnDisk(parts, ({ directory, guard, logOptions, bucketWarnings }) =>
    ClusteredStore.open({
      guard,
      logOptions,
      bucket,
      bucketWarnings,
      admission,
      clock,
      logger,
      retryDelayMs: electionRetryMs,
      forward: config.cluster.forward,
      fewestInSync: fewestInSync(config.cluster),
      onCommit: (commit) => metrics.commit(commit),
      open: (listener, features) =>
        directory.open((data) =>
          openMember({ config: { ...config, data }, clock, logger, listener, features, guard }),
        ),
    }),
  )
  observeCluster(metrics.registry, store.cluster, store.forwarded)
  return store
}
