/** Each kind of reader against each kind of removal: it gets all its events or an error, also while the two race. */
import type { LogEvent } from '../src/contract/api/log-event.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import type { Retention } from '../src/contract/api/topic-api.js'
import { dateOf } from '../src/contract/clock.js'
import { decide } from '../src/contract/decide/decide.js'
import { fold } from '../src/contract/decide/fold.js'
import { expireTopics } from '../src/contract/expiry/expire-topics.js'
import { assert, assertEqual, assertRejects, assertRejectsWithArgumentError } from './assert.js'
import type { Subject, Suite } from './suite.js'

const dayMs = 86_400_000
const match = { tags: ['sale'] }
const count = { initial: () => 0, evolve: (sum: number) => sum + 1 }
const eventCount = 4

interface Removal {
  readonly retention?: Retention
  /** Default: a run of retention, two days after the appends. */
  readonly remove?: (subject: Subject, topic: string) => Promise<unknown>
  /** True if the second event is old when it arrives. */
  readonly hasLateEvent?: boolean
  /** True if the topic is gone afterwards, so that its empty state is a whole one. */
  readonly deletes?: boolean
}

const removals: Record<string, Removal> = {
  'a trim': { remove: ({ log }, topic) => log.trim(topic, { before: 3 }) },
  'a trim of everything': { remove: ({ log }, topic) => log.trim(topic, { before: 'end' }) },
  'a retention by count': { retention: { count: 2 } },
  'a retention by bytes': { retention: { bytes: 1 } },
  'a retention by age': { retention: { ageMs: dayMs } },
  'an expiry in place': { retention: { ageMs: 100 * dayMs }, hasLateEvent: true },
  expireTopics: { remove: ({ log }, topic) => expireTopics(log, topic, { ageMs: dayMs }) },
  'a deletion': { remove: ({ log }, topic) => log.deleteTopic(topic), deletes: true },
}

interface Reader {
  /** Resolves with the number of events that it has got. */
  readonly read: (subject: Subject, topic: string, skipTrimmed: boolean) => Promise<number>
  /** With `match`, nothing tells a state what a trim by hand has removed. */
  readonly needsRetention?: boolean
}

const selectors: Record<string, (topic: string) => ReadTopics> = {
  'a topic': (topic) => topic,
  'a list': (topic) => [topic, 'other'],
  'a prefix': (prefix) => ({ prefix }),
}

const readers: Record<string, Reader> = {}
for (const [name, select] of Object.entries(selectors)) {
  for (const query of [undefined, match]) {
    const kind = `of ${name}${query ? ' with match' : ''}`
    const optionsOf = (topic: string, skipTrimmed: boolean) => ({
      in: select(topic),
      match: query,
      skipTrimmed,
      ...count,
    })
    const needsRetention = query !== undefined
    readers[`fold ${kind}`] = {
      needsRetention,
      read: async ({ log }, topic, skips) =>
        (await fold(log, topic, optionsOf(topic, skips))).state,
    }
    for (const appends of [true, false]) {
      const decision = () => (appends ? 'noted' : [])
      // An append would keep the topic from expiring. But under a prefix, only the retention of the own topic counts.
      const ownTopic = appends && !(query && name === 'a prefix') ? 'notes' : undefined
      readers[`decide ${kind}, which appends ${appends ? 'an event' : 'nothing'}`] = {
        needsRetention,
        read: async ({ log }, topic, skips) =>
          (await decide(log, ownTopic ?? topic, optionsOf(topic, skips), decision)).state,
      }
    }
  }
}

