/** What trims, retention, redactions, deletions and restores do with events that are out of order. */
import { dateOf } from '../src/contract/clock.js'
import { expireTopics } from '../src/contract/expiry/expire-topics.js'
import { assertEqual } from './assert.js'
import { appendDays, appendLateScans, dayCounts, may, namesOf, topic } from './late-scans.js'
import { printedBy } from './printed-warnings.js'
import type { Subject, Suite } from './suite.js'
import { assertSound, copyLog } from './support.js'

const hourMs = 3_600_000
const dayMs = 24 * hourMs
const inProcessWithClock = { needs: ['clock', 'inProcess'] } as const
/** Only the test runs retention, however far it turns the clock. */
const options = { retentionIntervalMs: 20 * dayMs }
const byHand = { ...inProcessWithClock, options }

export function outOfOrderRemovalTests(suite: Suite): void {
  suite.group('events out of order: removal', () => {
    trimTests(suite)
    retentionTests(suite)
    erasureTests(suite)
  })
  suite.group('events out of order: restores', () => restoreTests(suite))
}

function trimTests({ test }: Suite): void {
  test('a trim by time stops at the first event that is not older', async ({ log }) => {
    await appendLateScans(log)
    assertEqual((await log.trim(topic, { before: may(6) })).count, 1)
    assertEqual(await namesOf(log, { until: may(6) }), ['1', '4', '4b'])
    assertEqual((await log.trim(topic, { before: '2019-05-07' })).count, 4)
    assertEqual(await namesOf(log, { since: may(1) }), ['8'])
    assertEqual(await dayCounts(log), [[8, 1]])
    assertEqual(await log.seek(topic, may(7), { nearest: 'previous' }), undefined)
    await assertSound(log)
  })

  test('a trim by time tells the oldest event that stays behind a younger one', async ({ log }) => {
    await appendLateScans(log)
    const oldestLeft = async (before: Date | number) =>
      (await log.trim(topic, { before })).oldestLeft
    assertEqual([await oldestLeft(may(1)), await oldestLeft(2)], [undefined, undefined])
    assertEqual([await oldestLeft(may(6)), await oldestLeft(may(7))], [may(1), undefined])
  })

  test('a trim by time tells it even if the log closes', { needs: ['inProcess'] }, async (s) => {
    await appendDays(s.log, topic, '1', '9', '2')
    const closed = new Promise((resolve) => s.inProcess.once('trim', () => resolve(s.log.close())))
    const { count, oldestLeft } = await s.log.trim(topic, { before: may(5) })
    assertEqual([count, oldestLeft], [1, may(2)])
    await closed
  })

  test('a trim by time goes back before 1970', async ({ log }) => {
    const [early, mid, late] = ['1601-01-01', '1650-01-01', '1969-12-31'].map(
      (day) => new Date(day),
    )
    for (const time of [mid, late, early]) await log.append(topic, 'old', { time })
    assertEqual((await log.trim(topic, { before: mid! })).count, 0)
    const { count, oldestLeft } = await log.trim(topic, { before: late! })
    assertEqual([count, oldestLeft, (await log.describe(topic)).trimmedThrough], [1, early, mid])
    assertEqual((await log.trim(topic, { before: new Date(0) })).count, 2)
  })

  test('a topic tells the latest time that trims have removed', async ({ log }) => {
    await appendLateScans(log)
    await log.append(topic, 'live')
    const { last } = await log.describe(topic)
    await appendDays(log, topic, '3')
    const times: (Date | undefined)[] = []
    for (const before of [1, 2, 4, 6, 'end']) {
      await log.trim(topic, { before })
      await log.setRetention(topic, { count: 100 + times.length })
      times.push((await log.describe(topic)).trimmedThrough)
    }
    assertEqual(times, [undefined, may(2), may(6), may(6), last.time])
  })

  test('a trim by time removes the start of a sorted import into a live log', async ({ log }) => {
    await log.append('payments', 'live')
    await appendDays(log, topic, '1', '2', '3')
    assertEqual((await log.trim(topic, { before: may(3) })).count, 2)
    assertEqual((await log.trim(topic, { before: may(4) })).count, 1)
    assertEqual(await log.histogram(topic), [])
    await assertSound(log)
  })

  test('a trim by an id or a sequence goes by the log', async ({ log }) => {
    const events = await appendLateScans(log)
    assertEqual((await log.trim(topic, { before: events['4']!.id })).count, 2)
    assertEqual((await log.trim(topic, { before: events['4b']!.sequence })).count, 2)
    assertEqual(await namesOf(log), ['4b', '8'])
  })

  test('a trim by time keeps an event that was ahead', { needs: ['clock'] }, async (subject) => {
    const { log, clock } = subject
    const time = dateOf(clock.now() + 30_000_000_000n)
    await log.append(topic, 'early', { time })
    clock.advance(hourMs)
    assertEqual((await log.trim(topic, { before: time })).count, 0)
    assertEqual((await log.trim(topic, { before: new Date(+time + 1) })).count, 1)
  })

  test('expireTopics counts from the arrival', async ({ log, clock }) => {
    await log.append('payments', 'live')
    await appendDays(log, topic, '1')
    const result = await expireTopics(log, topic, { ageMs: hourMs, clock })
    assertEqual(result, { events: 0, topics: 0, held: 0 })
  })
}

