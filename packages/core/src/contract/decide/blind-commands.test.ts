/** The limits and the costs of the checks. conformance/blind-commands.ts has the usual cases. */
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test } from 'vitest'
import { arrayReader } from '../../../tests-support/array-reader.js'
import { EventLog } from '../../level/event-log.js'
import type { DecisionLog } from '../api/decision-api.js'
import { decide } from './decide.js'
import { fold } from './fold.js'

const count = { initial: () => 0, evolve: (sum: number) => sum + 1 }
let level: MemoryLevel
let log: EventLog
let calls: string[]

beforeEach(async () => {
  calls = []
  log = await EventLog.open((level = new MemoryLevel()))
  return () => log.close()
})

/** Notes its calls. It does not tell of trims in a history. */
const client: DecisionLog = {
  read: (topics, options) =>
    arrayReader(() => (calls.push('read'), log.read(topics, options).toArray()), {
      mayBeTorn: false,
    }) as never,
  append: (...all) => (calls.push('append'), log.append(...all)),
  appendAll: (...all) => (calls.push('appendAll'), log.appendAll(...all)),
  async history(options) {
    calls.push('history')
    const result = await log.history(options)
    return { ...result, removals: result.removals!.replace(/\.limit-.*/, '') }
  },
}

test('the checks cost no call, whether the topic is new or not', async () => {
  for (const expected of [0, 1]) {
    expect((await fold(client, 'a', count)).state).toBe(expected)
    expect(calls.splice(0)).toEqual(['history', 'read', 'history'])
    await decide(client, 'a', count, () => 'x')
    expect(calls.splice(0)).toEqual(['read', 'append'])
  }
})

test('the condition of a write shows an emptied topic if the history does not', async () => {
  await log.append('a', 'x')
  await log.trim('a', { before: 'end' })
  await expect(decide(client, 'a', count, () => 'x')).rejects.toThrow('skipTrimmed')
})

test('a topic that comes and goes during a command does not count as trimmed', async () => {
  let isFirst = true
  const append: DecisionLog['append'] = async (...all) => {
    if (!isFirst) return log.append(...all)
    isFirst = false
    await log.append('a', 'other')
    try {
      return await log.append(...all)
    } finally {
      await log.deleteTopic('a')
    }
  }
  expect((await decide({ ...client, append }, 'a', count, () => 'x')).attempts).toBe(2)
})

test('trimmed dead letters of its own events do not stop a command', async () => {
  await log.append('bank/in', ['x', 'y'])
  const options = { maxAttempts: 1, deadLetter: 'bank/failed' }
  await using consumer = log.consumer('bank/in', 'worker', options)
  for (const _ of [1, 2]) await (await consumer.take(1))[0]!.nack()
  await log.trim('bank/failed', { before: 2 })
  expect((await fold(log, 'bank/in', { in: { prefix: 'bank/' }, ...count })).state).toBe(2)
})

test('a retention that another process has set stops a command with a query until it is lifted', async () => {
  await log.append('a', ['x', 'y'])
  await log.setRetention('a', { count: 1 })
  await log.close()
  log = await EventLog.open(level)
  await log.enforceRetention()
  await expect(decide(log, 'a', { match: { tags: ['b'] }, ...count }, () => 'x')).rejects.toThrow(
    'skipTrimmed',
  )
  await log.setRetention('a', null)
  const { receipt } = await decide(log, 'a', { match: { tags: ['b'] }, ...count }, () => 'z')
  expect(receipt?.lastSequence).toBe(3)
})
