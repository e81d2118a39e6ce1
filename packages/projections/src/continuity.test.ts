import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { Continuity } from './continuity.js'
import { LogHistory } from './log-history.js'
import { manualClock } from '@goethe/core/testing'

test('a gap is found also between two events of one batch', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', ['a', 'b', 'c', 'd'])
  const [first, second, , fourth] = await log.read('orders').toArray()
  // This trim overtakes a read that has the second event already.
  await log.trim('orders', { before: 4 })
  const last = { topic: 'orders', sequence: 1, logId: log.id }
  const progress = { version: 1, lastId: first!.id, last }
  const continuity = new Continuity({
    name: 'tally',
    history: new LogHistory(log, 'orders'),
    isOfOneTopic: true,
    match: undefined,
    skipTrimmed: false,
    onError: () => undefined,
    storedProgress: () => Promise.resolve(progress),
  })
  await expect(continuity.check(progress, [second!, fourth!])).rejects.toThrow('has missed events')
})

test('a prefix has lost nothing if only its dead letters were trimmed', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const history = new LogHistory(log, { prefix: 'm/' })
  for (const [topic, found] of [
    ['m/dead-letters', undefined],
    ['m/orders', 'm/orders'],
  ] as const) {
    await log.append(topic, 'a', { keepRecords: true })
    await log.trim(topic, { before: 'end' })
    expect(await history.trimmedAfter(0n)).toBe(found)
  }
})

const lost = { metadata: { redacted: { at: '2026-01-01', reason: 'damage', lost: true } } }

test('a position is foreign if the placeholder at its sequence has another id', async () => {
  const clock = manualClock()
  await using log = await EventLog.open(new MemoryLevel(), { clock })
  const { lastId } = await log.append('orders', 'a')
  clock.set(lastId + 10n)
  const standIn = await log.append('orders', lost, { keepRecords: true })
  const last = { topic: 'orders', sequence: 2, logId: log.id }
  const history = new LogHistory(log, 'orders')
  expect(await history.checkpointStatus({ version: 1, lastId: standIn.lastId, last })).toBe('known')
  expect(await history.checkpointStatus({ version: 1, lastId: lastId + 1n, last })).toBe('foreign')
})

test('a batch gets no point from a log that has the real event in place of its placeholder', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', ['a', 'b'])
  await using repaired = await EventLog.open(new MemoryLevel())
  await repaired.append('orders', lost, { keepRecords: true })
  const [standIn] = await repaired.read('orders').toArray()
  const [first, second] = await log.read('orders').toArray()
  const progress = { version: 1, lastId: 0n }
  const continuity = new Continuity({
    name: 'tally',
    history: new LogHistory(log, 'orders'),
    isOfOneTopic: true,
    match: undefined,
    skipTrimmed: false,
    onError: () => undefined,
    storedProgress: () => Promise.resolve(progress),
  })
  await expect(continuity.pointOf([first!, second!], progress)).resolves.toBeDefined()
  await expect(continuity.pointOf([standIn!, second!], progress)).rejects.toMatchObject({
    code: 'GOETHE_UNAVAILABLE',
  })
})
