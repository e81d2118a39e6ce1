import type { HistogramBucket, LogEvent, ReadTopics } from '@goethe/core/internal/api'
import { checkQuery, checkReadTopics } from '@goethe/core/internal/arguments'
import { describe, expect, test } from 'vitest'
import type { Random } from '../../../core/tests-support/random.js'
import { assertForSeeds, randomTimeout } from '../../../core/tests-support/seeds.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { searchOf } from '../database/search.js'
import type { PostgresLog } from '../index.js'
import { type ManualClock, manualClock } from '@goethe/core/testing'

interface Item {
  types?: string[]
  tags?: string[]
}

const types = ['A', 'A', 'A', 'B', 'C']
const tags = ['x', 'y', 'z']
const hourMs = 3_600_000

/** Bursts of events in many topics with the prefix 'own-', between stretches of others. Some are trimmed or redacted. */
async function fill(log: PostgresLog, clock: ManualClock, random: Random): Promise<LogEvent[]> {
  const topicCount = random.pick([5, 40, 300])
  const partOf = (topic: string, length: number) => ({
    topic,
    payloads: Array.from({ length }, () => ({
      type: random.pick(types),
      tags: tags.filter((_, at) => random.chance(0.9 ** (1 + 15 * at * at))),
      payload: 'x'.repeat(random.int(0, 9)),
    })),
  })
  for (const others of [0, 4500, random.int(1, 300), random.int(1, 4500)]) {
    if (others > 0) await log.append('other', partOf('other', others).payloads)
    const numbers = random.shuffle(Array.from({ length: topicCount }, (_, n) => n))
    const parts = numbers.map((n) =>
      partOf(`own-${n}`, n === 0 ? 1000 : random.int(1, 1 + Math.floor(200 / topicCount))),
    )
    while (parts.length > 0) {
      clock.advance(random.pick([1, hourMs, 30 * hourMs, 300 * hourMs]))
      await log.appendAll(parts.splice(0, Math.ceil(topicCount / 15)))
    }
  }
  await log.trim('own-0', { before: random.int(1, 5) })
  for (const topic of ['own-0', 'other'])
    if (random.chance(0.7))
      await log.redact(topic, {
        match: { types: ['C'], tags: ['y'] },
        reason: 'test',
        keepTags: [],
      })
  return log.read('*').toArray()
}

function randomQuery(random: Random): Item[] | undefined {
  if (random.chance(0.3)) return undefined
  const some = (names: string[]) => random.shuffle(names).slice(0, random.int(1, 2))
  return Array.from({ length: random.pick([1, 1, 2, 3]) }, () => {
    const parts = [{ types: some(['A', 'B', 'C', 'None']) }, { tags: some([...tags, 'none']) }]
    return random.pick([...parts, { ...parts[0], ...parts[1] }])
  })
}

function filter(all: LogEvent[], topics: ReadTopics, query: Item[] | undefined): LogEvent[] {
  const hasTopic = (topic: string): boolean =>
    typeof topics === 'object' && 'prefix' in topics
      ? topic.startsWith(topics.prefix)
      : topics === '*' || [topics].flat().includes(topic)
  const fits = ({ type, tags: own }: LogEvent, item: Item): boolean =>
    (item.types?.includes(type!) ?? true) && (item.tags ?? []).every((tag) => own.includes(tag))
  return all.filter(
    (event) => hasTopic(event.topic) && (query?.some((item) => fits(event, item)) ?? true),
  )
}

const idsOf = (events: { id: bigint | string }[]): string => events.map(({ id }) => id).join()

