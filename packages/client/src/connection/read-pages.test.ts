import { EventEmitter } from 'node:events'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { manualClock } from '@goethe/core/testing'
import { create, messages } from '@goethe/protocol'
import { expect, it, vi } from 'vitest'
import type { CallContext } from './call-context.js'
import { ReadPages } from './read-pages.js'

/** Pages over a stream that is open, and that answers only when the test does. */
async function openPages() {
  const clock = manualClock()
  const call = Object.assign(new EventEmitter(), {
    write: vi.fn<(message: messages.ReadPagesRequest) => void>(),
    end: nothing,
    cancel: nothing,
  })
  const client = { makeBidiStreamRequest: () => call }
  const pages = new ReadPages({
    options: { clock, nowMs: () => clock.elapsedMs!() },
    ready: client,
    acquire: () => Promise.resolve(client),
    metadata: () => Promise.resolve({}),
    note: () => nothing,
    onClose: () => nothing,
  } as unknown as CallContext)
  const ask = (deadline: number) => {
    const resolve = vi.fn<() => void>()
    const read = create(messages.ReadRequestSchema)
    pages.ask({ read, load: true, deadline, signal: undefined, resolve, reject: nothing })
    return resolve
  }
  ask(1000)
  await nextTurn()
  call.write.mockClear()
  return { clock, call, ask }
}

function nothing(): void {}

it('the reads of a turn share a message, and need no timer of their own', async () => {
  const { clock, call, ask } = await openPages()
  const setTimer = vi.spyOn(clock, 'setTimer')
  for (let count = 0; count < 100; count++) ask(1000 + count)
  await nextTurn()
  expect(call.write).toHaveBeenCalledTimes(1)
  expect(call.write.mock.calls[0]![0].pages).toHaveLength(100)
  expect(setTimer).not.toHaveBeenCalled()
})

it('each read ends at its own deadline', async () => {
  const { clock, ask } = await openPages()
  const reads = [ask(2000), ask(500), ask(3000)]
  const endedAfter = (ms: number): boolean[] => {
    clock.advance(ms)
    return reads.map(({ mock }) => mock.calls.length > 0)
  }
  expect(endedAfter(499)).toEqual([false, false, false])
  expect(endedAfter(1)).toEqual([false, true, false])
  expect(endedAfter(1499)).toEqual([false, true, false])
  expect(endedAfter(1)).toEqual([true, true, false])
  expect(endedAfter(1000)).toEqual([true, true, true])
})
