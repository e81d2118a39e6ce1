import { EventLog, type LogEvent } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { Projection, levelStore } from './index.js'

test.each([
  [true, ['apply 1', 'redacted 2,3', 'apply 4', 'redacted 5']],
  [false, ['error 3', 'apply 1,4,5']],
])('only an erased event is passed in silence (applyRedacted: %s)', async (has, expected) => {
  await using log = await EventLog.open(new MemoryLevel())
  const lost = { metadata: { redacted: { at: '2026-01-01', reason: 'damage', lost: true } } }
  await log.append('sales', ['a', { type: 'Sold', data: 1 }, lost, 'b'], { keepRecords: true })
  await log.redact('sales', { match: { types: ['Sold'] }, reason: 'asked', keepTags: [] })
  await log.append('sales', { type: 'Booked', tags: ['seat:1'], data: 2 })
  await log.redact('sales', { match: { types: ['Booked'] }, reason: 'asked', keepTags: ['seat'] })
  const calls: string[] = []
  const note = (name: string) => (events: readonly LogEvent[]) =>
    void calls.push(`${name} ${events.map(({ sequence }) => sequence).join()}`)
  await new Projection(log, 'sales', {
    store: levelStore(new MemoryLevel(), 'sales'),
    apply: note('apply'),
    applyRedacted: has ? note('redacted') : undefined,
    onError: (_, { event }) => note('error')([event!]),
  }).catchUp()
  expect(calls).toEqual(expected)
})
