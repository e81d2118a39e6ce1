// Runs the conformance suite on the client for browsers, in a page that uses a server. Each of its
// tests is a test here.
import { readFile, rm } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { gzipSync } from 'node:zlib'
import { collectTests, eventLogConformance } from '@goethe/core/conformance'
import { type Server, defaultConfig, startServer } from '@goethe/server'
import { type Browser, type Page, chromium } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { withoutHeavyCases } from '../../packages/core/tests-support/heavy-cases'
import { tempFolder } from '../../packages/core/tests-support/temp-folder'
import { PageServer, bundle, chromiumOptions, hasChromium } from './chromium'
import type {} from './test-runner'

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

test('a page can load the client as it is, in at most 25 kB', async () => {
  const path = createRequire(import.meta.url).resolve('@goethe/client/web')
  const code = await readFile(path)
  expect(code.toString()).not.toMatch(/^import |\bimport\(|\brequire\(/m)
  expect(gzipSync(code).length).toBeLessThan(25_000)
})

describe.skipIf(!hasChromium)('in a browser', () => {
  const servers = new Map<string, Server>()
  let pages: PageServer
  let browser: Browser
  let page: Page

  beforeAll(async () => {
    pages = await PageServer.start(await bundle('web-client-page.ts'))
    browser = await chromium.launch(chromiumOptions)
    page = await browser.newPage()
    await page.exposeFunction('startServer', serve)
    await page.exposeFunction('stopServer', async (url: string) => {
      await servers.get(url)!.stop({ deadlineMs: 1000 })
      servers.delete(url)
    })
    await page.exposeFunction('removeFolder', (folder: string) => rm(folder, { recursive: true }))
    const failed = new Promise<never>((_, reject) => page.once('pageerror', reject))
    const ready = page
      .goto(pages.origin)
      .then(() => page.waitForFunction(() => 'runTest' in globalThis))
    await Promise.race([ready, failed])
  })

  afterAll(async () => {
    await browser.close()
    await pages[Symbol.asyncDispose]()
    await Promise.all([...servers.values()].map((server) => server.stop({ deadlineMs: 0 })))
  })

  for (const { title } of collected.tests) {
    test(`${title}`, async () => {
      const problem = await page.evaluate((name) => runTest(name), title)
      expect.assert(problem === undefined, problem)
    })
  }

  async function serve(stored?: string): Promise<{ url: string; folder: string }> {
    const folder = stored ?? (await tempFolder()).path
    const config = defaultConfig({
      data: folder,
      durability: 'os',
      'grpc-port': 0,
      'http-port': 0,
      'http-allowed-origins': [pages.origin],
      'disk-reserve-bytes': 0,
      'log-level': 'silent',
    })
    const server = await startServer(config)
    const url = `http://127.0.0.1:${server.addresses.http.port}`
    servers.set(url, server)
    return { url, folder }
  }
})
