// The manual's page follows each live recipe while its process restarts.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { openLog } from 'goethe'
import { type Browser, type Page, chromium } from 'playwright-core'
import { beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { onlyInAll } from '../../packages/core/tests-support/all-tests.js'
import { freePort } from '../../packages/core/tests-support/free-ports.js'
import { chromiumOptions, hasChromium } from '../../tests/browser/chromium.js'
import { hasNginx, startNginx } from '../../tests/browser/nginx-process.js'

const html = readFileSync(new URL('live-orders.html', import.meta.url), 'utf8')
  .replace(/http:\/\/localhost[^']+/, '/orders/live')
  // The title tells the test that the page has its first id.
  .replace(
    'source.onerror',
    "source.addEventListener('position', () => (document.title = 'live'))\n$&",
  )

describe.skipIf(!hasChromium || !hasNginx)('a live page', () => {
  let browser: Browser
  let page: Page
  let folder: string
  let port: number

  beforeAll(async () => {
    browser = await chromium.launch(chromiumOptions)
    return () => browser.close()
  })

  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), 'goethe-live-'))
    port = await freePort()
    page = await browser.newPage()
    page.setDefaultTimeout(0)
    return async () => {
      await page.close()
      rmSync(folder, { recursive: true, force: true })
    }
  })

  test.each([
    'express-app.mjs',
    'fastify-app.mjs',
    ...['next', ...onlyInAll('express', 'fastify'), 'hono'].map(
      (name) => `live-orders-host.mjs ${name}`,
    ),
  ])('of %s misses no event across a 502 of nginx', async (program) => {
    const site = `server { listen 127.0.0.1:80; location / { proxy_pass http://127.0.0.1:${port}; } }`
    await using nginx = await startNginx(folder, site)
    const stop = await start(program)
    await visit(nginx.address)
    const refused = page.waitForResponse((response) => response.status() === 502)
    await stop('SIGTERM')
    await append('Faust')
    await refused
    const stopAgain = await start(program)
    expect(await ordersUpTo('Faust')).toEqual(['Faust'])
    await stopAgain('SIGINT')
  })

  test('without a proxy lets the process stop, and shows each event once', async () => {
    const program = 'live-orders-host.mjs next'
    await append('Earlier')
    let stop = await start(program)
    await visit(`127.0.0.1:${port}`)
    const orders = ['Faust', 'Egmont']
    for (const [index, order] of orders.entries()) {
      await stop('SIGTERM')
      await append(order)
      stop = await start(program)
      expect(await ordersUpTo(order)).toEqual(orders.slice(0, index + 1))
    }
    await stop('SIGINT')
  })

  /** Returns a function that stops the program, which must then exit by itself. */
  async function start(program: string): Promise<(signal: NodeJS.Signals) => Promise<void>> {
    const child = spawn(process.execPath, program.split(' '), {
      cwd: import.meta.dirname,
      env: { ...process.env, PORT: String(port), LOG_DIRECTORY: join(folder, 'log') },
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    onTestFinished(() => void child.kill('SIGKILL'))
    const exit = once(child, 'exit')
    await Promise.race([once(child.stdout, 'data'), exit])
    expect(child.exitCode).toBeNull()
    return async (signal) => {
      child.kill(signal)
      expect(await exit).toEqual([0, null])
    }
  }

  async function visit(address: string): Promise<void> {
    const url = `http://${address}/`
    await page.route(url, (route) => route.fulfill({ contentType: 'text/html', body: html }))
    await page.goto(url)
    await page.waitForFunction("document.title === 'live'")
  }

  async function append(order: string): Promise<void> {
    await using log = await openLog(join(folder, 'log'))
    await log.append('orders', order)
  }

  async function ordersUpTo(last: string): Promise<string[]> {
    await page.getByText(last).waitFor()
    return (await page.locator('body').innerText()).trim().split('\n')
  }
})
