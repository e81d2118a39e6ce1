import type { Delivery, EventLogApi } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { expect, it } from 'vitest'
import { SharedDirectory } from '../tests-support/shared-directory.js'

// The clocks of the owners stand still, so a wait for a worker that has gone would never end.

function worker(log: EventLogApi): () => Promise<Delivery> {
  const consumer = log.consumer('jobs', 'bank', { orderBy: 'customer', ackTimeoutMs: 3_600_000 })
  const deliveries = consumer[Symbol.asyncIterator]()
  return async () => (await deliveries.next()).value as Delivery
}

const job = (payload: string, customer: number) => ({ payload, tags: [`customer:${customer}`] })

it('gives no worker an event whose handler outlives the owner', async () => {
  await using directory = await SharedDirectory.create()
  const open = () => directory.open({ clock: manualClock() })
  const [owner, one, other] = [await open(), await open(), await open()]
  const [busy, idle] = [worker(one), worker(other)]
  await one.append('jobs', job('slow', 4))
  const slow = await busy()
  await one.append('jobs', job('hello', 5))
  await (await idle()).ack()
  const next = idle()
  await owner.close()
  await one.append('jobs', job('other', 5))
  expect((await next).event.text()).toBe('other')
  await slow.ack().catch(() => undefined)
  expect((await idle()).event.text()).toBe('slow')
})

it('does not wait for the worker of an owner that has ended', async () => {
  await using directory = await SharedDirectory.create()
  const open = () => directory.open({ clock: manualClock() })
  const [owner, other] = [await open(), await open()]
  const [own, remote] = [worker(owner), worker(other)]
  await other.append('jobs', job('first', 4))
  await own()
  await other.append('jobs', job('second', 5))
  await (await remote()).ack()
  await owner.close()
  expect((await remote()).event.text()).toBe('first')
})

it('a log that has taken over runs no job beside its own earlier handler', async () => {
  await using directory = await SharedDirectory.create()
  const open = () => directory.open({ clock: manualClock() })
  const [owner, log] = [await open(), await open()]
  await log.append('jobs', 'slow')
  const stop = new AbortController()
  const earlier = log.consumer('jobs', 'bank', { signal: stop.signal })
  const finish = await new Promise<() => void>((begun) => {
    void earlier.run(() => new Promise<void>(begun), { onError: () => undefined })
  })
  await earlier.close()
  stop.abort()
  await expect.poll(() => owner.describeConsumer('jobs', 'bank')).toMatchObject({ instances: 0 })
  await owner.close()
  await log.append('jobs', 'other')
  // Only a quiet client lets calls go to the log itself.
  await expect.poll(() => 'take' in log.consumer('jobs', 'unused')).toBe(true)
  const later = log.consumer('jobs', 'bank')
  const begun: string[] = []
  const ended = later.run((event) => void begun.push(event.text()), { concurrency: 2 })
  await expect.poll(() => begun).toContain('other')
  expect(begun).toEqual(['other'])
  finish()
  await Promise.all([later.close(), ended])
})
