import assert from 'node:assert/strict'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { checkBucket, openBucketLog } from '@goethe/bucket'
import { startMinio } from '../../../packages/bucket/tests-support/minio.js'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import { Processes } from '../processes.js'
import { ofType } from '../reports.js'
import type { Job, Message } from './worker.js'

/** Resolves with a summary. Rejects if the bucket lacks an acknowledged event, or has one twice. */
export async function killAndCheck(program: string, rounds: number): Promise<string> {
  await using folder = await tempFolder()
  await using minio = await startMinio(program, join(folder.path, 'minio'))
  // A newcomer would wait ten seconds for the answer of a killed writer.
  const bucket = {
    ...minio.place('orders'),
    limits: { knockMs: 400, silenceMs: 1000, rollLinks: 8 },
  }
  const directory = join(folder.path, 'log')
  await using writers = new Processes<Job, Message>(folder.path)
  for (let round = 1; round <= rounds; round++) {
    const writer = writers.start({ round, directory, bucket })
    const killAt = 1 + Math.floor(Math.random() * 80)
    await writers.until(
      `the writer of round ${round} appends`,
      (_, recent) => recent.length >= killAt,
    )
    await sleep(Math.random() * 20)
    await writers.kill(writer)
    await rm(directory, { recursive: true })
  }
  await using log = await openBucketLog(directory, { bucket, readOnly: true })
  const events = await log.read('orders').toArray()
  const stored = new Set(events.map((event) => `${event.sequence} ${event.text()}`))
  const acknowledged = ofType(writers.reports(), 'appended')
  const lost = acknowledged.filter(({ sequence, text }) => !stored.has(`${sequence} ${text}`))
  assert.deepEqual(lost, [], 'Acknowledged events are lost')
  const texts = new Set(events.map((event) => event.text()))
  assert.equal(texts.size, events.length, 'Events are doubled')
  await checkBucket(bucket)
  return `${rounds} rounds: ${acknowledged.length} acknowledged events, ${events.length} restored, 0 lost, 0 doubled`
}