function retentionTests({ test }: Suite): void {
  for (const where of ['an empty log', 'a live log']) {
    test(
      `a backfill into ${where} stays for the retention's age`,
      inProcessWithClock,
      async (s) => {
        if (where === 'a live log') await s.log.append('payments', 'live')
        await s.log.setRetention(topic, { ageMs: hourMs })
        await appendDays(s.log, topic, '1', '2')
        s.clock.advance(hourMs - 1000)
        await s.inProcess.enforceRetention()
        assertEqual(await namesOf(s.log, { until: may(3), expired: true }), ['1', '2'])
        s.clock.advance(2000)
        await s.inProcess.enforceRetention()
        assertEqual(await namesOf(s.log, { until: may(3), expired: true }), [])
        assertEqual(await s.log.histogram(topic), [])
        await assertSound(s.log)
      },
    )
  }

  test('a backfill goes by its time, but not within a day', byHand, async (s) => {
    await s.log.setRetention(topic, { ageMs: 3 * dayMs })
    for (const days of [9, 3, 1, 8])
      await s.log.append(topic, `${days}`, {
        time: dateOf(s.clock.now() - BigInt(days * dayMs) * 1_000_000n),
      })
    assertEqual(await retainedAfter(s, dayMs - 1), ['9', '3', '1', '8'])
    assertEqual(await retainedAfter(s, 2), ['1', '8'])
    assertEqual(await retainedAfter(s, dayMs - 2), ['1', '8'])
    assertEqual(await retainedAfter(s, 2), [])
    await assertSound(s.log)
  })

  test('an age may reach back before 1970', byHand, async (s) => {
    await s.log.setRetention(topic, { ageMs: 400 * 365 * dayMs })
    for (const year of ['1601', '1650']) await s.log.append(topic, year, { time: `${year}-01-01` })
    assertEqual(await retainedAfter(s, dayMs + 1), ['1650'])
  })

  test('each event of a backfill has its own day', byHand, async (s) => {
    await s.log.setRetention(topic, { ageMs: 3 * dayMs })
    await appendDays(s.log, topic, '2')
    s.clock.advance(hourMs)
    await appendDays(s.log, topic, '1')
    assertEqual(await retainedAfter(s, dayMs - 1000), ['1'])
    assertEqual(await retainedAfter(s, 2000), [])
  })

  test('a backfill goes by its time while the ids are ahead of the clock', byHand, async (s) => {
    const now = s.clock.now()
    s.clock.set(now + BigInt(400 * dayMs) * 1_000_000n)
    await s.log.append('payments', 'under a wrong clock')
    s.clock.set(now)
    await printedBy(async () => {
      await s.log.setRetention(topic, { ageMs: 3 * dayMs })
      await s.log.append('payments', 'live')
      await retainedAfter(s, 0)
      assertEqual(await retainedAfter(s, 4 * dayMs), [])
      await appendDays(s.log, topic, '1')
      await s.log.append(topic, 'young')
    })
    assertEqual(await retainedAfter(s, 0), ['1', 'young'])
    assertEqual(await retainedAfter(s, dayMs + 1000), ['young'])
    assertEqual(await retainedAfter(s, 2 * dayMs), [])
  })

  test(
    'a restore counts as the arrival of a backfill',
    { options, needs: [...byHand.needs, 'transfer'] },
    async (s) => {
      const source = await s.another(options)
      await appendDays(source.log, topic, '1')
      await source.log.setRetention(topic, { ageMs: 30 * dayMs })
      for (const { clock } of [s, source]) clock.advance(2 * dayMs)
      await source.log.append(topic, 'young')
      await copyLog(source.log, s.log)
      assertEqual(await retainedAfter(s, dayMs - 1), ['1', 'young'])
      assertEqual(await retainedAfter(s, 2), ['young'])
    },
  )

  test('retention keeps an event until its time is old too', inProcessWithClock, async (s) => {
    await s.log.setRetention(topic, { ageMs: hourMs })
    await s.log.append(topic, 'early', { time: s.clock.now() + 40_000_000_000n })
    s.clock.advance(hourMs + 39_000)
    await s.inProcess.enforceRetention()
    assertEqual(await namesOf(s.log), ['early'])
    s.clock.advance(2000)
    await s.inProcess.enforceRetention()
    assertEqual(await namesOf(s.log), [])
  })

  test('a count keeps the events that arrived last', { needs: ['inProcess'] }, async (subject) => {
    await appendLateScans(subject.log)
    await subject.log.setRetention(topic, { count: 3 })
    await subject.inProcess.enforceRetention()
    assertEqual(await namesOf(subject.log, { since: may(1) }), ['1', '4b', '8'])
  })
}

