import { readFileSync, readdirSync } from 'node:fs'
import { EventLog } from '@goethe/core'
import type { ConsumerOptions, EventLogApi, ReadTopics } from '@goethe/core/internal/api'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { describe, expect, onTestFinished, test } from 'vitest'
import { anyMatch } from '../../../core/src/contract/consumer/open-workers.js'
import { steadyLevel } from '../../../core/tests-support/unsteady-level.js'
import { answersOf, move, sourceOf } from '../../tests-support/exports.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { checkQueues } from '../../tests-support/queue-invariants.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { nextOf } from '../../tests-support/workers.js'

const hourMs = 3_600_000
const dead = { maxAttempts: 3, deadLetter: 'dead' }
const producer = { id: 'till', sequence: 7 }
const paid = { match: { types: ['Paid'] } }
const heir = { inheritProgress: true }

/** Settles the next events of a consumer. The numbers of their data say how. */
async function work(
  log: EventLogApi,
  [topics, name, options]: [ReadTopics, string, ConsumerOptions?],
  count: number,
  { retried = [], buried = [] }: { retried?: number[]; buried?: number[] } = {},
): Promise<string[]> {
  const seen: string[] = []
  const consumer = log.consumer(topics, name, { maxInFlight: 1, ...options })
  for await (const { event, attempt, ack, nack } of consumer) {
    const { n } = event.data as { n: number }
    const isLast = seen.push(`${n}/${attempt}`) === count
    if (retried.includes(n)) await nack({ delayMs: hourMs + n })
    else await (buried.includes(n) ? nack({ permanent: true, error: 'no' }) : ack())
    if (isLast) break
  }
  await consumer.close()
  return seen
}

/** Gives a log every kind of record. The clock stands still, so the ids have no gaps. */
async function fill(log: EventLogApi): Promise<void> {
  for (let n = 1; n <= 12; n++) {
    const event = { type: n % 3 ? 'Added' : 'Paid', tags: [`order:${n % 4}`], data: { n } }
    await log.append(n % 2 ? 'shop-a' : 'shop-b', { ...event, metadata: { z: '\0', a: n } })
  }
  await log.append('tills', [new Uint8Array([0, 255]), ''], { producer })
  await log.append('tills-2', 'once', { idempotencyKey: 'key' })
  await log.append('people', { tags: ['person:1', 'course:1'], payload: 'SECRET' })
  await log.redact('people', { match: { tags: ['person:1'] }, reason: 'no', keepTags: ['course'] })
  await log.append('kept', ['1', '2', '3', '4'])
  await log.trim('kept', { before: 3 })
  await log.setRetention('kept', { count: 100, ageMs: 1000 * hourMs })
  await log.cursor('kept', 'holder', { hold: true }).seek(4)
  await log.append('emptied', ['1', '2'])
  await log.trim('emptied', { before: 3 })

  await work(log, ['shop-a', 'one', dead], 6, { retried: [3, 9], buried: [5, 7, 11] })
  await work(log, [{ prefix: 'shop-' }, 'several', dead], 12, { retried: [2, 8], buried: [4] })
  await work(log, [['shop-a', 'shop-b'], 'some', paid], 4, { retried: [3, 9] })
  const letters = await log.read('dead').toArray()
  await log.settleDeadLetter('dead', letters[1]!.id, 'retry')
  await work(log, ['shop-a', 'one', dead], 1, { retried: [7] })
  await log.settleDeadLetter('dead', letters[3]!.id, 'retry')
  await work(log, ['shop-b', 'heir'], 6, { retried: [4] })
  await work(log, [['shop-a', 'shop-b'], 'heir', heir], 1)

  const unless = { match: { tags: ['order:1'] }, in: 'shop-a', after: 5n }
  await log.schedule('mails', { type: 'Due', data: { n: 1 } }, { key: 'b', delayMs: hourMs })
  await log.schedule('mails', new Uint8Array(100).fill(92), { key: 'a', delayMs: hourMs })
  await log.schedule('mails-2', 'never', { key: 'c', delayMs: hourMs, unless })
  await log.schedule('mails', 'daily', { key: 'd', cron: '0 9 * * *', timeZone: 'Europe/Berlin' })
  const [{ topic, id, sequence }] = (await log.read('shop-a').toArray()) as [never]
  const error = { message: 'no \0', attempts: 2, event: { topic, id, sequence } }
  await log.reportProjection('shop-a', 'list', { version: 2, state: 'failed', error, ...paid })
  await log.reportProjection({ prefix: 'shop-' }, 'sums', { version: 1, state: 'ok', lastId: id })
  await log.append('gone', 'last')
  await log.deleteTopic('gone')
}

