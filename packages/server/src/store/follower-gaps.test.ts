/** The cases that need a forced order within one request. The client's tests have those with a real reconnection. */
import { EventLog, type ReadOptions, systemClock } from '@goethe/core'
import { ownTopicPrefix } from '@goethe/core/internal/format'
import { MemoryLevel } from 'memory-level'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { continuedBatches } from './follower-gaps.js'

const missed = { code: 'GOETHE_EVENT_NOT_FOUND', details: { topic: 'jobs' } }
let log: EventLog

beforeEach(async () => {
  log = await EventLog.open(new MemoryLevel())
})
afterEach(() => log.close())

/** Continues a follower that began in the empty log. It yields the texts of each batch. */
async function* follow(options: ReadOptions = {}): AsyncGenerator<string[]> {
  const read = { topics: '*', options: { follow: true, ...options }, baseline: 0n }
  const batches = continuedBatches(log, { clock: systemClock() }, read, {
    batchesOf: (reader) => reader.batches(),
    countOf: (events) => events.length,
  })
  for await (const events of batches!) yield events.map((event) => event.text())
}

async function loseEvent(topic: string): Promise<bigint> {
  const { lastId } = await log.append(topic, 'job')
  await log.trim(topic, { before: 'end' })
  return lastId
}

test('a loss counts only before `to` and within the limit', async () => {
  await log.append('orders', 'paid')
  const lostId = await loseEvent('jobs')
  for (const bounds of [{ to: lostId }, { limit: 1 }])
    expect(await Array.fromAsync(follow(bounds))).toEqual([['paid']])
  for (const bounds of [{ to: lostId + 1n }, { limit: 2 }])
    await expect(Array.fromAsync(follow(bounds))).rejects.toMatchObject(missed)
})

test('a loss counts only from the position on', async () => {
  const lostId = await loseEvent('jobs')
  await log.append('orders', 'paid')
  expect(await Array.fromAsync(follow({ from: { after: lostId }, limit: 1 }))).toEqual([['paid']])
  await expect(follow({ from: lostId }).next()).rejects.toMatchObject(missed)
})

test('a follower goes on to the next loss if the topic of the first is deleted before it gets there', async () => {
  await log.append('orders', 'paid')
  await loseEvent('mails')
  await log.append('orders', 'shipped')
  await loseEvent('jobs')
  const batches = follow()
  expect((await batches.next()).value).toEqual(['paid'])
  await log.deleteTopic('mails')
  expect((await batches.next()).value).toEqual(['shipped'])
  await expect(batches.next()).rejects.toMatchObject(missed)
})

test("a trim of the server's own records does not count", async () => {
  await loseEvent(`${ownTopicPrefix}chat`)
  await log.append('orders', 'paid')
  expect(await Array.fromAsync(follow({ limit: 1 }))).toEqual([['paid']])
})
