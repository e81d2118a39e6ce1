import { MemoryLevel } from 'memory-level'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { Random } from '../../../tests-support/random.js'
import { assertForSeeds, randomTimeout } from '../../../tests-support/seeds.js'
import type { EventQuery, EventQueryItem } from '../../contract/api/read-api.js'
import type { EventLog as EventLogClass } from '../event-log.js'
import type { LogEvent } from '../../contract/api/log-event.js'
import { tuningFiles } from '../../../tests-support/tuning-files.js'

/** Tiny limits, so that a short log has sections of all levels, frequent labels and long topics. */
const limits = {
  recentLabelsMax: 40,
  recentLabelBlocksMax: 12,
  labelsPerPart: 6,
  sectionsPerLevel: 3,
  frequentBlocksMin: 5,
  sectionReadsMax: 2,
  matchedBlocksAtATime: 3,
  scannedEventsMax: 4,
  shortTopicEventsMax: 12,
  labelAgesMax: 20,
}

let EventLog: typeof EventLogClass

beforeAll(async () => {
  vi.resetModules()
  for (const file of tuningFiles)
    vi.doMock(file, async (original) => ({ ...(await original<object>()), ...limits }))
  ;({ EventLog } = await import('../event-log.js'))
})

afterAll(() => {
  for (const file of tuningFiles) vi.doUnmock(file)
  vi.resetModules()
})

const topics = ['a', 'b', 'c']
const types = ['Placed', 'Paid', 'Sent']

function anyTags(random: Random): string[] {
  return [
    ...(random.chance(0.8) ? ['tenant:1'] : []),
    `order:${random.int(1, 60)}`,
    ...(random.chance(0.3) ? [`customer:${random.int(1, 10)}`] : []),
  ]
}

function anyItem(random: Random): EventQueryItem {
  const tags = anyTags(random).filter(() => random.chance(0.5))
  return {
    ...(random.chance(0.4) && { types: [random.pick(types), random.pick(types)] }),
    ...(tags.length > 0 && { tags }),
  }
}

function isMatch(match: EventQuery, event: LogEvent): boolean {
  return ([match].flat() as EventQueryItem[]).some(
    ({ types: anyOf, tags = [] }) =>
      (anyOf === undefined || anyOf.includes(event.type!)) &&
      tags.every((tag) => event.tags.includes(tag)),
  )
}

const idsOf = (events: readonly LogEvent[]) => events.map(({ id }) => id)

describe('the index of types and tags', () => {
  it('finds what a filter finds, while it is merged', { timeout: randomTimeout }, async () => {
    await assertForSeeds(6, async (random) => {
      const database = new MemoryLevel<Uint8Array, Uint8Array>()
      let log = await EventLog.open(database)
      for (let step = 0; step < 150; step++) {
        const choice = random.fraction()
        const topic = random.pick(topics)
        if (choice < 0.8) {
          await log.append(
            topic,
            Array.from({ length: random.pick([1, 1, 1, 5]) }, () =>
              random.chance(0.1) ? 'plain' : { type: random.pick(types), tags: anyTags(random) },
            ),
          )
        } else if (choice < 0.82) {
          await log.trim(topic, { before: new Date() }).catch(() => undefined)
        } else if (choice < 0.83) {
          await log.redact(topic, {
            match: { tags: anyTags(random) },
            reason: 'a test',
            keepTags: [],
          })
        } else if (choice < 0.84) {
          await log.close()
          log = await EventLog.open(database)
        } else await compare(log, random)
      }
      const problems = []
      for await (const one of log.verify()) if (one.type === 'problem') problems.push(one)
      expect(problems).toEqual([])
      await log.close()
    })
  })
})

it('decisions see every event, also those that they find in memory', async () => {
  await assertForSeeds(6, async (random) => {
    await using log = await EventLog.open(new MemoryLevel())
    const tag = () => `order:${random.int(1, 25)}`
    const decide = async (): Promise<void> => {
      const match = { tags: [tag()] }
      const seen = await log.read('a', { match }).toArray()
      const decision = { type: 'Decided', ...match, data: seen.map(({ sequence }) => sequence) }
      const events = random.chance(0.3) ? [decision, { tags: [tag()] }] : [decision]
      await log
        .append('a', events, { unless: { match, after: seen.at(-1)?.id } })
        .catch((error: { code: string }) => {
          if (error.code !== 'GOETHE_CONFLICT') throw error
        })
    }
    const other = () => log.append(random.pick(topics), { tags: [tag()] })
    for (let step = 0; step < 50; step++) {
      await Promise.all(Array.from({ length: 4 }, () => (random.chance(0.7) ? decide() : other())))
      const match = { tags: [tag()] }
      const all = await log.read({ prefix: 'a' }).toArray()
      const own = all.filter((event) => isMatch(match, event))
      expect(JSON.stringify(await log.read('a', { match }).toArray())).toBe(JSON.stringify(own))
      for (const [at, { data }] of own.entries()) {
        const before = own.slice(0, at).map(({ sequence }) => sequence)
        expect(data ?? before).toEqual(before)
      }
    }
  })
})

it('finds the events of a section that the store has replaced before it reports that', async () => {
  const database = new MemoryLevel()
  await using log = await EventLog.open(database)
  await log.append(
    'a',
    Array.from({ length: 50 }, (_, at) => ({ tags: [`order:${at}`] })),
  )
  const sections = { gte: '!labels!p', lt: '!labels!t' }
  await expect.poll(() => database.keys(sections).all()).not.toEqual([])
  // `clear` emits no `write`.
  await database.clear(sections)
  expect(await log.read('a', { match: { tags: ['order:7'] } }).toArray()).toHaveLength(1)
})

async function compare(log: EventLogClass, random: Random): Promise<void> {
  const all = await log.read('*').toArray()
  const match = random.chance(0.5) ? anyItem(random) : [anyItem(random), anyItem(random)]
  const selector = random.pick(['*', 'a', { prefix: 'b' }] as const)
  const reverse = random.chance(0.4)
  const from = all.length > 0 && random.chance(0.5) ? random.pick(all).id : undefined
  const expected = all.filter(
    (event) =>
      (selector === '*' || event.topic === (selector === 'a' ? 'a' : 'b')) &&
      (from === undefined || (reverse ? event.id <= from : event.id >= from)) &&
      isMatch(match, event),
  )
  if (reverse) expected.reverse()
  const found = await log.read(selector, { match, reverse, from }).toArray()
  // The query is part of the comparison, so that a failure names it.
  const query = { match, selector, reverse, from }
  expect({ query, found: idsOf(found) }).toEqual({ query, found: idsOf(expected) })
}
