import { setImmediate } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { expect, it, vi } from 'vitest'
import { storedBlocks } from '../../../../../tests-support/stored-blocks.js'
import { EventLog } from '../../../event-log.js'
import { views } from '../../../store/database.js'
import { appendId, keyspaces } from '../../../store/keyspace.js'
import { TrimQueue } from './trim-queue.js'

/** Ten blocks of ten bytes each. */
async function filledLog(database = new MemoryLevel()): Promise<EventLog> {
  const log = await EventLog.open(database)
  for (let at = 0; at < 10; at++) await log.append('orders', new Uint8Array(10))
  return log
}

it('concurrent trims count each event once', async () => {
  await using log = await filledLog()
  const results = await Promise.all([4, 7, 7].map((before) => log.trim('orders', { before })))
  expect(results.reduce((sum, { count }) => sum + count, 0)).toBe(6)
})

it('retention by size keeps its bytes while a trim is stored but not yet reported', async () => {
  const database = new MemoryLevel()
  await using log = await filledLog(database)
  await log.setRetention('orders', { bytes: 50 })
  // The types of abstract-level do not have the methods that a store implements.
  const methods = database as unknown as { _batch(...parameters: unknown[]): Promise<void> }
  const write = methods._batch.bind(database)
  let enforced: Promise<void> | undefined
  vi.spyOn(methods, '_batch').mockImplementationOnce(async (...parameters) => {
    await write(...parameters)
    enforced = log.enforceRetention()
    await setImmediate()
  })
  await log.trim('orders', { before: 4 })
  await enforced
  expect(await log.describe('orders')).toMatchObject({ count: 5, bytes: 50 })
})

it('a holding cursor with a query keeps a damaged event that it may want', async () => {
  const database = new MemoryLevel<Uint8Array, Uint8Array>(views)
  {
    await using log = await EventLog.open(database)
    for (const tag of ['other', 'own', 'other', 'other'])
      await log.append('orders', { tags: [tag], payload: 'placed' })
    const cursor = log.cursor('orders', 'mailer', { hold: true, match: { tags: ['own'] } })
    await cursor.read({ limit: 1 }).toArray()
    expect(await log.trim('orders', { before: 4 })).toMatchObject({ count: 1, heldBy: 'mailer' })
  }
  await database.open()
  const { lastId, bytes } = (await storedBlocks(database))[0]!
  bytes[bytes.length - 1]! ^= 1
  await database.put(appendId(keyspaces('').events.topicPrefix('orders'), lastId), bytes)
  await using log = await EventLog.open(database)
  expect(await log.trim('orders', { before: 4 })).toMatchObject({ count: 0, heldBy: 'mailer' })
})

it.each([
  ['a future id', (lastId: bigint) => lastId + 10_000_000_000n],
  ['the end', () => 'end' as const],
  ['the next sequence', () => 11],
])('a trim before %s keeps an event that arrives after its searches', async (_, beforeOf) => {
  await using log = await filledLog()
  const paid = { tags: ['paid'] }
  await log.schedule('mails', 'x', {
    key: 'a',
    delayMs: 1e8,
    unless: { in: 'orders', match: paid },
  })
  const spy = vi.spyOn(TrimQueue.prototype, 'run')
  spy.mockImplementationOnce(async function (this: TrimQueue, order) {
    spy.mockRestore()
    await log.append('orders', paid)
    return this.run(order)
  })
  const before = beforeOf(log.status().lastId)
  expect(await log.trim('orders', { before })).toMatchObject({ count: 10 })
  expect(await log.describe('orders')).toMatchObject({ count: 1 })
})

it('closing waits for a trim in flight', async () => {
  const log = await filledLog()
  const [result] = await Promise.all([log.trim('orders', { before: 'end' }), log.close()])
  expect(result).toMatchObject({ count: 10 })
})
