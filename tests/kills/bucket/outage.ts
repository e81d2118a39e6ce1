import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { statfsSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { checkBucket, openBucketLog } from '@goethe/bucket'
import type { EventLog } from '@goethe/core'
import { startMinio } from '../../../packages/bucket/tests-support/minio.js'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import { mountDisk } from '../../campaigns/full-disk.js'
import { startProxy } from './proxy.js'

const mebibyte = 1024 * 1024
const diskBytes = 384 * mebibyte
const keptEvents = 1000

/**
 * During an outage, a log takes several times as many bytes as its disk has, and trims them. Afterwards a newcomer
 * must be refused, and the bucket must equal the log. Needs root on Linux. Resolves with a summary.
 */
export async function outlastOutage(program: string, minutes: number): Promise<string> {
  await using folder = await tempFolder()
  await using minio = await startMinio(program, join(folder.path, 'minio'))
  using proxy = await startProxy(minio.port)
  using _disk = mountDisk(folder.path, diskBytes)
  const disk = join(folder.path, 'disk')
  const bucket = minio.place('orders')
  await using log = await openBucketLog(join(disk, 'log'), {
    bucket: { ...bucket, endpoint: proxy.endpoint },
  })
  const reported = new Set<string>()
  log.on('error', ({ code }) => reported.add(code))
  proxy.isDown = true
  let [written, leastFree] = [0, diskBytes]
  for (const end = Date.now() + minutes * 60_000; Date.now() < end; await sleep(100)) {
    const payloads = Array.from({ length: 50 }, () => randomBytes(10_000))
    const { lastSequence } = await log.append('orders', payloads)
    written += 50 * 10_000
    if (lastSequence > keptEvents) await log.trim('orders', { before: lastSequence - keptEvents })
    const { bavail, bsize } = statfsSync(disk)
    leastFree = Math.min(leastFree, bavail * bsize)
  }
  proxy.isDown = false
  const ended = Date.now()
  const second = join(folder.path, 'second')
  await assert.rejects(openBucketLog(second, { bucket }), { code: 'GOETHE_LOCKED' })
  while (log.status().bucket!.behindMs > 0) await sleep(100)
  const seconds = Math.round((Date.now() - ended) / 1000)
  await using replica = await openBucketLog(second, { bucket, readOnly: true })
  assert.deepEqual(await eventsOf(replica), await eventsOf(log), 'The bucket differs from the log')
  await checkBucket(bucket)
  const [all, free, size] = [written, leastFree, diskBytes].map((bytes) =>
    Math.round(bytes / mebibyte),
  )
  return (
    `${minutes} minutes: ${all} MiB appended on a disk of ${size} MiB, at least ${free} MiB free, ` +
    `reported ${[...reported].join(', ')}; the bucket equals the log after ${seconds} s`
  )
}

async function eventsOf(log: EventLog): Promise<string[]> {
  const events = await log.read('orders').toArray()
  return events.map(({ id, payload }) => `${id} ${Buffer.from(payload).toString('base64')}`)
}
