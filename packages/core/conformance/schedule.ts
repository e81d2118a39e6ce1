import type { EventLogApi } from '../src/contract/api/api.js'
import type { ScheduleOptions } from '../src/contract/api/append-api.js'
import type { TopicSelector } from '../src/contract/api/read-api.js'
import { assert, assertArgumentError, assertEqual, assertRejects } from './assert.js'
import { recurrenceTests, runTests } from './schedule-occurrences.js'
import { appended, settle } from './schedule-waits.js'
import type { Suite } from './suite.js'
import { assertSound, eventsOf, noise, range, texts } from './support.js'

const dayMs = 86_400_000
const later = new Date('2400-01-01')
const withClock = { needs: ['clock'] } as const

async function keysOf(log: EventLogApi, topics: TopicSelector = '*'): Promise<string[]> {
  return (await log.scheduled(topics)).map(({ key }) => key)
}

export function scheduleTests(suite: Suite): void {
  suite.group('schedule', () => {
    timeTests(suite)
    conditionTests(suite)
    appendTests(suite)
    listTests(suite)
    upkeepTests(suite)
    recurrenceTests(suite)
    runTests(suite)
  })
}

function timeTests({ test }: Suite): void {
  test('appends the event once when it is due, and not before', withClock, async (subject) => {
    const { log, clock } = subject
    const event = { type: 'Expired', data: { order: 17 }, tags: ['order:17'], metadata: { by: 1 } }
    await log.schedule('orders', event, { key: 'expire:17', delayMs: dayMs })
    const { at } = (await log.scheduled('orders'))[0]!
    assertEqual(at.getTime(), Number(clock.now() / 1_000_000n) + dayMs)
    clock.advance(dayMs - 1)
    await settle(log)
    assertEqual(await eventsOf(log, 'orders'), [])
    clock.advance(1)
    const { type, data, tags, metadata, time } = (await appended(log, 'orders', 1))[0]!
    assertEqual({ type, data, tags, metadata }, event)
    assert(time >= at, 'the event is earlier than its time')
    clock.advance(dayMs)
    await settle(log)
    assertEqual([(await eventsOf(log, 'orders')).length, await keysOf(log)], [1, []])
    await assertSound(log)
  })

  test('appends overdue events by their times, and then as they were scheduled', async (subject) => {
    const { log } = subject
    const times = { c: 3, z: 1, y: 1, b: 2, x: 1 }
    const schedule = Object.entries(times).map(([key, ms], index) => {
      return { topic: `t${index % 2}`, event: key, key, at: new Date(ms) }
    })
    await log.append('t0', [], { schedule })
    assertEqual(texts(await appended(log, '*', 5)), ['z', 'y', 'x', 'b', 'c'])
  })

  test('replaces a scheduled event with the same key and topic', withClock, async (subject) => {
    const { log, clock } = subject
    await Promise.all([
      log.schedule('a', 'first', { key: 'k', delayMs: 1000 }),
      log.schedule('a', 'second', { key: 'k', delayMs: 5000 }),
      log.schedule('b', 'other', { key: 'k', delayMs: 2000 }),
    ])
    await log.schedule('a', 'third', { key: 'k', delayMs: 3000 })
    clock.advance(5000)
    await settle(log)
    assertEqual(texts(await log.read('*').toArray()), ['other', 'third', 'now'])
  })

  test('never appends an event that was unscheduled', withClock, async ({ log, clock }) => {
    await log.unschedule('a', 'unknown')
    await log.schedule('a', 'gone', { key: 'gone', delayMs: 1000 })
    await Promise.all([
      log.unschedule('a', 'gone'),
      log.unschedule('a', 'kept'),
      log.schedule('a', 'kept', { key: 'kept', delayMs: 1000 }),
      log.schedule('a', 'brief', { key: 'brief', delayMs: 1000 }),
      log.unschedule('a', 'brief'),
    ])
    clock.advance(1000)
    await settle(log)
    assertEqual(texts(await eventsOf(log, 'a')), ['kept'])
  })

  test(
    'appends what became due while it was closed',
    { needs: ['clock', 'reopen'] },
    async (subject) => {
      await subject.log.schedule('a', 'late', { key: 'late', delayMs: 2 * dayMs })
      await subject.log.schedule('a', 'early', { key: 'early', delayMs: dayMs })
      await subject.log.close()
      subject.clock.advance(3 * dayMs)
      await subject.reopen()
      assertEqual(texts(await appended(subject.log, 'a', 2)), ['early', 'late'])
    },
  )

  test(
    'a consumer is idle only when it has handled what is due',
    withClock,
    async ({ log, clock }) => {
      const seen: string[] = []
      const consumer = log.consumer('a', 'worker')
      const run = consumer.run((event) => void seen.push(event.text()))
      await log.schedule('a', 'due', { key: 'k', delayMs: dayMs })
      await consumer.idle()
      clock.advance(dayMs)
      await consumer.idle()
      assertEqual(seen, ['due'])
      await consumer.close()
      await run
    },
  )

  test('refuses wrong arguments and large events', async ({ log }) => {
    const wrong = [
      undefined,
      { key: 'k' },
      { delayMs: 1 },
      { key: '', delayMs: 1 },
      { key: 'k', delayMs: -1 },
      { key: 'k', delayMs: Infinity },
      { key: 'k', at: 5 },
      { key: 'k', at: new Date(Number.NaN) },
      { key: 'k', at: new Date('2501-01-01') },
      { key: 'k', at: later, delayMs: 1 },
      { key: 'k', at: later, topic: 'b' },
      { key: 'k', at: later, unless: { match: [] } },
    ] as ScheduleOptions[]
    for (const options of wrong) await assertArgumentError(() => log.schedule('a', 'x', options))
    const options = { key: 'k', at: later }
    await assertArgumentError(() => log.schedule('a', ['x'] as never, options))
    await assertArgumentError(() => log.unschedule('a', undefined as never))
    await assertArgumentError(() => log.append('a', [], { schedule: [] }))
    await assertArgumentError(() => log.scheduled('*', { key: 'k' }))
    await assertArgumentError(() => log.scheduled('*', { after: 'k' }))
    const large = log.schedule('a', noise(256 * 1024 + 1), options)
    const small = log.schedule('a', 'x', { key: 'small', at: later })
    await assertRejects('GOETHE_EVENT_TOO_LARGE', () => large)
    await small
    assertEqual(await keysOf(log), ['small'])
  })
}

