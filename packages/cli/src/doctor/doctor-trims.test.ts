import type { EventLog } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { memoryLog } from '../../../client/tests-support/test-server.js'
import { trimFindings } from './doctor-trims.js'

async function messagesOf(log: EventLog): Promise<string[]> {
  const messages: string[] = []
  for await (const { message } of trimFindings(log)) messages.push(message)
  return messages
}

test('the doctor names trimmed topics and the projections that read them', async () => {
  await using log = await memoryLog()
  for (const topic of ['sales', 'users', 'users/dead-letters'])
    await log.append(topic, ['a', 'b'], { keepRecords: true })
  for (const topics of ['sales', 'users', '*'])
    await log.reportProjection(topics, `of ${topics}`, { version: 1, state: 'ok' })
  expect(await messagesOf(log)).toEqual([
    expect.stringContaining('no dead letters: users/dead-letters.'),
  ])
  await log.trim('users/dead-letters', { before: 'end' })
  expect(await messagesOf(log)).toEqual([])
  await log.trim('sales', { before: 2 })
  expect((await messagesOf(log)).toSorted()).toEqual([
    expect.stringContaining("'of *' reads the trimmed topic sales"),
    expect.stringContaining("'of sales' reads the trimmed topic sales"),
    'These topics lack their first events: sales.',
  ])
})

test('the doctor repeats the error of a projection that has stopped for missing events', async () => {
  await using log = await memoryLog()
  const error = { message: "Projection 'sums' lacks events. Pass 'skipTrimmed: true'", attempts: 1 }
  await log.reportProjection('sales', 'sums', { version: 1, state: 'retrying', error })
  expect(await messagesOf(log)).toEqual([`${error.message}.`])
})

test('the doctor names a retired consumer that holds events', async () => {
  const clock = manualClock(new Date(Date.now() - 2 * 86_400_000))
  await using log = await memoryLog({ clock })
  await log.append('sales', 'a')
  for (const [topics, name, options] of [
    ['*', 'retired', {}],
    ['sales', 'without-hold', { hold: false }],
    ['sales', 'paused', {}],
  ] as const) {
    for await (const { ack } of log.consumer(topics, name, options)) {
      await ack()
      break
    }
  }
  await log.pauseConsumer('sales', 'paused')
  expect(await messagesOf(log)).toEqual([])
  await log.append('sales', 'b')
  expect(await messagesOf(log)).toEqual([expect.stringContaining("'retired' of all topics")])
})

test('the doctor names a topic whose backfill goes earlier than by its arrival', async () => {
  await using log = await memoryLog()
  const daysAgo = { expired: 40, young: 20, endless: 40, delayed: 0.5, brief: 40 }
  for (const [topic, days] of Object.entries(daysAgo))
    await log.append(topic, 'a', { time: new Date(Date.now() - days * 86_400_000) })
  for (const [topic, days] of Object.entries({ expired: 30, young: 30, delayed: 30, brief: 1 }))
    await log.setRetention(topic, { ageMs: Math.round(days * 86_400_000) })
  expect(await messagesOf(log)).toEqual([
    expect.stringContaining('have a retention: brief, delayed, expired, young.'),
    expect.stringContaining('their retention: expired, young. '),
  ])
})

test('the doctor names the topics with a retention', async () => {
  await using log = await memoryLog()
  for (const topic of ['mails', 'sales']) await log.append(topic, 'a')
  await log.setRetention('mails', { count: 10 })
  expect(await messagesOf(log)).toEqual([expect.stringContaining('have a retention: mails.')])
})
