// Runs the conformance suite on the client for browsers, in a page that uses a server. Each of its
// tests is a test here.
import { rm } from 'node:fs/promises'
import { collectTests, eventLogConformance } from '../../packages/core/conformance'
import { type Server, defaultConfig, startServer } from '@goethe/server'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { withoutHeavyCases } from '../../packages/core/tests-support/samples'
import { tempFolder } from '../../packages/core/tests-support/temp-folder'
import { hasChromium } from './chromium'
import { SuitePage } from './suite-page'

// Collected here only for the titles. The page collects the same tests and runs them.
const collected = collectTests()
eventLogConformance({
  ...collected,
  it: withoutHeavyCases(collected.it),
  name: 'a log over HTTP',
  traits: ['reopen'],
  lacks: ['verify', 'transfer'],
  open: () => Promise.reject(new Error('the tests run in the page')),
})

describe.skipIf(!hasChromium)('in a browser', () => {
  const servers = new Map<string, Server>()
  let page: SuitePage

  beforeAll(async () => {
    page = await SuitePage.open('web-client-page.ts', {
      startServer: serve,
      stopServer: async (url) => {
        await servers.get(url)!.stop({ deadlineMs: 1000 })
        servers.delete(url)
      },
      removeFolder: (folder) => rm(folder, { recursive: true }),
    })
  })

  afterAll(async () => {
    await page.close()
    await Promise.all([...servers.values()].map((server) => server.stop({ deadlineMs: 0 })))
  })

  for (const { title } of collected.tests) {
    test(`${title}`, async () => {
      const problem = await page.run(title)
      expect.assert(problem === undefined, problem)
    })
  }

  /** Starts a server on the log in a folder, or on a new log if `stored` is empty. */
  async function serve(stored: string): Promise<{ url: string; folder: string }> {
    const folder = stored || (await tempFolder()).path
    const config = defaultConfig({
      data: folder,
      durability: 'os',
      'grpc-port': 0,
      'http-port': 0,
      'http-allowed-origins': [page.origin],
      'disk-reserve-bytes': 0,
      'log-level': 'silent',
    })
    const server = await startServer(config)
    const url = `http://127.0.0.1:${server.addresses.http.port}`
    servers.set(url, server)
    return { url, folder }
  }
})
