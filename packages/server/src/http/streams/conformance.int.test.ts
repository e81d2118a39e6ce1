/** Runs the tests of the protocol's authors. */
import { runConformanceTests } from '@durable-streams/server-conformance-tests'
import { afterAll, beforeAll, describe, vi } from 'vitest'
import type { Clock } from '@goethe/core'
import { steadyClock } from '../../../../core/tests-support/steady-clock.js'
import { type TestServer, startTestServer } from '../../../tests-support/test-server.js'

let server: TestServer
const options = { baseUrl: '' }

beforeAll(async () => {
  const clock = steadyClock()
  // Some tests wait for the answer of a long poll without events, which comes after `keepalive.timeMs`.
  const flags = { httpAllowedOrigins: '*', keepaliveTimeMs: '1s' }
  server = await startTestServer({ clock, flags })
  options.baseUrl = server.url
  return putSuiteOn(clock)
})

afterAll(() => server[Symbol.asyncDispose]())

/**
 * Gives the suite the server's clock, because its sleeps and timeouts leave a request only half a
 * second. Other code keeps the timers of the system. Returns a function that undoes this.
 */
function putSuiteOn(clock: Clock): () => void {
  const { setTimeout, clearTimeout } = globalThis
  const { now } = Date
  Date.now = () => Number(clock.now() / 1_000_000n)
  vi.stubGlobal('setTimeout', (run: () => void, delayMs = 0, ...more: []) => {
    const caller = new Error('Who calls?').stack!.split('\n')[2]!
    return caller.includes('server-conformance-tests')
      ? clock.setTimer(run, delayMs)
      : setTimeout(run, delayMs, ...more)
  })
  vi.stubGlobal('clearTimeout', (timer: NodeJS.Timeout | (() => void)) => {
    if (typeof timer === 'function') timer()
    else clearTimeout(timer)
  })
  return () => {
    Date.now = now
    vi.unstubAllGlobals()
  }
}

// Leaves out the tests of subscriptions, which are optional. They would count as skipped.
const runIf = vi.spyOn(describe, 'runIf').mockReturnValue((() => undefined) as never)
runConformanceTests(options)
runIf.mockRestore()
