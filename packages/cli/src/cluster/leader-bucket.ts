import type { ClusterStatus, ServerStatus } from '@goethe/client'
import type { ServerPlace } from '../opening/log-place.js'
import { openServer } from '../opening/open-log.js'

/** Only the leader of a cluster knows how far the bucket is. Resolves with undefined unless another member leads. */
export async function leaderBucket(
  { leader, member, members }: ClusterStatus,
  place: ServerPlace,
): Promise<ServerStatus['bucket']> {
  const address = members.find((one) => one.member === leader)?.address
  if (leader === member || !address) return undefined
  await using client = await openServer(
    { ...place, address: `goethe://${address}` },
    { deadlineMs: 5000 },
  )
  return (await client.status()).bucket
}
