/** What retention does with the events that exceed its age, but stay behind younger ones. */
import type { LogEvent } from '../src/contract/api/log-event.js'
import type { TopicSelector } from '../src/contract/api/read-api.js'
import { dateOf } from '../src/contract/clock.js'
import { fold } from '../src/contract/decide/fold.js'
import { assertEqual, assertRejects } from './assert.js'
import { may, namesOf, topic } from './late-scans.js'
import type { Subject, Suite } from './suite.js'
import { assertSound, copyLog, range } from './support.js'

const dayMs = 86_400_000
const retention = { ageMs: 100 * dayMs }
const always = { since: may(1) }
/** Only the test runs retention, however far it turns the clock. */
const options = { retentionIntervalMs: 20 * dayMs }
const withClock = { needs: ['clock'], options } as const
const byHand = { needs: ['clock', 'inProcess'], options } as const

export function expiredEventTests(suite: Suite): void {
  suite.group('expired events', () => {
    floorTests(suite)
    redactionTests(suite)
  })
}

function floorTests({ test }: Suite): void {
  test('no seek, period or histogram has them, despite a hold', withClock, async (s) => {
    const { log } = s
    await log.setRetention(topic, retention)
    await log.setHold(topic, 'slow', true)
    await appendAges(s, topic, [0, 200, 100, 99.999_99, 50])
    await appendAges(s, 'kept', [300])
    assertEqual(await namesOf(log, always), ['99.99999', '50', '0'])
    assertEqual(await namesOf(log, { reverse: true, ...always }, '*'), [
      '0',
      '50',
      '99.99999',
      '300',
    ])
    assertEqual(await log.seek(topic, ago(s, 100), { nearest: 'previous' }), undefined)
    const match = { tags: ['meter:1'] }
    assertEqual(await log.seek(topic, ago(s, 100), { match, nearest: 'previous' }), undefined)
    assertEqual((await log.seek(topic, may(1), { match }))?.text(), '99.99999')
    const first = await log.seek(topic, ago(s, 190), { nearest: 'closest' })
    assertEqual(
      [first?.text(), (await log.describe(topic)).earliestTime],
      ['99.99999', first?.time],
    )
    assertEqual(
      [await totalsOf(s, topic), await totalsOf(s, '*')],
      [
        [3, 11],
        [4, 14],
      ],
    )
    assertEqual((await namesOf(log, { expired: true, ...always })).length, 5)
    assertEqual((await namesOf(log, { from: may(1) })).length, 5)
    await log.setRetention(topic, { ageMs: 201 * dayMs })
    assertEqual(await namesOf(log, { limit: 1, ...always }), ['200'])
  })

  test('each of many topics has its own age', withClock, async (s) => {
    for (const age of range(1, 18)) {
      await s.log.setRetention(`t-${age}`, { ageMs: age * dayMs })
      await appendAges(s, `t-${age}`, [30, 16.5])
    }
    for (const topics of [{ prefix: 't-' }, { prefix: 't-1' }, ['t-1', 't-17', 't-18']]) {
      assertEqual(await namesOf(s.log, always, topics), ['16.5', '16.5'])
      assertEqual((await s.log.seek(topics, may(1)))?.topic, 't-17')
    }
    assertEqual(await totalsOf(s, { prefix: 't-' }), [2, 8])
    const { count, earliestTime, latestTime } = await s.log.describe('t-1')
    assertEqual([count, earliestTime, latestTime], [2, undefined, undefined])
  })

  test('a trim by time still tells the oldest one', withClock, async (s) => {
    await s.log.setRetention(topic, retention)
    await appendAges(s, topic, [0, 200])
    assertEqual((await s.log.trim(topic, { before: ago(s, 1) })).oldestLeft, ago(s, 200))
  })

  const restoring = { options, needs: [...withClock.needs, 'transfer'] } as const
  test('a restored log shows for a day what its source has shown', restoring, async (s) => {
    const source = await s.another(options)
    await source.log.setRetention(topic, retention)
    await appendAges(source, topic, [0, 101, 90])
    for (const { clock } of [source, s]) clock.advance(15 * dayMs)
    await copyLog(source.log, s.log)
    assertEqual(await namesOf(s.log, always), ['90', '0'])
    const earliestOf = async ({ log }: Subject) => (await log.describe(topic)).earliestTime
    assertEqual([await earliestOf(s), await earliestOf(source)], [ago(s, 105), ago(s, 15)])
    s.clock.advance(dayMs)
    assertEqual(await earliestOf(s), await earliestOf(source))
    assertEqual(await namesOf(s.log, always), ['0'])
  })
}

