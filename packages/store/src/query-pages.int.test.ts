/** Short reads of one topic by type, which take their blocks in one step and skip others by the label index. */
import { readFileSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { EventLog, type EventQuery, type LogEvent, type ReadOptions } from '@goethe/core'
import { Block } from '@goethe/core/internal/format'
import { manualClock } from '@goethe/core/testing'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { Random } from '../../core/tests-support/random.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { countReads } from '../tests-support/read-counts.js'
import { logDatabase } from './index.js'

// The store reads at once only while that is fast.
beforeEach(() => void vi.spyOn(performance, 'now').mockReturnValue(0))
afterEach(() => void vi.restoreAllMocks())

const topic = 'prices'
const rare = { types: ['Withdrawn'] }
const range = (length: number): number[] => Array.from({ length }, (_, at) => at)
const shown = (events: LogEvent[]): string[] =>
  events.map(({ id, sequence, type, tags, metadata, time, payload }) =>
    JSON.stringify([
      `${id}`,
      sequence,
      type,
      tags,
      metadata,
      time,
      Buffer.from(payload).toString(),
    ]),
  )

/** The topic has 100 blocks of 50 events. Each sequence that `every` divides has the rare type. */
async function openPrices(every: number) {
  const folder = await tempFolder()
  const level = logDatabase(folder.path)
  const log = await EventLog.open(level, { clock: manualClock(), durability: 'os' })
  log.on('error', () => undefined)
  for (const block of range(100)) {
    const events = range(50).map((at) => {
      const sequence = 50 * block + at + 1
      const type = sequence % every === 0 ? 'Withdrawn' : 'Priced'
      return { type, payload: `price ${sequence};`.padEnd(200) }
    })
    await log.append(topic, events)
  }
  return {
    log,
    path: folder.path,
    countsOf: countReads(level),
    read: (options: ReadOptions) => log.read(topic, { match: rare, ...options }).toArray(),
    async [Symbol.asyncDispose]() {
      await log.close().catch(() => undefined)
      await folder[Symbol.asyncDispose]()
    },
  }
}

it.for([
  { every: 50, reverse: false, blocks: 10 },
  { every: 400, reverse: false, blocks: 12 },
  { every: 400, reverse: true, blocks: 12 },
])('ten events of a type need no iterator and few other blocks: %o', async (one) => {
  const { every, reverse, blocks } = one
  await using prices = await openPrices(every)
  let events: LogEvent[] = []
  const counts = await prices.countsOf(async () => {
    events = await prices.read({ limit: 10, reverse })
  })
  const sequences = range(10).map((at) => every * (reverse ? 12 - at : at + 1))
  expect(events.map(({ sequence }) => sequence)).toEqual(sequences)
  expect(counts).toMatchObject({ entries: blocks, iterators: 0 })
  for (const { payload } of events) expect(payload.buffer.byteLength).toBeLessThan(400)
})

it.for([1, 50])('later reads change no event, if one in %i matches', async (every) => {
  await using prices = await openPrices(every)
  const events = await prices.read({ limit: 20 })
  await prices.read({ limit: 20, reverse: true })
  expect(events.map((event) => event.text().trim())).toEqual(
    range(20).map((at) => `price ${every * (at + 1)};`),
  )
})

it('a server gets blocks that its clients can verify', async () => {
  await using prices = await openPrices(50)
  const sent: LogEvent[] = []
  for await (const ranges of prices.log.read(topic, { match: rare, limit: 3 }).blocks())
    for (const { block } of ranges) sent.push(...Block.decode(topic, block.bytes).events())
  expect(shown(sent)).toEqual(shown((await prices.read({})).slice(0, 3)))
})

it.for([false, true])(
  'a damaged block with a match is reported, in reverse: %s',
  async (reverse) => {
    await using prices = await openPrices(400)
    const files = readdirSync(prices.path, { recursive: true, withFileTypes: true })
    for (const { parentPath, name } of files.filter((one) => one.parentPath.endsWith('segments'))) {
      const bytes = readFileSync(join(parentPath, name))
      const at = bytes.indexOf('price 2400;')
      if (at >= 0)
        writeFileSync(join(parentPath, name), bytes.fill('x', at, at + 1), { flag: 'r+' })
    }
    expect(await prices.read({ limit: 5, reverse })).toHaveLength(5)
    await expect(prices.read({ limit: 10, reverse })).rejects.toMatchObject({
      code: 'GOETHE_CORRUPT',
    })
  },
)

it.for([1, 2])(
  'random pages equal a filter of all events, seed %i',
  { timeout: 120_000 },
  async (seed) => {
    await using folder = await tempFolder()
    const clock = manualClock()
    const open = () => EventLog.open(logDatabase(folder.path), { clock, durability: 'os' })
    const random = new Random(seed)
    const isOneIn = (count: number): boolean => random.int(1, count) === 1
    let written = 0
    const newEvent = () => ({
      type: isOneIn(300) ? 'Withdrawn' : isOneIn(20) ? 'Raised' : isOneIn(9) ? undefined : 'Priced',
      tags: isOneIn(5) ? [`shop:${random.int(1, 9)}`] : [],
      metadata: isOneIn(7) ? { by: 'Wagner' } : undefined,
      time: isOneIn(40) ? new Date(Number(clock.now() / 1_000_000n) - 5000) : undefined,
      payload: `${written++};`.padEnd(random.pick([1, 100, 300])),
    })
    const queries: [EventQuery, (event: LogEvent) => boolean][] = [
      [rare, ({ type }) => type === 'Withdrawn'],
      [rare, ({ type }) => type === 'Withdrawn'],
      [{ types: ['Raised'] }, ({ type }) => type === 'Raised'],
      [{ types: ['Priced', 'Unknown'] }, ({ type }) => type === 'Priced'],
      [
        [rare, { types: ['Raised'], tags: ['shop:1'] }],
        ({ type, tags }) => type === 'Withdrawn' || (type === 'Raised' && tags.includes('shop:1')),
      ],
    ]
    let log = await open()
    try {
      // A smaller topic would be read without the label index.
      await log.append(topic, range(4400).map(newEvent))
      for (const round of range(4)) {
        for (const _ of range(30)) {
          clock.advance(random.pick([0, 1, 3000]))
          await log.append(
            random.pick([topic, topic, 'other']),
            range(random.pick([1, 3, 90])).map(newEvent),
          )
        }
        // So many small blocks are merged, and so many tags fill a section of the label index.
        const lone = range(900).map(() => ({
          topic: random.pick([topic, 'other']),
          payloads: [newEvent()],
        }))
        await log.appendAll(lone)
        const tagged = (at: number) => ({
          payload: '',
          tags: range(60).map((tag) => `${at}:${tag}`),
        })
        if (round % 2 === 0) await log.append('tagged', range(1100).map(tagged))
        if (round === 1) await log.trim(topic, { before: 333 })
        if (round === 2) await log.redact(topic, { match: { tags: ['shop:2'] }, reason: 'asked' })
        if (round === 3) log = await log.close().then(open)
        const all = await log.read(topic).toArray()
        for (const _ of range(100)) {
          const [match, matches] = random.pick(queries)
          const [reverse, limit] = [isOneIn(2), random.pick([1, 3, 10, 128])]
          const from =
            random.pick(isOneIn(4) ? all : all.slice(4000)).id + random.pick([-1n, 0n, 1n])
          const to = isOneIn(3) ? random.pick(all).id : undefined
          const isBefore = (one: bigint, other: bigint): boolean =>
            reverse ? one > other : one < other
          const expected = (reverse ? all.toReversed() : all)
            .filter(({ id }) => !isBefore(id, from) && (to === undefined || isBefore(id, to)))
            .filter(matches)
          const found = await log.read(topic, { match, from, to, reverse, limit }).toArray()
          expect(shown(found)).toEqual(shown(expected.slice(0, limit)))
        }
      }
    } finally {
      await log.close()
    }
  },
)
