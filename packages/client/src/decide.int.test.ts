import { manualClock } from '@goethe/core/testing'
import { expect, it, vi } from 'vitest'
import { keptAfterErasures } from '../../core/tests-support/own-erasures.js'
import { authorized } from '../../server/src/auth/authorized-log.js'
import type { Grant } from '../../server/src/identity.js'
import { Served } from '../tests-support/served.js'
import { TestServer, memoryLog } from '../tests-support/test-server.js'
import { WebServer } from '../tests-support/web-server.js'
import { connect, decide } from './index.js'
import { connect as connectWeb } from './web/index.js'

const match = { tags: ['course:1'] }
const seats = {
  match,
  initial: () => 0,
  evolve: (count: number) => count + 1,
  clock: manualClock(),
}
const book = (data: number) => ({ type: 'Booked', data, ...match })

// Core's test of `decide` says why no timing can exceed the bound.
it('contending commands of four clients take at most five attempts on average', async () => {
  await using served = await Served.start()
  const clients = [1, 2, 3, 4].map(() => served.connect({ deadlineMs: 600_000 }))
  const commands = Array.from({ length: 40 }, (_, at) =>
    decide(clients[at % 4]!, 'courses', seats, book),
  )
  const attempts = (await Promise.all(commands)).reduce((sum, one) => sum + one.attempts, 0)
  expect(attempts).toBeLessThanOrEqual(200)
  const stored = await served.log.read('courses').toArray()
  expect(stored.map(({ data }) => data)).toEqual(commands.map((_, at) => at))
})

it.each([
  [true, { status: 'fulfilled', value: { attempts: 1 } }],
  [false, { status: 'rejected', reason: { code: 'GOETHE_OUTCOME_UNKNOWN' } }],
])(
  'a decision whose answer is lost is stored once (idempotent: %s)',
  async (idempotent, outcome) => {
    await using served = await Served.start()
    served.log.once('append', () => served.proxy.cut())
    const client = served.connect({ idempotent, deadlineMs: 600_000 })
    expect(await Promise.allSettled([decide(client, 'courses', seats, book)])).toMatchObject([
      outcome,
    ])
    expect((await served.log.describe('courses')).count).toBe(1)
  },
)

it('a decision that one answer serves reads once', async () => {
  await using served = await Served.start()
  const client = served.connect({ deadlineMs: 600_000 })
  await client.append('courses', [book(0), book(1)])
  const read = vi.spyOn(client, 'read')
  await decide(client, 'courses', seats, book)
  expect(read).toHaveBeenCalledOnce()
})

it.each([
  [1, 'local', false],
  [100, 'local', true],
  [100, 'linearizable', true],
] as const)(
  'a read of %i blocks (%s) says whether it may be torn',
  async (count, consistency, mayBeTorn) => {
    await using served = await Served.start()
    const client = served.connect({ deadlineMs: 600_000 })
    for (let at = 0; at < count; at++) await served.log.append('courses', 'x'.repeat(10_000))
    const reader = client.read('courses', { consistency })
    await reader.toArray()
    expect(reader.mayBeTorn).toBe(mayBeTorn)
  },
)

it('a decision over HTTP drops its first page if a trim empties the second', async () => {
  await using log = await memoryLog()
  await log.append(
    'courses',
    Array.from({ length: 101 }, (_, at) => book(at)),
  )
  const server = await WebServer.start(log)
  try {
    await using client = connectWeb(server.url, {
      deadlineMs: 600_000,
      async fetch(url, init) {
        if ((url as string).includes('from=after')) await log.trim('courses', { before: 102 })
        return fetch(url, init)
      },
    })
    expect((await decide(client, 'courses', seats, book)).state).toBe(0)
  } finally {
    await server.stop(0)
  }
})

it('a decision needs the rights to read its topics and to append to its own', async () => {
  await using log = await memoryLog()
  const grants: Grant[] = [
    { topics: 'courses', rights: ['read', 'append'] },
    { topics: 'rooms', rights: ['read'] },
    { topics: 'mails', rights: ['append'] },
  ]
  const logFor = () => authorized(log, { name: 'office', grants })
  const server = await TestServer.start(log, { context: { logFor } })
  try {
    await using client = connect(server.address, { deadlineMs: 600_000 })
    await decide(client, 'courses', seats, book)
    await decide(client, 'mails', { ...seats, in: 'courses' }, () => 'mail')
    for (const [topic, topics] of [
      ['rooms', 'rooms'],
      ['mails', 'mails'],
      ['courses', '*'],
    ] as const) {
      const decided = decide(client, topic, { ...seats, in: topics }, () => 'mail')
      await expect(decided).rejects.toMatchObject({ code: 'GOETHE_FORBIDDEN' })
    }
    const write = { events: ['x'], others: [{ topic: 'rooms', events: ['x'] }] }
    const forbidden = { code: 'GOETHE_FORBIDDEN' }
    await expect(decide(client, 'courses', seats, () => write)).rejects.toMatchObject(forbidden)
    for (const of of ['mails', ['courses', 'mails'], '*'])
      await expect(client.history({ of })).rejects.toMatchObject(forbidden)
    expect(await log.topics()).toEqual(['courses', 'mails'])
  } finally {
    await server.stop(0)
  }
})

it('a decision has no gap if a trim overtakes its only page', async () => {
  await using served = await Served.start()
  const { log } = served
  // A query reads a long topic in several steps.
  await log.append('courses', new Array(1100).fill('other'))
  for (let at = 0; at < 100; at++) await log.append('courses', book(at))
  const read = log.read.bind(log)
  vi.spyOn(log, 'read').mockImplementationOnce((topics, options) => {
    const reader = read(topics, options)
    const blocks = reader.blocks()
    reader.blocks = async function* () {
      for await (const ranges of blocks) {
        yield ranges
        await log.trim('courses', { before: 1200 })
      }
    }
    return reader as never
  })
  const client = served.connect({ deadlineMs: 600_000 })
  expect((await decide(client, 'courses', seats, book)).state).toBe(1)
})

it('a client drops the states that it erases', async () => {
  await using served = await Served.start()
  expect(await keptAfterErasures(served.connect({ deadlineMs: 600_000 }))).toEqual([3, 2, 1, 0])
})