describe.skipIf(!hasPostgres)('a random log', { timeout: randomTimeout }, () => {
  const database = useDatabase()
  const own = { prefix: 'own-' }
  const selections = [
    own,
    own,
    { prefix: 'own-1' },
    { prefix: 'no' },
    '*',
    'own-0',
    ['own-0', 'own-3', 'other'],
  ]

  test('gives searches, readers, consumers and histograms what a plain filter gives', async () => {
    await assertForSeeds(1, async (random) => {
      const clock = manualClock(new Date('2023-11-20'))
      const log = await database.open({ clock })
      const all = await fill(log, clock, random)
      for (let left = 150; left > 0; left--) await compareSearch(log.schema, all, random)
      for (const reverse of [false, true]) {
        for (const match of [undefined, randomQuery(random)]) {
          const expected = filter(all, own, match)
          const found = await log.read(own, { match, reverse }).toArray()
          expect(idsOf(found)).toBe(idsOf(reverse ? expected.toReversed() : expected))
        }
      }
      await compareConsumer(log, all)
      for (let left = 25; left > 0; left--) await compareHistogram(log, all, random)
    })
  })

  async function compareSearch(schema: string, all: LogEvent[], random: Random): Promise<void> {
    const [topics, query] = [random.pick(selections), randomQuery(random)]
    const after = random.pick([0n, random.pick(all).id])
    const through = random.pick([all.at(-1)!.id, all.at(-1)!.id, random.pick(all).id])
    const [count, backwards] = [random.pick([1, 2, 63, 64, 65, 1000, 5000]), random.chance(0.5)]
    const search = searchOf(checkReadTopics(topics), checkQuery(query), random.chance(0.5))
    const values = [search, String(after), String(through), count, backwards]
    const { rows } = await database.pool.query(
      `select id from ${schema}.find($1, $2, $3, $4, $5)`,
      values,
    )
    const expected = filter(all, topics, query).filter(({ id }) => id > after && id <= through)
    if (backwards) expected.reverse()
    expect([values, idsOf(rows)]).toEqual([values, idsOf(expected.slice(0, count))])
  }

  /** The consumer wants so few events that it lists them ahead. */
  async function compareConsumer(log: PostgresLog, all: LogEvent[]): Promise<void> {
    const [topics, match] = [{ prefix: 'own-1' }, [{ types: ['A', 'B'] }]]
    const handled: LogEvent[] = []
    const consumer = log.consumer(topics, 'worker', { match })
    const running = consumer.run((event) => void handled.push(event))
    await consumer.idle()
    await consumer.close().then(() => running)
    expect(idsOf(handled)).toBe(idsOf(filter(all, topics, match)))
  }

  async function compareHistogram(
    log: PostgresLog,
    all: LogEvent[],
    random: Random,
  ): Promise<void> {
    const topics = random.pick(['own-0', 'own-0', 'other', '*', own, { prefix: 'own-0' }])
    const hourOf = ({ time }: LogEvent): number => time.getTime() - (time.getTime() % hourMs)
    const from = random.pick([0, hourOf(random.pick(all))])
    const to = random.pick([Date.UTC(2100, 0), hourOf(random.pick(all))])
    const starts = {
      '1h': (ms: number) => ms,
      '7h': (ms: number) => ms - (ms % (7 * hourMs)),
      '1w': (ms: number) => ms - ((ms + 72 * hourMs) % (168 * hourMs)),
      month: (ms: number) => Date.parse(new Date(ms).toISOString().slice(0, 7)),
      year: (ms: number) => Date.parse(new Date(ms).toISOString().slice(0, 4)),
    }
    const interval = random.pick(Object.keys(starts) as (keyof typeof starts)[])
    const events = filter(all, topics, undefined).filter(
      (event) => hourOf(event) >= from && hourOf(event) < to,
    )
    const expected: HistogramBucket[] = []
    for (const event of events) {
      const start = new Date(starts[interval](hourOf(event)))
      if (expected.at(-1)?.start.getTime() !== start.getTime())
        expected.push({ start, count: 0, bytes: 0 })
      expected.at(-1)!.count++
      expected.at(-1)!.bytes += event.payload.length
    }
    expect(
      await log.histogram(topics, { interval, from: new Date(from), to: new Date(to) }),
    ).toEqual(expected)
  }

  test('lets a reader of a prefix go on when the events that it has listed ahead are removed', async () => {
    const log = await database.open()
    for (const [topic, length] of [
      ['own-1', 1000],
      ['other', 4500],
      ['own-2', 2500],
      ['own-3', 10],
    ] as const)
      await log.append(
        topic,
        Array.from({ length }, () => 'x'),
      )
    const topics: string[] = []
    for await (const { topic } of log.read(own, { skipTrimmed: true }))
      if (topics.push(topic) === 1001) await log.trim('own-2', { before: 2500 })
    expect(topics.slice(1999)).toEqual(['own-2', 'own-2', ...Array<string>(10).fill('own-3')])
  })
})
