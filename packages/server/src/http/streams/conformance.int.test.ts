/** Runs the tests of the protocol's authors. */
import { runConformanceTests } from '@durable-streams/server-conformance-tests'
import { afterAll, beforeAll, describe, vi } from 'vitest'
import { type TestServer, startTestServer } from '../../../tests-support/test-server.js'

let server: TestServer
const options = { baseUrl: '' }

beforeAll(async () => {
  // Some tests wait for the answer of a long poll without events, which comes after `keepalive.timeMs`.
  server = await startTestServer({ flags: { httpAllowedOrigins: '*', keepaliveTimeMs: '1s' } })
  options.baseUrl = server.url
})

afterAll(() => server[Symbol.asyncDispose]())

// Leaves out the tests of subscriptions, which are optional. They would count as skipped.
const runIf = vi.spyOn(describe, 'runIf').mockReturnValue((() => undefined) as never)
runConformanceTests(options)
runIf.mockRestore()
