import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { iterate, nextOf } from '../../../../../conformance/support.js'
import { EventLog } from '../../../../index.js'
import { countedEventsMax } from '../../../../contract/limits.js'
import { passedStoreMs } from '../tuning.js'
import { manualClock } from '../../../../testing.js'
import { anyMatch } from '../../../../contract/consumer/open-workers.js'

test.each(['mails', '*'])('a retry of %s that has begun is no longer delayed', async (topics) => {
  const clock = manualClock()
  await using log = await EventLog.open(new MemoryLevel(), { clock })
  await log.append('mails', 'one')
  const deliveries = iterate(log.consumer(topics, 'mailer'))
  await (await nextOf(deliveries)).nack({ delayMs: 5000 })
  clock.advance(5001)
  await nextOf(deliveries)
  clock.advance(passedStoreMs)
  // This commit comes behind that of the cursor.
  await log.append('other', 'x')
  expect((await log.describeConsumer(topics, 'mailer')).delayed).toEqual([])
  expect((await log.cursors())[0]).not.toHaveProperty('retrying')
})

test('a call that gives nothing back does not create a deleted consumer again', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('mails', 'one')
  for (const name of ['mailer', 'printer']) {
    const consumer = log.consumer('mails', name, { maxAttempts: 1, deadLetter: 'dead' })
    await (await nextOf(iterate(consumer))).nack()
    await consumer.close()
  }
  const { id } = (await log.describe('dead')).last
  await log.settleDeadLetter('dead', id, 'discard')
  await log.cursor('mails', 'printer').delete()
  expect(await log.settleDeadLetter('dead', id, 'retry')).toBe(false)
  expect(await log.replayDeadLetters('dead')).toMatchObject({ count: 1 })
  expect(await log.cursors({ topic: 'mails' })).toMatchObject([{ consumer: 'mailer' }])
})

test.each(['mails', '*'])(
  'an overdue retry of %s is delayed until its delivery',
  async (topics) => {
    const clock = manualClock()
    await using log = await EventLog.open(new MemoryLevel(), { clock })
    await log.append('mails', ['one', 'two', 'three'])
    const first = iterate(log.consumer(topics, 'mailer'))
    for (let count = 0; count < 2; count++) await (await nextOf(first)).nack({ delayMs: 5000 })
    const third = await nextOf(first)
    clock.advance(6000)
    const before = await log.describeConsumer(topics, 'mailer')
    await third.ack()
    expect((await log.describeConsumer(topics, 'mailer')).delayed).toEqual(before.delayed)
    expect(await log.cursors()).toMatchObject([{ retrying: 2 }])
    await first.return!()
    const second = iterate(log.consumer(topics, 'mailer'))
    await (await nextOf(second)).ack()
    expect((await log.describeConsumer(topics, 'mailer')).delayed).toEqual([before.delayed[1]])
    expect(await nextOf(second)).toMatchObject({ attempt: 2 })
  },
)

test.each(['mails', '*'])(
  'a wider query of %s gives no event the attempts of another',
  async (topics) => {
    await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
    await log.append(
      'mails',
      ['Other', 'Own', 'Other', 'Own'].map((type) => ({ type })),
    )
    const narrow = iterate(log.consumer(topics, 'mailer', { match: { types: ['Own'] } }))
    await (await nextOf(narrow)).nack({ delayMs: 5000 })
    await nextOf(narrow)
    await narrow.return!()
    const { event, attempt } = await nextOf(iterate(log.consumer(topics, 'mailer')))
    expect([event.sequence, attempt]).toEqual([4, 2])
    expect((await log.describeConsumer(topics, 'mailer')).delayed).toMatchObject([{ sequence: 2 }])
  },
)

test('a wider query that joins stays behind the delivered events, until the cursor moves', async () => {
  await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
  const types = ['Other', 'Own', 'Own', 'Other', 'Own', 'Other', 'Own']
  await log.append(
    'mails',
    types.map((type) => ({ type })),
  )
  const narrow = iterate(log.consumer('*', 'mailer', { match: { types: ['Own'] } }))
  await (await nextOf(narrow)).nack({ delayMs: 5000 })
  for (let count = 0; count < 2; count++) await (await nextOf(narrow)).ack()
  await (await nextOf(narrow)).nack({ delayMs: 5000 })
  for (const acknowledgedAhead of [3, 4]) {
    const wide = iterate(log.consumer('*', 'mailer', anyMatch))
    const next = nextOf(wide)
    await log.append('mails', { type: 'Own' })
    await (await next).ack()
    const { delayed } = await log.describeConsumer('*', 'mailer')
    expect(delayed).toMatchObject([{ sequence: 2 }, { sequence: 7 }])
    expect(await log.cursors()).toMatchObject([{ lag: 2, acknowledgedAhead }])
    await narrow.return!()
    await wide.return!()
  }
  await log.cursor('*', 'mailer').seek('start')
  expect((await nextOf(iterate(log.consumer('*', 'mailer')))).event.sequence).toBe(1)
})

test.each(['mails', '*'])('removed events of %s in flight are no lag', async (topics) => {
  await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
  await log.append('mails', ['one', 'two', 'three'])
  const deliveries = iterate(log.consumer(topics, 'mailer', { hold: false }))
  await nextOf(deliveries)
  await nextOf(deliveries)
  await (await nextOf(deliveries)).ack()
  await log.trim('mails', { before: 2 })
  expect(await log.cursors()).toMatchObject([{ lag: 1 }])
  await log.deleteTopic('mails')
  expect(await log.cursor(topics, 'mailer').lag()).toBe(0)
})

test.each(['mails', '*'])('removed events of %s do not count as delayed', async (topics) => {
  await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
  await log.append('mails', ['one', 'two', 'three'])
  const deliveries = iterate(log.consumer(topics, 'mailer', { hold: false }))
  for (const delayMs of [5000, 5000, 6000]) await (await nextOf(deliveries)).nack({ delayMs })
  await log.trim('mails', { before: 2 })
  expect(await log.cursors()).toMatchObject([{ inFlight: 2, retrying: 2, lag: 2 }])
  expect(await log.cursor(topics, 'mailer').lag()).toBe(2)
  await log.deleteTopic('mails')
  expect(await log.cursor(topics, 'mailer').lag()).toBe(0)
  expect((await log.cursors()).filter(({ inFlight, retrying }) => inFlight ?? retrying)).toEqual([])
})

test('delayed events count also beyond those that a list reads', async () => {
  await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
  const own = { type: 'Own' }
  for (const events of [own, new Array(countedEventsMax).fill('other'), own])
    await log.append('mails', events)
  const deliveries = iterate(log.consumer('*', 'mailer', { match: { types: ['Own'] } }))
  for (const delayMs of [5000, 6000]) await (await nextOf(deliveries)).nack({ delayMs })
  expect(await log.cursors()).toMatchObject([{ retrying: 2 }])
})

test.each(['mails', '*'])('committed events of %s are not delayed', async (topics) => {
  await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
  await log.append('mails', ['one', 'two', 'three'])
  const deliveries = iterate(log.consumer(topics, 'mailer'))
  for (const delayMs of [5000, 60_000, 60_000]) await (await nextOf(deliveries)).nack({ delayMs })
  await deliveries.return!()
  await log.cursor(topics, 'mailer').commit((await log.read('mails').toArray())[1]!)
  expect((await log.describeConsumer(topics, 'mailer')).delayed).toMatchObject([{ sequence: 3 }])
})
