import { EventEmitter } from 'node:events'
import { expect, test, vi } from 'vitest'
import { onEndSignal } from './end-signals.js'

test.each([
  ["'goethe'", [0, 1000]],
  ['goethe serve', [0, 1000]],
  ['vitest', [0, 5, 1000]],
])('under the npm script %s, the signals at %j ms count', (script, counted) => {
  const env = { npm_lifecycle_script: script }
  const source = Object.assign(new EventEmitter(), { platform: 'linux', env })
  using now = vi.spyOn(performance, 'now')
  const times: number[] = []
  onEndSignal(() => times.push(performance.now()), source)
  for (const ms of [0, 5, 1000]) {
    now.mockReturnValue(ms)
    source.emit('SIGINT')
  }
  expect(times).toEqual(counted)
})
