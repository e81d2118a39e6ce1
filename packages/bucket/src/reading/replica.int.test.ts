import { expect, test, vi } from 'vitest'
import { newWorld } from '../../tests-support/world.js'

test.each(['an event arrives', 'the reader closes', 'the log closes'])(
  'a read that follows a replica keeps the process alive until %s',
  async (end) => {
    await using world = await newWorld()
    const writer = await world.open('writer')
    await writer.append('other', 'a')
    await writer.bucket.flush()
    const replica = await world.open('replica', { readOnly: true })
    const start = setInterval
    using started = vi.spyOn(globalThis, 'setInterval')
    using cleared = vi.spyOn(globalThis, 'clearInterval')
    const waiting = new Promise<NodeJS.Timeout>((resolve) => {
      started.mockImplementationOnce((callback: () => void, delayMs?: number) => {
        const timer = start(callback, delayMs)
        resolve(timer)
        return timer
      })
    })
    const reader = replica.read('t', { follow: true, limit: 1 })
    const reading = Promise.allSettled([reader.batches().next()])
    const timer = await waiting
    expect(timer.hasRef()).toBe(true)
    expect(cleared).not.toHaveBeenCalled()
    if (end === 'an event arrives') {
      await writer.append('t', 'b')
      await writer.bucket.flush()
      await replica.bucket.flush()
    } else await (end === 'the reader closes' ? reader : replica).close()
    await reading
    expect(cleared).toHaveBeenCalledWith(timer)
  },
)
