import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import express from 'express'
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'
import { chromium } from 'playwright-core'
import { expect, test } from 'vitest'
import { chromiumOptions, hasChromium } from '../../tests/browser/chromium.js'
import { withOwnEvents } from './own-events.js'

const html = readFileSync(new URL('own-events.html', import.meta.url), 'utf8')

test.skipIf(!hasChromium)("a page follows its user's events, and gets no others", async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const app = express()
    .get(
      '/',
      (_, response) =>
        void response.cookie('user', '7').send(html.replace('goethe/web', '/web.js')),
    )
    .use(express.static(join(import.meta.dirname, '../../bundle/dist')))
  await using server = app.listen(0, '127.0.0.1')
  await once(server, 'listening')
  await using _handler = await withOwnEvents(app, log, ({ headers }) =>
    headers.cookie === 'user=7' ? { id: 7 } : undefined,
  )
  await using browser = await chromium.launch(chromiumOptions)
  const page = await browser.newPage()
  page.setDefaultTimeout(120_000)
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
  for (const title of ['Faust', 'Egmont']) {
    await log.append('user-7', title)
    await page.getByText(title).waitFor()
    server.closeAllConnections()
  }
  expect(await page.locator('li').allTextContents()).toEqual(['Faust', 'Egmont'])
  expect(
    await page.evaluate(async () => (await fetch('/log/v1/topics/user-70/events')).status),
  ).toBe(403)
})
