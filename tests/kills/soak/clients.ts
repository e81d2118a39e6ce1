/** A process with clients that write, read slowly, stall, and come and go. It ends with an error if a call fails. */
import assert from 'node:assert/strict'
import { randomBytes, randomInt } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect } from '@goethe/client'
import { connect as connectOverHttp } from '@goethe/client/web'
import { type BasicLogApi, isGoetheError } from '@goethe/core'
import { endWithParent } from '../processes.js'
import { type Addresses, report } from './reports.js'

/** The server keeps the states of 65,536 topics. With new names, a run would end before that cache is full. */
const visitedTopics = 200

export async function useServer({ grpc, http }: Addresses): Promise<void> {
  endWithParent()
  const ways = [() => reached(connect(grpc)), () => reached(connectOverHttp(http))]
  const client = await reached(connect(grpc))
  await Promise.all([
    write(client),
    client.consumer('samples', 'statistics').run(() => sleep(20), { concurrency: 1 }),
    ...ways.flatMap((open) => [
      open().then(readSlowly),
      // Retention overtakes this reader, which stalls until its process is killed.
      open().then((log) => log.read('samples', { follow: true }).batches().next()),
      comeAndGo(open),
    ]),
  ])
}

/** A new client gives up after two seconds, which a busy machine may need for a connection. */
async function reached(log: BasicLogApi): Promise<BasicLogApi> {
  for (let attempt = 1; ; attempt++) {
    try {
      await log.describe('mails')
      return log
    } catch (error) {
      if (attempt === 10 || !isGoetheError(error, 'GOETHE_UNAVAILABLE')) throw error
    }
  }
}

/** Large appends go to the segments, and small ones to LevelDB. */
async function write(log: BasicLogApi): Promise<void> {
  const samples = Array.from({ length: 100 }, () => randomBytes(1000))
  for (; ; await sleep(50)) {
    await log.append('samples', samples)
    await log.append('samples', { type: 'Checked', tags: ['sensor:1'] })
  }
}

async function readSlowly(log: BasicLogApi): Promise<void> {
  let count = 0
  for await (const { sequence } of log.read('mails', { follow: true })) {
    assert.equal(sequence, ++count, 'A slow reader has a gap')
    await sleep(20)
  }
}

async function comeAndGo(open: () => Promise<BasicLogApi>): Promise<void> {
  for (; ; await sleep(500)) {
    const log = await open()
    const topic = `visitor-${randomInt(visitedTopics)}`
    const { firstId } = await log.append(topic, 'Hello')
    await log.read(topic, { from: firstId, follow: true }).batches().next()
    await log.read('samples', { reverse: true, limit: 10 }).toArray()
    await log.close()
    report({ type: 'visit' })
  }
}
