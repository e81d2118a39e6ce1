import { once } from 'node:events'
import { manualClock } from '@goethe/core/testing'
import type { RemoteWorkers } from '@goethe/postgres/served'
import { expect, test } from 'vitest'
import type { TakenEvents } from '../served-workers.js'
import { StoredPolledWorkers } from './stored-polled-workers.js'

/** Each worker waits to join its consumer until its take ends. */
const joining: Pick<RemoteWorkers, 'open'> = {
  open: (_names, _definition, signal) => once(signal as AbortSignal, 'abort').then(() => undefined),
}

test('at most a thousand HTTP workers wait at a server on PostgreSQL', async () => {
  const clock = manualClock()
  const workers = new StoredPolledWorkers(joining as RemoteWorkers, clock)
  const caller = { name: 'me', grants: [] }
  const take = (name: string, waitMs: number): Promise<TakenEvents> =>
    workers.take(
      {
        caller,
        topic: 'jobs',
        consumer: 'worker',
        options: {},
        key: '',
        name,
        open: () => null,
        check: () => undefined,
      },
      {
        max: 1,
        waitMs,
        number: undefined,
        received: undefined,
        readBusy: () => ({ busy: [] }),
        beginWait: () => new AbortController().signal,
      },
    )
  const expectFull = async (): Promise<void> => {
    const refused = take('more', 0)
    clock.advance(0)
    await expect(refused).rejects.toMatchObject({ code: 'GOETHE_LIMIT' })
  }
  const others = Array.from({ length: 999 }, (_, index) => take(String(index), 3000))
  const [first, second] = [take('twice', 1000), take('twice', 2000)]
  await expectFull()
  clock.advance(1000)
  await first
  await expectFull()
  clock.advance(1000)
  await second
  const admitted = take('more', 1000)
  clock.advance(1000)
  expect(await admitted).toEqual({ deliveries: [], warnings: [] })
  await Promise.all(others)
})