/** What the log does next. */
async function futureOf(log: EventLogApi, clock: ManualClock): Promise<object> {
  const repeated = [
    await log.append('tills', [new Uint8Array([0, 255]), ''], { producer }),
    await log.append('tills-2', 'once', { idempotencyKey: 'key' }),
  ]
  const next = await log.append('emptied', 'next')
  clock.advance(1)
  await log.schedule('mails', 'later', { key: '0', delayMs: hourMs - 1 })
  clock.advance(2 * hourMs)
  const mails = await log.read('mails', { follow: true, limit: 3 }).toArray()
  const seen = [
    await work(log, ['shop-a', 'one', dead], 3),
    await work(log, [{ prefix: 'shop-' }, 'several', dead], 3),
    await work(log, [['shop-a', 'shop-b'], 'some', paid], 2),
    await work(log, [['shop-a', 'shop-b'], 'heir', heir], 6),
  ]
  return {
    receipts: [...repeated, next].map((one) => [one.repeated, one.firstId, one.firstSequence]),
    mails: mails.map((event) => event.text()),
    seen: seen.map((numbers) => numbers.sort()),
    replayed: (await log.replayDeadLetters('dead')).count,
    trimmed: await log.trim('kept', { before: 5 }),
  }
}

describe.skipIf(!hasPostgres)('a move', () => {
  const database = useDatabase()
  checkQueues(database)

  async function open(
    engine: string,
    holdScheduled = false,
  ): Promise<{ log: EventLogApi; clock: ManualClock }> {
    const clock = manualClock()
    const log = await (engine === 'postgres'
      ? database.open({ clock, holdScheduled })
      : EventLog.open(steadyLevel(), { clock, holdScheduled }))
    onTestFinished(() => log.close())
    return { log, clock }
  }

  test.each([
    ['directory', 'postgres'],
    ['postgres', 'directory'],
    ['postgres', 'postgres'],
  ])('from %s to %s delays no retry if the clock is set back', async (home, away) => {
    const [{ log }, { log: copy, clock }] = [await open(home), await open(away)]
    for (const n of [1, 2]) await log.append('jobs', { data: { n } })
    await work(log, ['jobs', 'worker'], 1, { retried: [1] })
    await move(log, copy)
    clock.set(clock.now() - BigInt(5 * hourMs) * 1_000_000n)
    await using worker = copy.consumer('jobs', 'worker')
    await (await nextOf(worker)).ack()
    const [retry] = (await copy.describeConsumer('jobs', 'worker')).delayed
    expect(retry!.nextAttemptAt.getTime() - Number(clock.now() / 1_000_000n)).toBe(hourMs + 1)
    clock.advance(hourMs + 1)
    expect((await nextOf(worker)).event.data).toEqual({ n: 1 })
  })

  test.each([
    ['directory', 'postgres'],
    ['postgres', 'directory'],
  ])('from %s to %s gives no attempt to a postponed or waiting job', async (home, away) => {
    const [first, second] = [await open(home), await open(away)]
    const jobs = ['a', 'a', 'b'].map((lane, n) => ({ tags: [`lane:${lane}`], data: { n } }))
    await first.log.append('jobs', jobs)
    const options = { orderBy: 'lane' }
    const consumers: [ReadTopics, string, ConsumerOptions][] = [
      ['jobs', 'one', options],
      [['jobs', 'mails'], 'several', options],
    ]
    for (const definition of consumers) {
      await using consumer = first.log.consumer(...definition)
      await (await nextOf(consumer)).postpone({ delayMs: hourMs })
      await (await nextOf(consumer)).nack({ delayMs: hourMs })
    }
    await move(first.log, second.log)
    second.clock.advance(2 * hourMs)
    for (const definition of consumers)
      expect((await work(second.log, definition, 3)).sort()).toEqual(['0/1', '1/1', '2/2'])
  })

  test.each([
    ['directory', 'postgres'],
    ['postgres', 'directory'],
  ])('from %s to %s and back keeps every answer', async (home, away) => {
    const [first, second, third] = [await open(home), await open(away), await open(home)]
    await fill(first.log)
    const { point } = await first.log.history()
    const answers = await answersOf(first.log)
    const withoutQuery = await first.log.cursors({ topic: '*:shop-' })
    await move(first.log, second.log)
    await move(second.log, third.log)
    for (const { log } of [second, third]) {
      expect(await answersOf(log)).toEqual(answers)
      expect(await log.cursors({ topic: '*:shop-' })).toEqual(withoutQuery)
      expect(await log.history({ includes: point })).toEqual({ point, includes: true })
    }
    const future = await futureOf(first.log, first.clock)
    expect(future).toMatchObject({ seen: { 0: ['3/2', '7/2', '9/2'] }, replayed: 2 })
    for (const { log, clock } of [second, third]) {
      expect(await futureOf(log, clock)).toEqual(future)
      expect((await log.history({ includes: point })).includes).toBe(true)
    }
  })

  test.each([
    ['directory', 'postgres'],
    ['postgres', 'directory'],
  ])('from %s to %s keeps a pause and a postponement', async (home, away) => {
    const [{ log }, { log: copy, clock }] = [await open(home), await open(away)]
    await log.append('jobs', { data: { n: 1 } })
    for (const topics of ['jobs', '*']) {
      for await (const { postpone } of log.consumer(topics, `of ${topics}`)) {
        await postpone({ delayMs: hourMs })
        break
      }
      await log.pauseConsumer(topics, `of ${topics}`)
    }
    await move(log, copy)
    expect(await copy.cursors()).toMatchObject(Array(2).fill({ paused: true, retrying: 1 }))
    clock.advance(hourMs)
    for (const topics of ['jobs', '*']) {
      await copy.resumeConsumer(topics, `of ${topics}`)
      expect(await work(copy, [topics, `of ${topics}`], 1)).toEqual(['1/1'])
    }
  })

  test.each([
    ['directory', 'postgres'],
    ['postgres', 'directory'],
    ['postgres', 'postgres'],
  ])('from %s to %s repeats nothing behind a trimmed retry', async (home, away) => {
    const [{ log }, { log: copy, clock }] = [await open(home), await open(away)]
    for (const n of [1, 2, 3]) await log.append('jobs', { data: { n } })
    await work(log, ['jobs', 'worker', { hold: false }], 3, { retried: [2] })
    await log.trim('jobs', { before: 3 })
    await move(log, copy)
    expect(await log.cursors()).toMatchObject([{ sequence: 1, acknowledgedAhead: 1, lag: 0 }])
    expect(await copy.cursors()).toMatchObject([{ sequence: 3, acknowledgedAhead: 0, lag: 0 }])
    clock.advance(2 * hourMs)
    await copy.append('jobs', { data: { n: 4 } })
    expect(await work(copy, ['jobs', 'worker'], 1)).toEqual(['4/1'])
  })

  test.each([
    ['directory', 'postgres'],
    ['postgres', 'directory'],
    ['postgres', 'postgres'],
  ])('from %s to %s takes all later changes with an increment', async (home, away) => {
    const [{ log }, { log: copy }] = [await open(home), await open(away)]
    await log.append(
      'long',
      Array.from({ length: 2500 }, (_, n) => ({ data: { n } })),
    )
    await log.append('reborn', ['1', '2'])
    await fill(log)
    const { point: since } = await move(log, copy)
    await log.redact('shop-a', { match: { tags: ['order:1'] }, reason: 'asked', keepTags: [] })
    await log.trim('long', { before: 2400 })
    await log.deleteTopic('reborn')
    await log.append('reborn', '3')
    await log.deleteTopic('tills')
    await log.setRetention('kept', null)
    await log.unschedule('mails', 'a')
    await log.cursor('kept', 'holder').delete()
    await log.cursor(['shop-a', 'shop-b'], 'some').delete()
    await log.reportProjection('shop-a', 'list', null)
    expect(await move(log, copy, { since })).toMatchObject({ events: 1 })
    expect(await answersOf(copy)).toEqual(await answersOf(log))
    expect(await copy.read('*', { match: { tags: ['order:1'] } }).toArray()).toEqual([])
  })

  test.each([
    ['directory', 'postgres'],
    ['postgres', 'directory'],
  ])("from %s to %s keeps where a waiting heir has found the 'end'", async (home, away) => {
    const [{ log }, { log: copy }] = [await open(home), await open(away)]
    const append = (topic: string, n: number) => log.append(topic, { data: { n } })
    await append('a', 1)
    await append('b', 2)
    await log.consumer('a', 'heir')[Symbol.asyncIterator]().next()
    const options = { from: 'end', ...heir } as const
    let onWarning!: () => void
    const waits = new Promise<void>((resolve) => (onWarning = resolve))
    const waiting = log.consumer(['a', 'b'], 'heir', { onWarning, ...anyMatch, ...options })
    const running = waiting.run(() => undefined)
    await waits
    await waiting.close()
    await running
    await append('b', 3)
    await move(log, copy)
    await copy.append('b', { data: { n: 4 } })
    expect(await work(copy, [['a', 'b'], 'heir', options], 3)).toEqual(['1/1', '3/1', '4/1'])
  })

  test.each([
    ['directory', 'postgres'],
    ['postgres', 'directory'],
  ])('from %s to %s lets a rolled-back consumer take its progress back', async (home, away) => {
    const [{ log }, { log: copy }] = [await open(home), await open(away)]
    await log.append('a', { data: { n: 1 } })
    await work(log, [['a', 'b'], 'worker'], 1)
    await log.append('a', { data: { n: 2 } })
    await work(log, [['a', 'c'], 'worker', heir], 1)
    await log.append('a', { data: { n: 3 } })
    await move(log, copy)
    expect(await work(copy, [['a', 'b'], 'worker'], 1)).toEqual(['3/1'])
  })

  test.each(
    [
      ['directory', 'postgres'],
      ['postgres', 'directory'],
      ['postgres', 'postgres'],
    ].flatMap((way) => ['jobs', '*'].map((topics) => [...way, topics])),
  )('from %s to %s keeps that a consumer of %s has begun a job', async (home, away, topics) => {
    const [{ log }, { log: copy }] = [await open(home), await open(away)]
    const types = ['Kept', 'Old', 'Old', 'Kept']
    await log.append(
      'jobs',
      types.map((type, at) => ({ type, data: { n: at + 1 } })),
    )
    for await (const { event, ack, postpone } of log.consumer(topics, 'w', { maxInFlight: 1 })) {
      if (event.sequence === 1) await ack()
      else {
        await log.pauseConsumer(topics, 'w')
        await postpone({ delayMs: 0 })
        break
      }
    }
    await move(log, copy)
    await copy.resumeConsumer(topics, 'w')
    const narrow = { match: { types: ['Kept'] }, ...dead }
    expect(await work(copy, [topics, 'w', narrow], 1)).toEqual(['4/1'])
    expect((await copy.read('dead').toArray()).map(({ data }) => data)).toEqual([{ n: 2 }])
  })

  test.each(['directory', 'postgres'])(
    'to %s lets overdue events wait for the next backup, but not for appendDue',
    async (away) => {
      const [{ log }, { log: copy, clock }] = [await open('directory'), await open(away)]
      await log.append('jobs', 'first')
      await log.schedule('mails', 'overdue', { key: 'k', delayMs: hourMs })
      clock.advance(2 * hourMs)
      const { point: since } = await move(log, copy)
      // A consumer that is idle has looked for due events.
      await copy.consumer('mails', 'mailer').idle()
      await log.append('jobs', 'second')
      expect(await move(log, copy, { since })).toMatchObject({ events: 1 })
      await (copy as EventLog).appendDue()
      expect(await copy.read('mails').toArray()).toHaveLength(1)
    },
  )

  test('keeps more open events than one page has', async () => {
    const [{ log }, { log: copy }] = [await open('directory'), await open('postgres')]
    await log.append(
      'a',
      Array.from({ length: 3300 }, (_, n) => ({ data: { n } })),
    )
    const retried = Array.from({ length: 3300 }, (_, n) => n).filter((n) => n < 1100 || n % 2)
    await work(log, ['a', 'worker'], 3300, { retried })
    await move(log, copy)
    expect(await copy.cursors()).toEqual(await log.cursors())
    expect(await copy.cursors()).toMatchObject([{ retrying: 2200, lag: 2200 }])
  })

  const fixtures = new URL('../../../store/fixtures/', import.meta.url)
  const names = readdirSync(fixtures, { recursive: true, encoding: 'utf8' })

  test.each(names.filter((name) => name.endsWith('export')))('takes %s', async (name) => {
    const bytes = new Uint8Array(readFileSync(new URL(name, fixtures)))
    // Some fixtures are ahead of the clock, and each log would restart their recurrences at a moment of its own.
    const [{ log }, { log: copy }] = [await open('directory', true), await open('postgres', true)]
    const { lastId, point } = await log.importFrom(sourceOf([bytes]))
    expect(await copy.importFrom(sourceOf([bytes]))).toMatchObject({
      lastId,
      ...(point && { point }),
    })
    expect(await answersOf(copy)).toEqual(await answersOf(log))
  })
})