export function wholeReaderTests({ group, test }: Suite): void {
  // Only the test runs retention, however far it turns the clock.
  const byHand = {
    needs: ['clock', 'inProcess'],
    options: { retentionIntervalMs: 20 * dayMs },
  } as const
  group('all events or an error', () => {
    for (const [name, removal] of Object.entries(removals)) {
      test(`a state is whole or rejects during and after ${name}`, byHand, async (subject) => {
        const cells = Object.entries(readers).filter(
          ([, reader]) => !reader.needsRetention || removal.retention,
        )
        const checkAll = (moment: string) =>
          Promise.all(
            cells.map(async ([kind, { read }]) => {
              const got = await read(subject, 'sales', false).catch(unlessRefused)
              const isWhole = got === eventCount || (removal.deletes === true && got === 0)
              assert(got === undefined || isWhole, `${kind} has ${got} events ${moment} ${name}`)
            }),
          )
        await fill(subject, removal)
        if (removal.retention === undefined)
          for (const [, { read }] of cells)
            assertEqual(await read(subject, 'sales', false), eventCount)
        await Promise.all([checkAll('during'), remove(subject, removal)])
        await checkAll('after')
        for (const [kind, { read }] of cells)
          assert(
            (await read(subject, 'sales', true)) < eventCount,
            `${name} has left ${kind} whole`,
          )
      })

      const needs = removal.retention || name === 'expireTopics' ? byHand : {}
      test(`a follower gets all events or rejects after ${name}`, needs, async (subject) => {
        const { log } = subject
        await log.append('junk', 'x')
        await log.append('sales-notes', 'first')
        const selections: ReadTopics[] = [['sales', 'sales-notes'], { prefix: 'sales' }, '*']
        const followers = await Promise.all(
          selections.flatMap((topics) =>
            [false, true].map(async (skipTrimmed) => {
              const reader = log.read(topics, { follow: true, skipTrimmed })
              const events = reader[Symbol.asyncIterator]()
              while ((await events.next()).value.topic !== 'sales-notes');
              return { events, skipTrimmed }
            }),
          ),
        )
        await fill(subject, removal, needs === byHand)
        await remove(subject, removal)
        // An erasure makes a log drop the events that it keeps in memory for followers.
        await log.deleteTopic('junk')
        await log.append('sales-notes', 'last')
        for (const [index, { events, skipTrimmed }] of followers.entries()) {
          const got = await salesBeforeNote(events).catch(unlessRefused)
          const isRight = skipTrimmed
            ? got !== undefined
            : got === undefined || got === eventCount || removal.deletes === true
          assert(isRight, `Follower ${index} has ${got} events after ${name}`)
        }
      })

      // Retention redacts no event before a cursor has passed it, and a deletion takes the cursors along.
      if (removal.hasLateEvent || removal.deletes) continue
      test(`a cursor gets all events or rejects during ${name}`, byHand, async (subject) => {
        await fill(subject, removal)
        const cursors = Object.values(selectors).flatMap((select, index) =>
          [undefined, match].map((query) =>
            subject.log.cursor(select('sales'), `reader-${index}-${query !== undefined}`, {
              match: query,
            }),
          ),
        )
        for (const cursor of cursors)
          await cursor.commit((await cursor.read({ limit: 1 }).toArray())[0]!)
        const readRest = async (cursor: (typeof cursors)[number]) => {
          const rest = await cursor.read().toArray().catch(unlessRefused)
          assert(
            rest === undefined || rest.length === eventCount - 1,
            `${cursor.consumer} has skipped events`,
          )
        }
        await Promise.all([...cursors.map(readRest), remove(subject, removal)])
        await Promise.all(cursors.map(readRest))
      })
    }

    for (const [name, select] of Object.entries(selectors)) {
      for (const skipTrimmed of [false, true]) {
        const title = skipTrimmed ? 'goes on with skipTrimmed' : 'gets all events or rejects'
        test(`an overtaken follower of ${name} ${title}`, async ({ log }) => {
          await log.append('sales', 'first')
          const got: LogEvent[] = []
          const following = async () => {
            for await (const event of log.read(select('sales'), { follow: true, skipTrimmed })) {
              if (got.push(event) === 1) {
                for (let burst = 0; burst < 3; burst++)
                  await log.append('sales', Array(10).fill('sold'))
                await log.trim('sales', { before: 31 })
              }
              if (event.sequence === 31) return got.length
            }
            return 0
          }
          const length = await following().catch(unlessRefused)
          assert(
            skipTrimmed ? length !== undefined : length === undefined || length === 31,
            `It got ${length} events`,
          )
        })
      }
    }

    for (const before of [2950, 'end'] as const) {
      const title = `a loop gets all events or rejects if a trim before ${before} overtakes it`
      test(title, { cost: 'long' }, async ({ log }) => {
        for (let count = 0; count < 30; count++) await log.append('sales', Array(100).fill('sold'))
        const loops = Object.entries(selectors).map(([name, select]) => ({
          name,
          events: log.read(select('sales'))[Symbol.asyncIterator](),
        }))
        for (const { events } of loops) await events.next()
        await log.trim('sales', { before })
        for (const { name, events } of loops) {
          const got = await salesBeforeNote(events).catch(unlessRefused)
          assert(got === undefined || got === 2999, `A loop over ${name} has ${got} further events`)
        }
      })
    }

    test('a follower goes on beside earlier trims, redactions and a deletion', async ({ log }) => {
      await log.append('sales-notes', 'first')
      for (let count = 0; count < 12; count++) await log.append('sales', Array(100).fill('sold'))
      await log.append('sales-old', ['gone', { payload: 'kept', tags: ['secret'] }])
      await log.trim('sales-old', { before: 2 })
      const events = log.read({ prefix: 'sales' }, { follow: true })[Symbol.asyncIterator]()
      await events.next()
      await log.redact('sales-old', { match: { tags: ['secret'] }, reason: 'test' })
      await log.setRetention('sales-old', { count: 10 })
      await log.append('sales-new', 'deleted')
      await log.deleteTopic('sales-new')
      await log.append('sales-notes', 'last')
      assertEqual(await salesBeforeNote(events), 1200)
    })

    test('a follower that keeps up goes on beside trims', async ({ log }) => {
      await log.append('sales', ['gone', 'first'])
      await log.trim('sales', { before: 2 })
      for await (const { sequence } of log.read('*', { follow: true })) {
        if (sequence === 5) break
        await log.trim('sales', { before: 'end' })
        await log.append('sales', 'sold')
      }
      assertEqual((await log.describe('sales')).last.sequence, 5)
    })

    test('a command goes on as soon as the retention is lifted', async ({ log }) => {
      const sell = () => decide(log, 'sales', { match, ...count }, () => ({ tags: match.tags }))
      await sell()
      await log.setRetention('sales', { count: 100 })
      await assertRejectsWithArgumentError(sell)
      await log.setRetention('sales', null)
      assertEqual((await sell()).state, 1)
    })

    test('a command under a prefix names another topic that was emptied', async ({ log }) => {
      for (const topic of ['a/1', 'a/two_2']) await log.append(topic, 'x')
      await log.trim('a/two_2', { before: 'end' })
      const command = decide(log, 'a/1', { in: { prefix: 'a/' }, ...count }, () => 'x')
      assertEqual((await assertRejects('GOETHE_EVENT_NOT_FOUND', command)).details.topic, 'a/two_2')
      assertEqual((await log.describe('a/1')).count, 1)
    })

    test('decide and fold refuse a surplus argument', async ({ log }) => {
      const surplus = { skipTrimmed: true }
      await assertRejectsWithArgumentError(() =>
        Reflect.apply(fold, undefined, [log, 'a', count, surplus]),
      )
      await assertRejectsWithArgumentError(() =>
        Reflect.apply(decide, undefined, [log, 'a', count, () => [], surplus]),
      )
    })
  })
}

