import { setImmediate } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { FaultyLevel } from '../../../tests-support/faulty-level.js'
import { EventLog } from '../../index.js'
import { cursorStatesMax } from './tuning.js'

const payload = new Uint8Array([1])

it('fences off who had a cursor before it was deleted and born again', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('a', [payload, payload, payload])
  const before = await log.read('a').toArray()
  const old = log.cursor('a', 'reader')
  await old.commit(before[0]!)

  await log.deleteTopic('a')
  await log.append('a', [payload, payload, payload])
  const after = await log.read('a').toArray()
  const fresh = log.cursor('a', 'reader')
  await fresh.commit(after[0]!)

  await expect(old.commit(after[1]!)).rejects.toMatchObject({ code: 'GOETHE_FENCED' })
  expect(await fresh.position()).toMatchObject({ sequence: 1 })
})

it('stores nothing for a consumer whose topic was deleted while it held events', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('a', [payload, payload, payload])
  const consumer = log.consumer('a', 'worker')
  const deliveries = consumer[Symbol.asyncIterator]()
  const first = await deliveries.next()
  await deliveries.next()
  await first.value!.ack()

  await log.deleteTopic('a')
  await log.append('a', payload)
  const again = log.consumer('a', 'worker')[Symbol.asyncIterator]()
  expect((await again.next()).value?.event.sequence).toBe(1)
  await consumer.close()
  expect(await log.cursor('a', 'worker').position()).toMatchObject({ sequence: 0 })
})

it('tells a consumer that its topic was deleted, however many cursors were used since', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('a', payload)
  const [delivery] = await log.consumer('a', 'worker').take(1)
  await Promise.all(
    Array.from({ length: cursorStatesMax }, (_, at) => log.cursor('b', `c${at}`).begin()),
  )
  await log.cursor('b', 'last').begin()
  await log.deleteTopic('a')
  expect(delivery!.extend).toThrow(/was deleted/)
})

it('commits an event that is being trimmed', async () => {
  const level = new FaultyLevel(new MemoryLevel())
  await using log = await EventLog.open(level)
  const { lastId: id } = await log.append('a', payload)
  let committed: Promise<void> | undefined
  level.faults.write = async (operations, write) => {
    await write(operations)
    committed ??= log.cursor('a', 'reader').commit({ id, sequence: 1 })
    await setImmediate()
  }
  await log.trim('a', { before: 2 })
  await committed
  expect(await log.cursor('a', 'reader').position()).toMatchObject({ id })
})
