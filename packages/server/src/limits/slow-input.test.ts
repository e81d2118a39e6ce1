import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { defaultConfig } from '../config/read-config.js'
import { SlowInput, stallMsMax } from './slow-input.js'

const { keepalive } = defaultConfig({ keepaliveTimeMs: 2000, keepaliveTimeoutMs: 1000 })

function watched(isPaused?: () => boolean) {
  const clock = manualClock()
  const stalls: unknown[] = []
  const slow = new SlowInput({
    clock,
    keepalive,
    ...(isPaused && { isPaused }),
    onStall: (error) => stalls.push(error),
  })
  return { clock, slow, stalls }
}

test('input that stalls is refused after the time for a quiet connection', () => {
  const { clock, stalls } = watched()
  clock.advance(stallMsMax(keepalive) - 1)
  expect(stalls).toEqual([])
  clock.advance(1)
  expect(stalls).toEqual([expect.objectContaining({ code: 'GOETHE_LIMIT' })])
  clock.advance(60_000)
  expect(stalls).toHaveLength(1)
})

test('input that continues, however slowly, is awaited', () => {
  const { clock, slow, stalls } = watched()
  for (let count = 0; count < 10; count++) {
    clock.advance(2999)
    slow.moved()
  }
  expect(stalls).toEqual([])
})

test('the sender is not refused for what the server itself does not read', () => {
  let isPaused = true
  const { clock, stalls } = watched(() => isPaused)
  clock.advance(30_000)
  expect(stalls).toEqual([])
  isPaused = false
  clock.advance(3000)
  expect(stalls).toHaveLength(1)
})

test('complete input is no longer watched', () => {
  const { clock, slow, stalls } = watched()
  slow.end()
  clock.advance(60_000)
  expect(stalls).toEqual([])
})
