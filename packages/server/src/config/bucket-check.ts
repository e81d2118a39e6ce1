import type { Config } from './config.js'

/**
 * Returns a sentence for each conflict in the bucket's settings. None repeats an address, which may have a password.
 */
export function bucketProblems({ bucket, durability, cluster }: Config): string[] {
  if (bucket.url === undefined) {
    const idle = {
      'durability is bucket': durability === 'bucket',
      'bucket.endpoint is set': bucket.endpoint !== undefined,
      'bucket.region is set': bucket.region !== undefined,
      'bucket.virtualHost is set': bucket.virtualHost,
      'bucket.instanceRole is set': bucket.instanceRole,
      'bucket.takeOver is set': bucket.takeOver,
      'bucket.replica is set': bucket.replica,
    }
    return trueSentences(idle).map((what) => `${what} without bucket.url: name the bucket too`)
  }
  const { url, endpoint, takeOver, replica } = bucket
  const isMember = cluster.mode !== 'none'
  const credentials = 'Credentials belong in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY'
  return trueSentences({
    [`bucket.url must be s3://BUCKET/PREFIX or file:///DIRECTORY. ${credentials}`]:
      !/^(s3:\/\/\w[\w./=+-]*|file:\/\/\/.+)$/.test(url),
    [`bucket.endpoint must be an address such as https://host:9000. ${credentials}`]:
      endpoint !== undefined && !/^https?:\/\/[^@?#\s]+$/.test(endpoint),
    'bucket.replica and bucket.takeOver are both set, but a replica never writes: remove one':
      replica && takeOver,
    'durability is bucket, but a cluster acknowledges a write when its members have it, and copies it to the bucket afterwards: use fsync':
      isMember && durability === 'bucket',
    'bucket.replica is set, but a member of a cluster follows its leader: run the replica without a cluster':
      isMember && replica,
  })
}

function trueSentences(sentences: Record<string, boolean>): string[] {
  return Object.keys(sentences).filter((sentence) => sentences[sentence])
}
