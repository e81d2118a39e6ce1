import type { Clock } from '@goethe/core'
import type { ClusterBucket } from '@goethe/core/internal/level'
import { type BucketOptions, bucketSettings } from '../options.js'
import { checkpointNumbers, firstLink } from '../reading/checkpoints.js'
import { LeaderTurn } from './leader-turn.js'

/** Returns the option `bucket` of a cluster's member. Throws ArgumentError. Sends no request. */
export function clusterBucket(place: string | BucketOptions, clock: Clock): ClusterBucket {
  const newSettings = () => bucketSettings(place, clock)
  newSettings().bucket.end()
  return {
    lead: (journal, listener) => new LeaderTurn(newSettings, journal, listener),
    async hasLog(signal) {
      const { bucket } = newSettings()
      signal.addEventListener('abort', () => bucket.end())
      try {
        return (
          (await firstLink(bucket)) !== undefined && (await checkpointNumbers(bucket)).length > 0
        )
      } finally {
        bucket.end()
      }
    },
  }
}
