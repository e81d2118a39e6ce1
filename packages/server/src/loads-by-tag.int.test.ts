/** Counts what a load by tag reads in a server and in a cluster: as much as in an embedded log. */
import type { EventLogApi } from '@goethe/core'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { connect } from '../../client/src/index.js'
import { SegmentLevel } from '../../store/src/index.js'
import { Pace } from '../../store/src/system/pace.js'
import { Segment } from '../../store/src/segments/segment.js'
import { ClusteredStores } from '../tests-support/clustered-stores.js'
import { startTestServer } from '../tests-support/test-server.js'

// The disk never seems slow, so no read goes to the thread pool.
beforeEach(() => {
  const fast = new Pace(Infinity)
  const [run, read] = [fast.try.bind(fast), fast.tryRead.bind(fast)]
  vi.spyOn(Pace.prototype, 'try').mockImplementation(run)
  vi.spyOn(Pace.prototype, 'tryRead').mockImplementation(read)
})
afterEach(() => void vi.restoreAllMocks())

const match = { tags: ['order:10'] }
const load = (log: EventLogApi) => log.read('orders', { match }).toArray()
const cost = { scans: 0, reads: 10, kB: 32 }

/** Appends ten events for each of 160 orders. */
async function fill(log: EventLogApi): Promise<void> {
  for (let append = 0; append < 20; append++) {
    const events = Array.from({ length: 80 }, (_, at) => ({
      payload: ''.padEnd(200),
      tags: [`order:${(append % 2) * 80 + at}`],
    }))
    await log.append('orders', events)
  }
}

async function costOf(work: () => Promise<unknown>) {
  using iterator = vi.spyOn(SegmentLevel.prototype, 'iterator')
  using reads = vi.spyOn(Segment.prototype, 'fillNow')
  expect(await work()).toHaveLength(10)
  const bytes = reads.mock.calls.reduce((sum, [, { length }]) => sum + length, 0)
  return {
    scans: iterator.mock.calls.length,
    reads: reads.mock.calls.length,
    kB: Math.round(bytes / 1000),
  }
}

it('a server reads once for each event, over gRPC and HTTP', async () => {
  await using subject = await startTestServer()
  await using client = connect(`goethe://127.0.0.1:${subject.server.addresses.grpc.port}`)
  await fill(client)
  expect(await costOf(() => load(client))).toEqual(cost)
  const get = async () => (await subject.get('/v1/topics/orders/events?tag=order:10')).json.events
  expect(await costOf(get)).toEqual(cost)
})

it('each member of a cluster reads once for each event', async () => {
  await using cluster = await ClusteredStores.start({ namedLeader: 'goethe-0' })
  await fill(cluster.stores.get('goethe-0')!.log)
  for (const { log } of cluster.stores.values()) {
    await expect.poll(() => log.seek('orders', 1600)).toMatchObject({ sequence: 1600 })
  }
  for (const { log } of cluster.stores.values()) expect(await costOf(() => load(log))).toEqual(cost)
})
