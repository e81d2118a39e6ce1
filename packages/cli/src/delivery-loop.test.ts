import { setImmediate as nextTurn } from 'node:timers/promises'
import type { ConsumerApi } from '@goethe/core'
import { expect, test } from 'vitest'
import { runDeliveries } from './delivery-loop.js'

test.each([1, 2])(
  'a stopped loop for %i at a time handles all that it asked for',
  async (parallel) => {
    const asked: ((next: object) => void)[] = []
    const running: (() => void)[] = []
    const consumer = {
      [Symbol.asyncIterator]: () => ({ next: () => new Promise((give) => asked.push(give)) }),
      close: () => Promise.resolve(),
    } as unknown as ConsumerApi
    const stop = new AbortController()
    const handle = () => new Promise<void>((end) => running.push(end))
    const loop = runDeliveries(consumer, {
      handle,
      parallel,
      limit: undefined,
      signal: stop.signal,
    })
    asked[0]!({ done: false })
    await nextTurn()
    stop.abort()
    await nextTurn()
    asked[1]?.({ done: false })
    await nextTurn()
    for (const end of running) end()
    await loop
    expect([asked.length, running.length]).toEqual([parallel, parallel])
  },
)
