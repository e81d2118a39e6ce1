import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { EventLog } from '../event-log.js'

test('a read of the owner writes nothing', async () => {
  const database = new MemoryLevel()
  await using log = await EventLog.open(database)
  await log.append(
    'orders',
    ['a', 'b'].map((payload) => ({ type: 'Placed', payload })),
  )
  const cursor = log.cursor('orders', 'mailer', { match: { types: ['Placed'] }, hold: 'bounded' })
  const [first] = await cursor.read().toArray()
  await cursor.commit(first!)
  const onWrite = vi.fn<() => void>()
  database.on('write', onWrite)
  expect(await cursor.read().toArray()).toMatchObject([{ sequence: 2 }])
  expect(onWrite).not.toHaveBeenCalled()
})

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
  await log.setHold('orders', 'mailer', false)
  await cursor.read().toArray()
  expect(await log.cursors()).toMatchObject([{ hold: true }])
})
