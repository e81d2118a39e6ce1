import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { manualClock } from '../../testing.js'
import { EventLog } from '../event-log.js'

test('a read of the owner writes nothing', async () => {
  const database = new MemoryLevel()
  await using log = await EventLog.open(database)
  await log.append(
    'orders',
    ['a', 'b'].map((payload) => ({ type: 'Placed', payload })),
  )
  const cursor = log.cursor('orders', 'mailer', { match: { types: ['Placed'] }, hold: 'bounded' })
  await cursor.read().toArray()
  const [first] = await cursor.read().toArray()
  await cursor.commit(first!)
  const onWrite = vi.fn<() => void>()
  database.on('write', onWrite)
  expect(await cursor.read().toArray()).toMatchObject([{ sequence: 2 }])
  expect(onWrite).not.toHaveBeenCalled()
})

test.for([
  ['orders', undefined],
  ['orders', { types: ['Placed'] }],
  ['*', undefined],
] as const)('the loss check of %s with %j reads nothing', async ([topics, match]) => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', { type: 'Placed', payload: 'a' })
  const readsOfPoll = async (skipTrimmed: boolean): Promise<number> => {
    const cursor = log.cursor(topics, `mailer-${skipTrimmed}`, { match, skipTrimmed })
    for await (const event of cursor.read()) await cursor.commit(event)
    const before = log.status().storeReads
    expect(await cursor.read().toArray()).toEqual([])
    // A server asks this after each page.
    if (!skipTrimmed) expect(await cursor.missedTo()).toBe(0n)
    return log.status().storeReads - before
  }
  expect(await readsOfPoll(false)).toBe(await readsOfPoll(true))
})

test.for([
  ['orders', true],
  ['*', false],
] as const)(
  'an owner of %s in another process keeps its session until it has new events',
  async ([topics, ignoresOthers]) => {
    await using log = await EventLog.open(new MemoryLevel())
    await log.append('orders', 'a')
    let session: number | undefined
    const isKept = async (): Promise<boolean> => {
      const [before, cursor] = [session, log.cursor(topics, 'mailer', { session })]
      await cursor.read().toArray()
      session = cursor.session
      return session === before
    }
    expect([await isKept(), await isKept(), await isKept()]).toEqual([false, false, true])
    await log.append('payments', 'b')
    expect(await isKept()).toBe(ignoresOthers)
    await log.append('orders', 'c')
    expect([await isKept(), await isKept()]).toEqual([false, true])
  },
)

test('a read of a former owner takes the cursor back', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', 'a')
  const [cursor, other] = [log.cursor('orders', 'mailer'), log.cursor('orders', 'mailer')]
  await cursor.read().toArray()
  await other.read().toArray()
  const [event] = await cursor.read().toArray()
  await expect(other.commit(event!)).rejects.toMatchObject({ code: 'GOETHE_FENCED' })
  await cursor.commit(event!)
})

test('a read of the owner stores its hold again', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', 'a')
  const cursor = log.cursor('orders', 'mailer', { hold: true })
  await cursor.read().toArray()
  await cursor.read().toArray()
  await log.setHold('orders', 'mailer', false)
  await cursor.read().toArray()
  expect(await log.cursors()).toMatchObject([{ hold: true }])
})

test.for([1, 2, 3])(
  'an owner from another history is not taken for the present one after %i reads',
  async (reads) => {
    const clock = manualClock()
    const own = async (log: EventLog) => {
      await log.append('orders', 'a')
      const cursor = log.cursor('orders', 'mailer')
      for (let read = 0; read < reads; read++) await cursor.read().toArray()
      return cursor
    }
    await using earlier = await EventLog.open(new MemoryLevel(), { clock })
    const { session } = await own(earlier)
    clock.advance(1000)
    await using log = await EventLog.open(new MemoryLevel(), { clock })
    const present = await own(log)
    const [event] = await log.cursor('orders', 'mailer', { session }).read().toArray()
    await expect(present.commit(event!)).rejects.toMatchObject({ code: 'GOETHE_FENCED' })
  },
)

test('a read of the owner does not wait for the confirmation of a replicated store', async () => {
  const confirm = vi.fn<() => Promise<void>>(async () => undefined)
  const database = Object.assign(new MemoryLevel(), { confirm })
  Object.assign(database.supports, { confirm: true })
  await using log = await EventLog.open(database)
  await log.append('orders', 'a')
  const cursor = log.cursor('orders', 'mailer')
  confirm.mockClear()
  for (let read = 0; read < 3; read++) await cursor.read().toArray()
  expect(confirm).not.toHaveBeenCalled()
})