function conditionTests({ test }: Suite): void {
  test('checks the condition when the event is due', withClock, async ({ log, clock }) => {
    for (const order of ['1', '2', '3']) {
      const unless = { match: { types: ['Paid'], tags: [order] }, in: { prefix: 'pay' } }
      await log.schedule('orders', order, { key: order, delayMs: 1000, unless })
    }
    await log.append('payments', { type: 'Paid', tags: ['2'] })
    await log.append('others', { type: 'Paid', tags: ['3'] })
    clock.advance(1000)
    await settle(log)
    assertEqual([texts(await eventsOf(log, 'orders')), await keysOf(log)], [['1', '3'], []])
  })

  test('a condition sees an event that is due just before, and none up to `after`', async ({
    log,
  }) => {
    const event = (payload: string) => ({ type: 'Reminded', payload })
    const { lastId: after } = await log.append('a', event('old'))
    const unless = { match: { types: ['Reminded'] }, after }
    const schedule = ['1', '2'].map((key) => ({ event: event(key), key, at: new Date(0), unless }))
    await log.append('a', [], { schedule })
    await settle(log)
    assertEqual(texts(await eventsOf(log, 'a')), ['old', '1'])
  })
}

function appendTests({ test }: Suite): void {
  const entry = (key: string) => ({ event: key, key, at: later })

  test('an append schedules and unschedules only if it happens', async ({ log }) => {
    await log.append('a', 'placed', { schedule: [entry('old'), { ...entry('b'), topic: 'b' }] })
    const changes = { schedule: [entry('new')], unschedule: [{ key: 'old' }] }
    await assertRejects('GOETHE_CONFLICT', () => log.append('a', 'x', { ...changes, expect: 0 }))
    await assertRejects('GOETHE_CONFLICT', () => log.append('a', [], { ...changes, unless: {} }))
    assertEqual(await keysOf(log), ['old', 'b'])
    await log.appendAll([
      { topic: 'a', payloads: 'paid', expect: 1, ...changes },
      { topic: 'c', payloads: [], unschedule: [{ topic: 'b', key: 'b' }] },
    ])
    assertEqual([await keysOf(log), await log.topics()], [['new'], ['a']])
    assertEqual(texts(await eventsOf(log, 'a')), ['placed', 'paid'])
  })

  test('the receipt of an append without events has zeros', async ({ log }) => {
    await log.append('a', 'x')
    const receipt = await log.append('a', [], { schedule: [entry('k')], expect: 1 })
    const { firstId, lastId, firstSequence, lastSequence, count } = receipt
    assertEqual([firstId, lastId, firstSequence, lastSequence, count], [0n, 0n, 0, 0, 0])
  })

  test('a repeated append does not schedule again', async ({ log }) => {
    const producer = { id: 'p', sequence: 1 }
    const options = { producer, schedule: [{ event: 'once', key: 'k', at: new Date(0) }] }
    await log.append('a', [], options)
    await appended(log, 'a', 1)
    assertEqual((await log.append('a', [], options)).repeated, true)
    await settle(log)
    assertEqual(texts(await eventsOf(log, 'a')), ['once'])
  })
}

