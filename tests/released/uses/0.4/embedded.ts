import { type BucketOptions, openBucketLog, restoreLog } from '@goethe/bucket'
import { type ByteSink, type LogFeature, holdFormat } from '@goethe/core'
import { type Config, defaultConfig } from '@goethe/server'
import { type ConsolePortOptions, openConsolePort } from '@goethe/shared'
import { openLog } from '@goethe/store'

export async function open(sink: ByteSink): Promise<unknown[]> {
  const allowed: LogFeature[] = ['recurrences', 'idempotency', 'lists']
  await using log = await openLog('a', { keepFormat: holdFormat(allowed) })
  const first = await log.exportTo(sink)
  const { lackingTopics } = await log.exportTo(sink, { since: first.point })
  const options: ConsolePortOptions = { port: 0 }
  await openConsolePort('a', options)
  return [lackingTopics?.length, log.status().indexBuildBlocks?.toFixed()]
}

export async function restore(): Promise<number | undefined> {
  const bucket: BucketOptions = { url: 's3://company/a', virtualHost: true, instanceRole: true }
  await openBucketLog('a', { bucket })
  return (await restoreLog(bucket, 'b')).mayLackFrom?.getTime()
}

export function withRole(bucket: NonNullable<Config['bucket']>): Config {
  return { ...defaultConfig(), bucket: { ...bucket, virtualHost: true, instanceRole: true } }
}