/** Lets time pass, enforces the retention, and returns what is left. */
async function retainedAfter({ log, clock, inProcess }: Subject, ms: number): Promise<string[]> {
  clock.advance(ms)
  await inProcess.enforceRetention()
  return namesOf(log)
}

function erasureTests({ test }: Suite): void {
  test('a redaction keeps the time, and only the kept tags find the event', async ({ log }) => {
    await log.append('payments', 'live')
    const event = { type: 'Signed', tags: ['person:ada', 'depot:1'], payload: 'Ada' }
    await log.append(topic, event, { time: may(4) })
    await log.redact('*', { match: { tags: ['person:ada'] }, reason: 'asked', keepTags: ['depot'] })
    for (const match of [{}, { types: ['Signed'] }, { tags: ['depot:1'] }]) {
      const found = await log.seek('*', may(1), { match })
      assertEqual([found?.time, found?.tags, found?.text()], [may(4), ['depot:1'], ''])
    }
    assertEqual(await namesOf(log, { since: may(1), match: { tags: ['person:ada'] } }), [])
    assertEqual(await log.histogram(topic), [{ start: may(4), count: 1, bytes: 0 }])
    await assertSound(log)
  })

  test('a deleted topic leaves nothing to its successor', async ({ log }) => {
    await appendLateScans(log)
    await log.deleteTopic(topic)
    assertEqual(await namesOf(log, { since: may(1) }, '*'), ['live'])
    assertEqual(await log.histogram('*', { until: may(31) }), [])
    await appendDays(log, topic, '3')
    assertEqual(await namesOf(log, { since: may(1) }), ['3'])
    assertEqual(await dayCounts(log), [[3, 1]])
    await assertSound(log)
  })
}

function restoreTests({ test }: Suite): void {
  test('a restored log has the same periods and counts', { needs: ['transfer'] }, async (s) => {
    const copy = (await s.another()).log
    await appendLateScans(s.log)
    await copyLog(s.log, copy)
    assertEqual(await namesOf(copy, { since: may(1) }), ['1', '2', '4', '4b', '6', '8'])
    assertEqual(await dayCounts(copy), await dayCounts(s.log))
    await assertSound(copy)
  })

  test('a later export brings late events and trims', { needs: ['transfer'] }, async (s) => {
    const copy = (await s.another()).log
    await appendLateScans(s.log)
    await copyLog(s.log, copy)
    await s.log.trim(topic, { before: 4 })
    await appendDays(s.log, topic, '3')
    const whole = (await s.another()).log
    for (const log of [copy, whole]) {
      await copyLog(s.log, log)
      assertEqual((await log.describe(topic)).trimmedThrough, may(6))
    }
    assertEqual(await namesOf(copy, { since: may(1) }), ['1', '3', '4b', '8'])
    assertEqual(await dayCounts(copy), await dayCounts(s.log))
    await assertSound(copy)
  })
}
