// Drives the console inside an Express application, behind its cookie, its body parser and its compression.
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { EventLog } from '@goethe/core'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { type Caller, createHandler } from '@goethe/server'
import { type Run, workflows } from '@goethe/workflows'
import compression from 'compression'
import express from 'express'
import { MemoryLevel } from 'memory-level'
import { type Browser, type Page, chromium } from 'playwright-core'
import { beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { PageServer, chromiumOptions, hasChromium } from './chromium'

const sessions: Record<string, true | Caller> = {
  'session=admin': true,
  'session=reader': { name: 'reader', grants: [{ topics: { prefix: '' }, rights: ['read'] }] },
}

describe.skipIf(!hasChromium)('the console in an application', () => {
  let clock: ManualClock
  let log: EventLog
  let origin: string
  let browser: Browser
  let page: Page

  beforeAll(async () => {
    clock = manualClock(new Date())
    log = await EventLog.open(new MemoryLevel(), { clock })
    const handler = await createHandler(log, {
      authorize: ({ headers }) => sessions[headers.cookie ?? ''],
    })
    const server = express()
      .use(compression({ threshold: 0, filter: () => true }), express.json())
      .get(
        '/login/:name',
        ({ params }, response) => void response.cookie('session', params.name).send('Welcome'),
      )
      .use('/admin/log', handler)
      .listen(0, '127.0.0.1')
    server.keepAliveTimeout = 0
    await once(server, 'listening')
    origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    browser = await chromium.launch(chromiumOptions)
    return async () => {
      await browser.close()
      await handler.close()
      server.close()
      await log.close()
    }
  })
  beforeEach(async () => {
    page = await browser.newPage()
    page.setDefaultTimeout(60_000)
    return () => page.close()
  })

  async function open(user: string, place: string): Promise<void> {
    await page.goto(`${origin}/login/${user}`)
    await page.goto(`${origin}/admin/log#/${place}`)
  }
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  async function retry(): Promise<void> {
    await button('Retry').click()
    await page.getByRole('dialog').getByRole('button', { name: 'Retry' }).click()
  }

  test('follows live events across the end of a stream, until the user logs out', async () => {
    await log.append('live', 'before')
    await open('admin', 'topics/live')
    const asked = page.waitForRequest(/follow=true/)
    await button('Live').click()
    await asked
    await log.append('live', 'Faust')
    await page.getByText('Faust').waitFor()
    clock.advance(300_000)
    await log.append('live', 'Egmont')
    await page.getByText('Egmont').waitFor()
    await page.context().clearCookies()
    clock.advance(300_000)
    await page.getByText('does not admit').first().waitFor()
    expect(await page.locator('body').textContent()).not.toMatch(/token|Log out|Cluster/)
  })

  test('retries a dead letter, but offers a reader no change', async () => {
    await log.append('mails', 'Stella')
    const options = { maxAttempts: 1, deadLetter: 'mails-failed' }
    await using consumer = log.consumer('mails', 'mailer', options)
    const deliveries = consumer[Symbol.asyncIterator]()
    await (await deliveries.next()).value.nack()
    await open('reader', 'topics/mails-failed')
    await page.getByText('Stella').first().waitFor()
    const changes = /Retry|Discard|Append|Trim|Delete|Retention/
    expect(await page.getByRole('button', { name: changes }).count()).toBe(0)
    const places = await page
      .getByRole('navigation', { name: 'Main' })
      .getByRole('link')
      .allTextContents()
    expect(places).toEqual(['Topics', 'All events', 'Scheduled'])
    await open('admin', 'topics/mails-failed')
    await retry()
    const { event, ack } = (await deliveries.next()).value
    expect(event.text()).toBe('Stella')
    await ack()
  })

  test('retries a run', async () => {
    let hasPaper = false
    const printer = async () => (hasPaper ? 'printed' : Promise.reject(new Error('No paper')))
    const print = (run: Run) => run.step('ticket', printer, { maxAttempts: 1 })
    const flows = workflows(log, { print }, { onFailure: () => undefined })
    await using _worker = await flows.work()
    await expect(flows.run('print', 'faust')).rejects.toThrow('No paper')
    hasPaper = true
    await open('admin', 'workflows/faust')
    await retry()
    await page.getByText('"printed"').first().waitFor()
  })

  test('a form of another origin changes nothing, although it has the cookie', async () => {
    await page.goto(`${origin}/login/admin`)
    await using other = await PageServer.start()
    await page.goto(other.origin)
    const action = `${origin}/admin/log/v1/topics/forms/events`
    await page.setContent(
      `<form method="post" action="${action}"><button name="a">Send</button></form>`,
    )
    const answered = page.waitForResponse(action)
    await button('Send').click()
    const answer = await answered
    expect([answer.status(), await answer.request().headerValue('cookie')]).toEqual([
      403,
      'session=admin',
    ])
    expect(await log.topics()).not.toContain('forms')
  })

  test('a page of the application cannot load a stream as a script', async () => {
    await page.goto(`${origin}/login/admin`)
    const url = `${origin}/admin/log/v1/stream/code`
    const headers = { cookie: 'session=admin', 'content-type': 'text/javascript' }
    expect(
      (await fetch(url, { method: 'PUT', headers, body: 'document.title = "ran"' })).status,
    ).toBe(201)
    await expect(page.addScriptTag({ url })).rejects.toThrow('Failed to load')
    expect(await page.title()).toBe('')
  })
})
