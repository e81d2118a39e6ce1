import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { manualClock } from '../../testing/manual-clock.js'
import type { Delivery } from '../api/consumer-api.js'
import { HandlerLoop } from './handler-loop.js'

test('the events that pass slow handlers leave nothing in memory', async () => {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  const [slowCount, lastSequence] = [100, 10_000]
  const heaps: number[] = []
  let sequence = 0
  const { promise: slow, resolve: finish } = Promise.withResolvers<void>()
  async function next(): Promise<IteratorResult<Delivery, undefined>> {
    if (++sequence === 1 || sequence === lastSequence) {
      collect()
      heaps.push(process.memoryUsage().heapUsed)
    }
    if (sequence < lastSequence)
      return { value: { event: { sequence }, ack: () => Promise.resolve() } as Delivery }
    finish()
    return { done: true, value: undefined }
  }
  const consumer = { clock: manualClock(), next, end: () => Promise.resolve() }
  const options = { concurrency: slowCount + 1 }
  await new HandlerLoop(
    consumer,
    (event) => (event.sequence <= slowCount ? slow : undefined),
    options,
  ).run()
  expect(heaps[1]! - heaps[0]!).toBeLessThan(20_000_000)
})
