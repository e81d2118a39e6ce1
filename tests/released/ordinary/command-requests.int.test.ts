/** A command checks that it has all its events without a further round trip, also beside the last release. */
import type { BasicLogApi, EventLog, ReadTopics } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { hasLastRelease } from '../../../scripts/programs/released-engine.ts'
import { type Goethe, loadLastRelease, today } from './versions.js'

type Way = 'grpc' | 'http'

interface Scope {
  in?: ReadTopics
  match?: { tags: string[] }
}

const own = 'hall/seats'
const match = { tags: ['seat'] }
const count = { initial: () => 0, evolve: (sum: number) => sum + 1 }
const book = () => ({ type: 'Booked', ...match })

const scopes = {
  topic: {},
  query: { match },
  list: { in: [own, 'hall/plans'] },
  listWithQuery: { in: [own, 'hall/plans'], match },
  prefix: { in: { prefix: 'hall/' } },
  prefixWithQuery: { in: { prefix: 'hall/' }, match },
} satisfies Record<string, Scope>

/**
 * The requests of: the first decision, a cold one, one that fills the cache, a warm one, a cold and a warm one that
 * append nothing, and a cold and a warm fold.
 */
const requestCounts: [Way, keyof typeof scopes, number[]][] = [
  ['grpc', 'topic', [2, 2, 4, 3, 4, 4, 3, 2]],
  ['grpc', 'query', [2, 2, 4, 3, 4, 4, 3, 2]],
  ['grpc', 'list', [3, 4, 4, 3, 7, 4, 3, 2]],
  ['grpc', 'listWithQuery', [2, 3, 4, 3, 6, 4, 3, 2]],
  ['grpc', 'prefix', [2, 3, 4, 3, 6, 4, 3, 2]],
  ['grpc', 'prefixWithQuery', [2, 3, 4, 3, 6, 4, 3, 2]],
  ['http', 'topic', [2, 3, 4, 3, 5, 4, 3, 2]],
  ['http', 'query', [2, 3, 4, 3, 5, 4, 3, 2]],
  ['http', 'list', [3, 4, 4, 3, 7, 4, 3, 2]],
  ['http', 'listWithQuery', [2, 3, 4, 3, 6, 4, 3, 2]],
  ['http', 'prefix', [2, 3, 4, 3, 6, 4, 3, 2]],
  ['http', 'prefixWithQuery', [2, 3, 4, 3, 6, 4, 3, 2]],
]

/** Without an append, the retention of the own topic needs a request, which goes out together with that for the prefix. */
const ownRetentionCounts = [0, 0, 0, 0, 1, 1, 1, 1]

describe.each(requestCounts)('commands over %s on a %s', (way, scope, counts) => {
  test('make as many requests as in the last release', async () => {
    const further = scope === 'prefixWithQuery' ? ownRetentionCounts : []
    const expected = counts.map((one, at) => one + (further[at] ?? 0))
    expect(await countRequests(today, way, scopes[scope])).toEqual(expected)
  })

  test.each([{}, { cache: 'seats' }])('store nothing after a loss, with %o', async (options) => {
    const { stored, log } = await start(today, today, way)
    const all = { ...count, ...(scopes[scope] as Scope), ...options }
    await today.decide(log, own, all, book)
    // The client must not know of the retention.
    if (all.match) await stored.setRetention(own, { count: 100 })
    else await stored.trim(own, { before: 'end' })
    await expect(today.decide(log, own, all, book)).rejects.toThrow('skipTrimmed')
    await expect(today.decide(log, own, all, () => [])).rejects.toThrow('skipTrimmed')
    await expect(today.fold(log, own, all)).rejects.toThrow('skipTrimmed')
    const { receipt } = await today.decide(log, own, { ...all, skipTrimmed: true }, book)
    expect(receipt?.firstSequence).toBe(2)
  })
})

test.each(['grpc', 'http'] as const)(
  'an append over %s notices an emptied topic under the prefix of its command',
  async (way) => {
    const { stored, log } = await start(today, today, way)
    await stored.append('hall/plans', 'plan')
    await stored.trim('hall/plans', { before: 'end' })
    const decided = today.decide(log, own, { ...count, ...scopes.prefix }, book)
    await expect(decided).rejects.toMatchObject({ details: { topic: 'hall/plans' } })
    expect(await stored.topics()).toEqual(['hall/plans'])
  },
)

describe.skipIf(!hasLastRelease())('the last release', () => {
  let release: Goethe
  beforeAll(async () => void (release = await loadLastRelease()))

  test.each(requestCounts)('makes these requests over %s on a %s', async (way, scope, counts) => {
    expect(await countRequests(release, way, scopes[scope])).toEqual(counts)
  })

  test.each(['grpc', 'http'] as const)('decides on a newer server over %s', async (way) => {
    const { log } = await start(release, today, way)
    for (const state of [0, 1])
      expect(await release.decide(log, own, { ...count, match }, book)).toMatchObject({ state })
  })

  test.each([
    ['grpc', [2, 2]],
    ['http', [3, 3]],
  ] as const)('serves the commands of a newer client over %s', async (way, counts) => {
    const { log, requestsOf } = await start(today, release, way)
    const command = () => today.decide(log, own, { ...count, match }, book)
    // Over HTTP, it refuses the check of the first append, and the client then leaves it out.
    expect([await requestsOf(command), await requestsOf(command)]).toEqual(counts)
    expect(await command()).toMatchObject({ state: 2, attempts: 1 })
    await log.setRetention(own, { count: 100 })
    await expect(command()).rejects.toThrow('skipTrimmed')
  })
})

async function countRequests(goethe: Goethe, way: Way, scope: Scope): Promise<number[]> {
  const { log, requestsOf } = await start(goethe, goethe, way)
  const cold = { ...count, ...scope }
  const warm = { ...cold, cache: 'seats' }
  const counts: number[] = []
  for (const options of [cold, cold, warm, warm])
    counts.push(await requestsOf(() => goethe.decide(log, own, options, book)))
  for (const options of [cold, warm])
    counts.push(await requestsOf(() => goethe.decide(log, own, options, () => [])))
  for (const options of [cold, warm])
    counts.push(await requestsOf(() => goethe.fold(log, own, options)))
  return counts
}

interface Started {
  /** The log behind the server. */
  stored: EventLog
  log: BasicLogApi
  requestsOf(command: () => Promise<unknown>): Promise<number>
}

async function start(client: Goethe, server: Goethe, way: Way): Promise<Started> {
  const stored = await server.EventLog.open(new MemoryLevel())
  const send = vi.fn<typeof fetch>(fetch)
  // Requests over gRPC share streams, so they are counted where they reach the log.
  const methods = ['read', 'seek', 'history', 'topics', 'describe', 'append', 'appendAll'] as const
  const spies = way === 'http' ? [send] : methods.map((name) => vi.spyOn(stored, name))
  const settings = { grpc: { port: 0 }, http: { port: 0 }, log: { level: 'silent' } } as const
  const { addresses, stop } = await server.serve(stored, settings)
  const log =
    way === 'grpc'
      ? client.connect(`goethe://127.0.0.1:${addresses.grpc.port}`)
      : client.connectWeb(`http://127.0.0.1:${addresses.http.port}`, { fetch: send })
  onTestFinished(async () => {
    await log.close()
    await stop()
    await stored.close()
  })
  const requestsOf = async (command: () => Promise<unknown>): Promise<number> => {
    for (const spy of spies) spy.mockClear()
    await command()
    return spies.reduce((sum, spy) => sum + spy.mock.calls.length, 0)
  }
  return { stored, log, requestsOf }
}
