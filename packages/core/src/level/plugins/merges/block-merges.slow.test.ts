import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { problemsOf } from '../../../../tests-support/problems.js'
import { mergedBlockCount, storedBlocks } from '../../../../tests-support/stored-blocks.js'
import { EventLog, type NewEvent } from '../../../index.js'
import { leftoversDelayMs } from '../tuning.js'
import { views } from '../../store/database.js'
import { appendId, keyspaces } from '../../store/keyspace.js'
import { manualClock } from '../../../testing.js'
import { withoutMerges } from '../../../../tests-support/without-features.js'

const { events, meta } = keyspaces('')
const count = 2200

/** A log of single events that has not merged any yet. `merge` opens it and waits for the first merge. */
async function loneLog(eventAt = (at: number): NewEvent => ({ payload: `event ${at}.` })) {
  const database = new MemoryLevel<Uint8Array, Uint8Array>(views)
  const clock = manualClock()
  const first = await EventLog.open(database, { clock, ...withoutMerges })
  for (let at = 1; at <= count; at++) {
    clock.advance(1)
    await first.append('orders', eventAt(at))
  }
  const merge = async (): Promise<EventLog> => {
    await first.close()
    const log = await EventLog.open(database, { clock })
    await log.append('others', 'allows merges')
    clock.advance(leftoversDelayMs)
    await expect.poll(() => mergedBlockCount(database)).toBeGreaterThan(0)
    return log
  }
  const format = async () => (await database.get(meta.key('format')))![0]
  const stored = async () => Buffer.concat(await database.values().all()).toString('latin1')
  return { database, clock, first, merge, format, stored }
}

it('merges old single events into one block, and only then changes the format', async () => {
  const { database, first, merge, format } = await loneLog()
  const before = await first.read('orders').toArray()
  expect([await format(), await mergedBlockCount(database)]).toEqual([1, 0])
  await using log = await merge()
  expect((await storedBlocks(database)).slice(0, 2).map((block) => block.count)).toEqual([1024, 1])
  expect(await format()).toBe(5)
  expect(JSON.stringify(await log.read('orders').toArray())).toBe(JSON.stringify(before))
})

it('merges nothing for a program that only reads', async () => {
  const { database, clock, first, format } = await loneLog()
  await first.close()
  const log = await EventLog.open(database, { clock })
  clock.advance(leftoversDelayMs)
  await log.read('orders').toArray()
  await log.close()
  await database.open()
  expect(await format()).toBe(1)
})

it('a trim removes its events from a merged block', async () => {
  const { merge, stored } = await loneLog()
  await using log = await merge()
  await log.trim('orders', { before: 501 })
  expect(await stored()).not.toContain('event 500.')
  expect(await stored()).toContain('event 501.')
  const [bucket] = await log.histogram('orders')
  expect(bucket).toMatchObject({ count: 1700, bytes: (await log.describe('orders')).bytes })
})

it('retention by size is exact to the event in a merged block', async () => {
  const { merge } = await loneLog(() => ({ payload: 'ten bytes.' }))
  await using log = await merge()
  await log.setRetention('orders', { bytes: 20_000 })
  await log.enforceRetention()
  expect(await log.describe('orders')).toMatchObject({ count: 2000 })
})

it('a redaction reaches an event in a merged block', async () => {
  const { merge, stored } = await loneLog((at) => ({ payload: `event ${at}.`, tags: [`n:${at}`] }))
  await using log = await merge()
  expect(
    await log.redact('*', { match: { tags: ['n:7'] }, reason: 'asked', keepTags: [] }),
  ).toEqual({ count: 1 })
  expect(await stored()).not.toContain('event 7.')
  expect(await problemsOf(log)).toEqual([])
})

it('leaves a damaged block as it is, and merges the others', async () => {
  const { database, merge } = await loneLog()
  const { lastId, bytes } = (await storedBlocks(database))[99]!
  bytes[bytes.length - 1]! ^= 1
  await database.put(appendId(events.topicPrefix('orders'), lastId), bytes)
  await using log = await merge()
  expect((await storedBlocks(database)).slice(0, 3).map((block) => block.count)).toEqual([
    99, 1, 924,
  ])
  await expect(log.read('*').toArray()).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
})

it('a consumer with many separate acknowledgements continues in merged blocks', async () => {
  const { database, first, merge } = await loneLog()
  const acks: Promise<void>[] = []
  for await (const { event, ack } of first.consumer('orders', 'worker', { maxInFlight: 1000 })) {
    if (event.sequence % 2 === 0) acks.push(ack())
    if (event.sequence === 800 && (await Promise.all(acks))) break
  }
  // A damaged block among the acknowledged ones does not hide the events before it.
  const { lastId, bytes } = (await storedBlocks(database))[699]!
  bytes[bytes.length - 1]! ^= 1
  await database.put(appendId(events.topicPrefix('orders'), lastId), bytes)
  await using log = await merge()
  for await (const { ack } of log.consumer('orders', 'worker', { maxInFlight: 1 })) {
    await ack()
    break
  }
  const { id } = (await log.seek('orders', 2))!
  expect(await log.cursor('orders', 'worker').position()).toMatchObject({ id, sequence: 2 })
})

it('lets a query find its events in a merge that the store has not reported yet', async () => {
  const { database, clock, first } = await loneLog((at) => ({ tags: [`order:${at}`] }))
  await first.close()
  await using log = await EventLog.open(database, { clock })
  await log.append('others', 'allows merges')
  const find = (at: number) => log.read('*', { match: { tags: [`order:${at}`] } }).toArray()
  // A second read keeps the block whose key the last merged one gets.
  for (const at of [1024, 1024]) await find(at)
  const store = database as unknown as { _batch(...parameters: unknown[]): Promise<void> }
  const write = store._batch.bind(database)
  const found = new Promise((resolve) => {
    store._batch = async (...parameters) => {
      await write(...parameters)
      if ((await mergedBlockCount(database)) > 0) resolve(await find(1023))
    }
  })
  clock.advance(leftoversDelayMs)
  expect(await found).toMatchObject([{ sequence: 1023 }])
})
