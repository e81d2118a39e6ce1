import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { openBucketLog } from '@goethe/bucket'
import { startMinio } from '../../../packages/bucket/tests-support/minio.js'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import { startProxy } from './proxy.js'

/** The prices of docs/4-deploy/bucket.md. */
const dollarsPerMillion: Record<string, number> = { GET: 0.4, LIST: 5, PUT: 5, DELETE: 0 }

/** Counts the requests of an idle writer and its replica. Resolves with a line for each. */
export async function countIdleRequests(program: string, minutes: number): Promise<string> {
  await using folder = await tempFolder()
  await using minio = await startMinio(program, join(folder.path, 'minio'))
  using ofWriter = await startProxy(minio.port)
  using ofReplica = await startProxy(minio.port)
  const place = minio.place('orders')
  await using log = await openBucketLog(join(folder.path, 'writer'), {
    bucket: { ...place, endpoint: ofWriter.endpoint },
  })
  await log.append('orders', 'Faust')
  await log.bucket.flush()
  await using _replica = await openBucketLog(join(folder.path, 'replica'), {
    bucket: { ...place, endpoint: ofReplica.endpoint },
    readOnly: true,
  })
  // The upkeep of the opening does not count.
  await sleep(10_000)
  for (const { counts } of [ofWriter, ofReplica]) counts.clear()
  await sleep(minutes * 60_000)
  const lines = Object.entries({ writer: ofWriter, replica: ofReplica }).map(
    ([name, { counts }]) => {
      const price = [...counts].reduce(
        (sum, [kind, count]) => sum + count * dollarsPerMillion[kind]!,
        0,
      )
      const perMonth = (price / 1e6) * ((30 * 24 * 60) / minutes)
      const told = [...counts].map(([kind, count]) => `${count} ${kind}`).join(', ')
      return `${name}, ${minutes} minutes: ${told}; $${perMonth.toFixed(2)} a month`
    },
  )
  return lines.join('\n')
}