/** Counts the events of the topic 'sales' up to the next note or the end, and ends the read. */
async function salesBeforeNote(events: AsyncIterator<LogEvent>): Promise<number> {
  let sales = 0
  for await (const { topic } of { [Symbol.asyncIterator]: () => events }) {
    if (topic === 'sales-notes') break
    if (topic === 'sales') sales++
  }
  return sales
}

async function fill(
  { log, clock }: Subject,
  { retention, hasLateEvent }: Removal,
  waits = true,
): Promise<void> {
  for (let index = 0; index < eventCount; index++) {
    const isLate = hasLateEvent === true && index === 1
    const time = isLate ? new Date(dateOf(clock.now()).getTime() - 200 * dayMs) : undefined
    await log.append('sales', { payload: 'sold', tags: match.tags, time })
  }
  if (retention !== undefined) await log.setRetention('sales', retention)
  if (waits) clock.advance(2 * dayMs)
}

function remove(subject: Subject, removal: Removal): Promise<unknown> {
  return removal.remove?.(subject, 'sales') ?? subject.inProcess.enforceRetention()
}

/** Rethrows any error that does not refuse a reader for its missing events. */
function unlessRefused(error: unknown): undefined {
  if (!String((error as Error).message).includes('skipTrimmed')) throw error
  return undefined
}
