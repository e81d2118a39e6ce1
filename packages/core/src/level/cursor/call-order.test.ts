import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { EventLog } from '../event-log.js'
import { Store } from '../store/store.js'

test('a read does not overtake an earlier seek', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const { lastId, lastSequence } = await log.append('orders', ['a', 'b', 'c'])
  const cursor = log.cursor('orders', 'mailer')
  const [, , events] = await Promise.all([
    cursor.commit({ id: lastId, sequence: lastSequence }),
    cursor.seek(2),
    cursor.read().toArray(),
  ])
  expect(events.map((event) => event.text())).toEqual(['b', 'c'])
})

test('concurrent calls of one cursor do not fence each other', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', ['a', 'b', 'c'])
  const cursor = log.cursor('orders', 'mailer')
  const [, events] = await Promise.all([cursor.seek('start'), cursor.read().toArray()])
  await cursor.commit(events[0]!)
  await Promise.all([cursor.read().toArray(), cursor.commit(events[1]!)])
  // An object that has read the event would refuse to undo its seek.
  const mover = log.cursor('orders', 'mailer')
  await mover.seek('end')
  await Promise.all([mover.seek('start'), mover.commit(events[0]!)])
  expect(await cursor.lag()).toBe(2)
})

test('a deletion follows a commit, however many microtasks lie between them', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', 'a')
  const cursor = log.cursor('orders', 'mailer')
  for (let gap = 0; gap < 20; gap++) {
    const commit = cursor.commit((await cursor.read().toArray())[0]!)
    for (let tick = 0; tick < gap; tick++) await Promise.resolve()
    await Promise.all([commit, cursor.delete()])
    expect(await cursor.lag()).toBe(1)
  }
})

test('the first changes of a cursor keep their order if its first read is slow', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', ['a', 'b', 'c'])
  const events = await log.read('orders').toArray()
  using get = vi.spyOn(Store.prototype, 'get')
  let cursorReads = 0
  get.mockImplementation(async function (this: Store, key) {
    if (!this.keyspaces.cursors.owns(key)) return (await this.getMany([key]))[0]
    if (++cursorReads > 1) return undefined
    for (let tick = 0; tick < 20; tick++) await Promise.resolve()
    get.mockRestore()
    return undefined
  })
  const cursor = log.cursor('orders', 'mailer')
  await Promise.all([log.append('others', 'x'), ...events.map((event) => cursor.commit(event))])
  expect(cursorReads).toBeGreaterThan(0)
  expect(await cursor.lag()).toBe(0)
})

test('a deletion follows a seek that meets the first append of its topic', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const cursor = log.cursor('orders', 'mailer')
  await log.append('others', 'x')
  const append = log.append('orders', ['a', 'b'])
  await Promise.all([append, cursor.seek('end'), cursor.delete()])
  expect(await cursor.lag()).toBe(2)
})

test('close finishes the calls that wait behind a seek', async () => {
  const log = await EventLog.open(new MemoryLevel())
  await log.append('orders', 'a')
  const cursor = log.cursor('orders', 'mailer')
  const calls = [cursor.seek('end'), cursor.seek('start'), cursor.delete(), log.close()]
  await expect(Promise.all(calls)).resolves.toHaveLength(4)
})

test('a deletion fences an owner from before the opening', async () => {
  const database = new MemoryLevel()
  const before = await EventLog.open(database)
  await before.append('orders', 'a')
  const owner = before.cursor('orders', 'mailer')
  const [event] = await owner.read().toArray()
  await before.close()
  await database.open()
  await using log = await EventLog.open(database)
  await log.cursor('orders', 'mailer').delete()
  await log.cursor('orders', 'mailer').begin()
  const commit = log.cursor('orders', 'mailer', { session: owner.session }).commit(event!)
  await expect(commit).rejects.toMatchObject({ code: 'GOETHE_FENCED' })
})

test('a seek does not end a consumer whose ack shares its write', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', ['a', 'b'])
  const deliveries = log.consumer('orders', 'mailer')[Symbol.asyncIterator]()
  for (let gap = 0; gap < 60; gap++) {
    const { value } = await deliveries.next()
    expect(value.event.text()).toBe('a')
    const calls = [log.append('others', 'x'), log.cursor('orders', 'mailer').seek('start')]
    for (let tick = 0; tick < gap; tick++) await Promise.resolve()
    await Promise.allSettled([...calls, value.ack()])
  }
})