function redactionTests({ test }: Suite): void {
  const reopening = { options, needs: [...byHand.needs, 'reopen'] } as const
  test(
    'retention redacts them once a day, from a day after their arrival',
    reopening,
    async (s) => {
      await s.log.setRetention(topic, retention)
      await appendAges(s, topic, [0, 200, 98.75, 50])
      assertEqual(await contentAfter(s, 0.5), ['0', '200', '98.75', '50'])
      assertEqual(await contentAfter(s, 0.5), ['0', '', '98.75', '50'])
      await s.reopen()
      assertEqual(await contentAfter(s, 0.5), ['0', '', '98.75', '50'])
      await appendAges(s, topic, [300])
      assertEqual(await contentAfter(s, 0.5), ['0', '', '', '50', '300'])
      assertEqual(await contentAfter(s, 1), ['0', '', '', '50', ''])
      assertEqual((await s.log.seek(topic, 2))?.redacted?.reason, 'retention')
      const texts = {
        initial: () => '',
        evolve: (all: string, event: LogEvent) => `${all}[${event.text()}]`,
      }
      await assertRejects('GOETHE_EVENT_NOT_FOUND', fold(s.log, topic, texts))
      assertEqual((await fold(s.log, topic, { skipTrimmed: true, ...texts })).state, '[0][50]')
      await assertSound(s.log)
    },
  )

  test('a new age applies on a day on which another topic has had its turn', byHand, async (s) => {
    await s.log.setRetention('other', retention)
    for (const name of ['other', topic]) await appendAges(s, name, [0, 200])
    assertEqual(await contentAfter(s, 1), ['0', '200'])
    await s.log.setRetention(topic, retention)
    assertEqual(await contentAfter(s, 0), ['0', ''])
  })

  test(
    'a cursor without a hold keeps their content until it has passed them',
    byHand,
    async (s) => {
      await s.log.setRetention(topic, retention)
      await appendAges(s, topic, [0, 200, 300, 97.5])
      const cursor = s.log.cursor('*', 'export')
      const events = await cursor.read().toArray()
      await cursor.commit(events[1]!)
      assertEqual(await contentAfter(s, 1), ['0', '', '300', '97.5'])
      await cursor.commit(events[3]!)
      assertEqual(await contentAfter(s, 1), ['0', '', '', '97.5'])
      await cursor.seek('start')
      assertEqual(await contentAfter(s, 1), ['0', '', '', '97.5'])
      await cursor.delete()
      assertEqual(await contentAfter(s, 1), ['0', '', '', ''])
    },
  )

  test('a waiting retry keeps the content, and a dead letter stays', byHand, async (s) => {
    await s.log.setRetention(topic, retention)
    await appendAges(s, topic, [0, 200, 300])
    const worker = { deadLetter: 'dead', hold: false, maxAttempts: 2 }
    let failures = 0
    for await (const { event, ack, nack } of s.log.consumer(topic, 'c', worker)) {
      if (event.sequence === 1) await ack()
      else await nack({ delayMs: event.sequence === 2 ? 0 : dayMs / 2 })
      if (event.sequence > 1 && ++failures === 3) break
    }
    assertEqual(await contentAfter(s, 1), ['0', '', '300'])
    assertEqual(await namesOf(s.log, {}, 'dead'), ['200'])
  })

  test('retention leaves those to the trim that it takes within a day', byHand, async (s) => {
    await s.log.setRetention(topic, retention)
    await appendAges(s, topic, [98.5, 200, 0, 300])
    assertEqual(await contentAfter(s, 1), ['98.5', '200', '0', ''])
    assertEqual(await contentAfter(s, 1), ['0', ''])
  })

  test('their keys stay, and the scheduled events that they prevent go', byHand, async (s) => {
    await s.log.setRetention(topic, retention)
    await appendAges(s, topic, [0])
    const unless = { match: { tags: ['order:1'] } }
    await s.log.schedule(topic, 'reminder', { key: 'remind', delayMs: 9 * dayMs, unless })
    const paid = { key: 'paid', time: may(1), tags: ['order:1'], payload: 'paid' }
    await s.log.append(topic, paid)
    assertEqual(await contentAfter(s, 1), ['0', ''])
    assertEqual((await s.log.append(topic, paid)).repeated, true)
    assertEqual(await s.log.scheduled(topic), [])
  })
}

function ago({ clock }: Subject, days: number): Date {
  return new Date(dateOf(clock.now()).getTime() - Math.round(days * dayMs))
}

/** Appends events that are so many days old, with that number as their text. */
async function appendAges(subject: Subject, to: string, ages: readonly number[]): Promise<void> {
  const events = ages.map((days) => ({
    payload: `${days}`,
    tags: ['meter:1'],
    time: ago(subject, days),
  }))
  await subject.log.append(to, events)
}

/** The events and the bytes of a histogram. */
async function totalsOf({ log }: Subject, topics: TopicSelector): Promise<number[]> {
  const buckets = await log.histogram(topics, { interval: '1d' })
  const sumOf = (name: 'count' | 'bytes'): number =>
    buckets.reduce((sum, bucket) => sum + bucket[name], 0)
  return [sumOf('count'), sumOf('bytes')]
}

/** Lets days pass, enforces the retention, and returns the texts in log order. */
async function contentAfter({ log, clock, inProcess }: Subject, days: number): Promise<string[]> {
  clock.advance(days * dayMs + 1)
  await inProcess.enforceRetention()
  return namesOf(log)
}
