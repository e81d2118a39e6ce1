import { getEventListeners } from 'node:events'
import { expect, test } from 'vitest'
import type { Clock } from '../clock.js'
import { inTime, pause, startWait } from './wait.js'

/** A clock that shows its open timers. */
function timersOf(): {
  clock: Clock
  timers: Set<{ fire(): void; delayMs: number; kind: unknown }>
} {
  const timers = new Set<{ fire(): void; delayMs: number; kind: unknown }>()
  const setTimer: Clock['setTimer'] = (fire, delayMs, kind) => {
    const timer = { fire, delayMs, kind }
    timers.add(timer)
    return () => void timers.delete(timer)
  }
  return { clock: { now: () => 0n, setTimer }, timers }
}

test.each(['timer', 'signal', 'caller'])(
  'a wait that its %s ends leaves no timer and no listener',
  async (cause) => {
    const { clock, timers } = timersOf()
    const aborting = new AbortController()
    const { ended, end } = startWait(clock, 30, aborting.signal, 'background')
    expect([...timers]).toMatchObject([{ delayMs: 30, kind: 'background' }])
    if (cause === 'timer') [...timers][0]!.fire()
    else if (cause === 'signal') aborting.abort()
    else end()
    await ended
    expect([...timers, ...getEventListeners(aborting.signal, 'abort')]).toEqual([])
  },
)

test('a pause whose signal has fired sets no timer', async () => {
  const { clock, timers } = timersOf()
  const paused = pause(clock, 30, AbortSignal.abort())
  expect(timers.size).toBe(0)
  await paused
})

test('a promise that settles in time gives its outcome, and leaves no timer', async () => {
  const { clock, timers } = timersOf()
  expect(await inTime(clock, 30, Promise.resolve('Faust'))).toBe('Faust')
  await expect(inTime(clock, 30, Promise.reject(new Error('Mephisto')))).rejects.toThrow('Mephisto')
  expect(timers.size).toBe(0)
})

test('a late promise gives undefined, even if it then rejects', async () => {
  const { clock, timers } = timersOf()
  let fail!: (error: Error) => void
  const outcome = inTime(clock, 30, new Promise((_, reject) => (fail = reject)))
  for (const timer of timers) timer.fire()
  fail(new Error('Mephisto'))
  expect(await outcome).toBeUndefined()
})
