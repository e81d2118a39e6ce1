import { setImmediate } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { expect, it, vi } from 'vitest'
import { FaultyLevel } from '../../../../tests-support/faulty-level.js'
import { EventLog } from '../../../index.js'

it('keeps an event whose dead letter was not stored before a crash', async () => {
  const level = new FaultyLevel(new MemoryLevel())
  // With no room in the queue, each change gets a commit of its own.
  const log = await EventLog.open(level, { queueBytesMax: 0 })
  await log.append('mails', ['sent', 'fails'])
  const consumer = log.consumer('mails', 'mailer', { maxAttempts: 1, deadLetter: 'dead' })
  const [sent, fails] = await consumer.take(2)
  let writes = 0
  level.faults.write = (operations, write) =>
    writes++ === 0 ? write(operations) : Promise.reject(new Error('crash'))
  await Promise.allSettled([sent!.ack(), fails!.nack()])
  await log.close()
  level.faults = {}
  await using again = await EventLog.open(level)
  expect([await again.topics(), await again.cursor('mails', 'mailer').lag()]).toEqual([
    ['mails'],
    1,
  ])
})

it('closes an instance that has reserved events of a deleted cursor', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('mails', 'a')
  const consumer = log.consumer('mails', 'mailer')
  await consumer.reserve(1)
  await log.cursor('mails', 'mailer').delete()
  await expect(consumer.close()).resolves.toBeUndefined()
})

it('does not take the cursor after it was closed, which would fence the next instance', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const consumer = log.consumer('mails', 'mailer')
  await Promise.all([consumer.take(1), consumer.close()])
  await setImmediate()
  expect(await log.cursors()).toEqual([])
})

it('is not idle while its cursor counts an open event that a trim has removed', async () => {
  const level = new MemoryLevel()
  await using log = await EventLog.open(level, { recentBytesMax: 0 })
  const topics = { prefix: 'mails' }
  await log.append('mails', ['sent', 'delayed'])
  const first = log.consumer(topics, 'mailer', { hold: false })
  const [sent, delayed] = await first.take(2)
  await Promise.all([sent!.ack(), delayed!.nack({ delayMs: 3_600_000 })])
  await first.close()
  await log.trim('mails', { before: 3 })
  await log.append('other', 'Faust')
  // The consumer's reader opens the first iterator, and is slower than the search for further events.
  const iterator = level.iterator.bind(level)
  vi.spyOn(level, 'iterator').mockImplementationOnce((options) => {
    const slow = iterator(options)
    const nextv = slow.nextv.bind(slow)
    slow.nextv = (size: number) => setImmediate().then(() => nextv(size))
    return slow
  })
  await using consumer = log.consumer(topics, 'mailer')
  await consumer.idle()
  expect(await log.cursor(topics, 'mailer').lag()).toBe(0)
})
