/** A period whose connection breaks continues at its place, although its ids do not ascend. */
import type { EventLog, LogEvent, ReadOptions } from '@goethe/core'
import { describe, expect, it, onTestFinished } from 'vitest'
import { seededRandom } from '../tests-support/seeded-random.js'
import { Served } from '../tests-support/served.js'
import { memoryLog } from '../tests-support/test-server.js'
import { WebServer } from '../tests-support/web-server.js'
import { connect as connectWeb } from './web/index.js'

const startMs = Date.UTC(2019, 4, 1)
const period = { since: new Date(startMs + 5000), until: new Date(startMs + 195_000) }

/** Half of the events are in order. Many share their time. */
async function appendShuffled(log: EventLog, payloadBytes: number): Promise<void> {
  const random = seededRandom(7)
  await log.appendAll(
    Array.from({ length: 400 }, (_, at) => ({
      topic: 'scans',
      payloads: 'x'.repeat(payloadBytes),
      time: new Date(startMs + 1000 * (at < 200 ? at : Math.floor(random() * 200))),
    })),
  )
  await log.cursor('scans', 'reader').seek(20)
}

const placesOf = (events: readonly LogEvent[]): string[] =>
  events.map(({ sequence, time }) => `${sequence} at ${time.toISOString()}`)

const reads: ReadOptions[] = [
  period,
  { ...period, reverse: true },
  { ...period, limit: 301 },
  { ...period, reverse: true, limit: 301 },
  { ...period, from: { cursor: 'reader' } },
  { since: period.since, follow: true, limit: 350 },
]

describe.each(reads)('the period %j', (options) => {
  it('has the same events over gRPC if each connection breaks', async () => {
    await using served = await Served.start()
    await appendShuffled(served.log, 8000)
    served.proxy.onAccept((left) => void (left.down = 700_000))
    const found = await served.connect().read('scans', options).toArray()
    expect(placesOf(found)).toEqual(placesOf(await served.log.read('scans', options).toArray()))
    expect(served.proxy.accepted).toBeGreaterThan(2)
  })

  it('has the same events over HTTP if a trim takes the end of its first page', async () => {
    await using log = await memoryLog()
    await appendShuffled(log, 1)
    const server = await WebServer.start(log)
    onTestFinished(() => server.stop(0))
    await using client = connectWeb(server.url)
    const expected = await log.read('scans', options).toArray()
    const found: LogEvent[] = []
    let firstKept = 0
    for await (const events of client.read('scans', options).batches()) {
      if (found.length === 0 && !options.follow && options.limit === undefined)
        await log.trim('scans', { before: (firstKept = events.at(-1)!.sequence + 1) })
      found.push(...events)
    }
    const kept = expected.filter(({ sequence }, at) => at < 100 || sequence >= firstKept)
    expect(placesOf(found)).toEqual(placesOf(kept))
  })
})