function listTests({ test }: Suite): void {
  test('lists a scheduled event with all that it has', async ({ log }) => {
    const event = { type: 'Due', data: { event: [1] }, tags: ['a:1'], metadata: { events: 1 } }
    const unless = { match: [{ types: ['Paid'] }, { tags: ['a:1'] }], in: ['a', 'b'], after: 7n }
    await log.schedule('a', event, { key: 'ä/:1', at: later, unless })
    await log.schedule('a', Uint8Array.of(0, 255), { key: 'ä/:', at: later })
    const [found, ...others] = await log.scheduled('a', { key: 'ä/:1' })
    const { topic, key, at, type, data, tags, metadata } = found!
    assertEqual([topic, key, at, found!.unless, others], ['a', 'ä/:1', later, unless, []])
    assertEqual({ type, data, tags, metadata }, event)
    const plain = await log.scheduled('a', { key: 'ä/:', consistency: 'linearizable' })
    assertEqual(
      plain.map(({ payload }) => [...payload]),
      [[0, 255]],
    )
    assertEqual((JSON.parse(JSON.stringify(found)) as { at: string }).at, later.toISOString())
  })

  test('lists the events of some topics by their times, in pages', async ({ log }) => {
    const schedule = range(1, 6).map((number) => {
      const at = new Date(later.getTime() - number)
      return { topic: ['a', 'ab', 'b'][number % 3], event: '', key: `${number}`, at }
    })
    await log.append('a', [], { schedule })
    assertEqual(await keysOf(log, 'a'), ['6', '3'])
    for (const [topics, expected] of [
      ['*', '65 43 21'],
      [{ prefix: 'a' }, '64 31'],
    ] as const) {
      const pages: string[] = []
      for (let after: string | undefined; ;) {
        const page = await log.scheduled(topics, { after, limit: 2 })
        if (page.length === 0) break
        pages.push(page.map(({ key }) => key).join(''))
        after = page.at(-1)!.position
      }
      assertEqual(pages.join(' '), expected)
    }
  })
}

function upkeepTests({ test }: Suite): void {
  const add = (log: EventLogApi, topic: string, key: string, at = later): Promise<void> =>
    log.schedule(topic, { payload: key, tags: [key] }, { key, at })

  test('redact removes the scheduled events that match', async ({ log }) => {
    await Promise.all([add(log, 'a', 'alice'), add(log, 'a', 'bob'), add(log, 'b', 'alice')])
    const options = { match: { tags: ['alice'] }, reason: 'She asked', keepTags: [] }
    assertEqual(await log.redact('*', { ...options, dryRun: true }), { count: 2 })
    assertEqual(await log.redact('a', options), { count: 1 })
    assertEqual([await keysOf(log, 'a'), await keysOf(log, 'b')], [['bob'], ['alice']])
  })

  test('deleteTopic removes the scheduled events of the topic, and trim keeps them', async ({
    log,
  }) => {
    await log.append('a', 'x')
    for (const topic of ['a', 'ab', 'only-waiting']) await add(log, topic, topic)
    await log.trim('a', { before: 2 })
    assertEqual(await keysOf(log, 'a'), ['a'])
    await log.deleteTopic('a')
    await log.deleteTopic('only-waiting')
    assertEqual([await keysOf(log), await log.topics()], [['ab'], []])
    await assertRejects('GOETHE_TOPIC_NOT_FOUND', () => log.deleteTopic('only-waiting'))
    await assertSound(log)
  })

  test(
    'a restored log appends what waited in the last export',
    { needs: ['clock', 'transfer'] },
    async (subject) => {
      const { log, clock } = subject
      const inDays = (days: number): Date =>
        new Date(Number(clock.now() / 1_000_000n) + days * dayMs)
      const exported = async (after?: bigint) => {
        const chunks: Uint8Array[] = []
        const { lastId } = await log.exportTo((chunk) => chunks.push(chunk), { after })
        return { lastId, chunks }
      }
      await log.append('a', 'first')
      for (const key of ['appended', 'removed', 'moved']) await add(log, 'a', key, inDays(1))
      await add(log, 'b', 'kept', inDays(3))
      const full = await exported()
      await log.unschedule('a', 'removed')
      await add(log, 'a', 'moved', inDays(2))
      clock.advance(dayMs)
      await appended(log, 'a', 2)
      const increment = await exported(full.lastId)
      const copy = await subject.another()
      copy.clock.advance(1.5 * dayMs)
      for (const { chunks } of [full, increment]) {
        await copy.log.importFrom(
          (async function* () {
            yield* chunks
          })(),
        )
        await keysOf(copy.log)
      }
      assertEqual(await keysOf(copy.log), ['moved', 'kept'])
      copy.clock.advance(2 * dayMs)
      assertEqual(texts(await appended(copy.log, '*', 4)), ['first', 'appended', 'moved', 'kept'])
      await assertSound(copy.log)
    },
  )
}
