import assert from 'node:assert/strict'
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { checkBucket, openBucketLog } from '@goethe/bucket'
import { startMinio } from '../../packages/bucket/tests-support/minio.js'
import { tempFolder } from '../../packages/core/tests-support/temp-folder.js'
import type { Job } from './worker.js'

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
  const acknowledged: string[] = []
  for (let round = 1; round <= rounds; round++) {
    acknowledged.push(...(await runAndKill({ round, directory, bucket })))
    await rm(directory, { recursive: true })
  }
  await using log = await openBucketLog(directory, { bucket, readOnly: true })
  const events = await log.read('orders').toArray()
  const stored = new Set(events.map((event) => `${event.sequence} ${event.text()}`))
  const lost = acknowledged.filter((line) => !stored.has(line))
  assert.deepEqual(lost, [], 'Acknowledged events are lost')
  const texts = new Set(events.map((event) => event.text()))
  assert.equal(texts.size, events.length, 'Events are doubled')
  await checkBucket(bucket)
  return `${rounds} rounds: ${acknowledged.length} acknowledged events, ${events.length} restored, 0 lost, 0 doubled`
}

/** Resolves with the lines of the worker. */
async function runAndKill(job: Job): Promise<string[]> {
  const worker = fork(process.argv[1]!, ['--worker'], {
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
  })
  const ended = once(worker, 'exit')
  worker.send(job)
  const killAt = 1 + Math.floor(Math.random() * 80)
  const lines: string[] = []
  for await (const line of createInterface(worker.stdout!)) {
    if (lines.push(line) === killAt) setTimeout(() => worker.kill('SIGKILL'), Math.random() * 20)
  }
  assert.deepEqual(await ended, [null, 'SIGKILL'], `The writer of round ${job.round} has failed`)
  return lines
}
