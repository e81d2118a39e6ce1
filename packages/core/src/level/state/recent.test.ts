import { setImmediate } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import type { LogEvent } from '../../contract/api/log-event.js'
import { EventLog } from '../event-log.js'
import { Block, blockHeaderBytes, encodeBlock } from '../../contract/format/block.js'
import { Recent } from './recent.js'

test('drops the oldest commits above its bytes, and says so for each of them', () => {
  const block = new Block('orders', encodeBlock(1n, 1, [], blockHeaderBytes))
  const recent = new Recent(4 * block.bytes.length)
  recent.follow()
  for (let count = 1; count <= 20; count++) {
    recent.add([block])
    const dropped = Array.from({ length: count }, (_, at) => recent.get(at) === 'dropped')
    expect(dropped).toEqual(dropped.map((_, at) => at < count - 4))
  }
})

test('forgets a topic when its last reader stops waiting', () => {
  const recent = new Recent(0)
  const waits = [recent.wait('orders'), recent.wait('orders')]
  for (const { wake } of waits) {
    expect(recent.awaitedTopics).toBe(1)
    wake()
  }
  expect(recent.awaitedTopics).toBe(0)
})

test('a live reader cannot change what another one sees, in any topic of a commit', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('b', 'first')
  const readers = [1, 2].map(() => log.read('b', { follow: true })[Symbol.asyncIterator]())
  const next = async (at: number): Promise<LogEvent> => (await readers[at]!.next()).value!
  await Promise.all([next(0), next(1)])
  const events = [next(0), next(1)] as const
  await log.appendAll([
    { topic: 'a', payloads: 'Faust' },
    { topic: 'b', payloads: 'Egmont' },
  ])
  const [one, other] = await Promise.all(events)
  one.payload.fill(0)
  expect(other.text()).toBe('Egmont')
  for (const reader of readers) await reader.return?.()
})

test('a live reader that has paused gets no content that was redacted meanwhile', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const reader = log.read('people', { follow: true })[Symbol.asyncIterator]()
  // The first event may come from the store, and the second one from memory.
  for (const text of ['first', 'second']) {
    await Promise.all([reader.next(), setImmediate().then(() => log.append('people', text))])
  }
  await log.append('people', { tags: ['person:4'], payload: 'Gretchen' })
  await log.redact('people', { match: { tags: ['person:4'] }, reason: 'asked', keepTags: [] })
  expect((await reader.next()).value).toMatchObject({ payload: new Uint8Array(0) })
  await reader.return?.()
})
