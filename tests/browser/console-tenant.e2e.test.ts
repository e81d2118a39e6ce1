// Visits each page of the console in a real browser, as a caller who has only one prefix.
import { EventLog } from '@goethe/core'
import type { Caller } from '@goethe/server'
import { type Run, workflows } from '@goethe/workflows'
import { MemoryLevel } from 'memory-level'
import type { Page, Request } from 'playwright-core'
import { beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { hasChromium } from './chromium'
import { type ConsoleHost, hostConsole, waitMs } from './console-host'

/** Each page, the rights that it needs, and what it shows then. `admin` may replace `consume`. */
const places: [place: string, needs: ('read' | 'consume')[], shown: RegExp][] = [
  ['topics', [], /acme\/failed.*acme\/orders.*acme\/runs/s],
  ['topics/acme%2Forders', ['read'], /3 events, with a peak.*Stella.*Egmont.*Faust/s],
  ['topics', ['consume'], /mailer.*1 dead letter.*sales, a projection/s],
  ['topics/acme%2Forders', ['consume'], /mailer.*audit.*report\s+after #1/s],
  ['topics', ['read', 'consume'], /acme\/runs, a journal.*1 failed run/s],
  [
    'topics/acme%2Forders?from=seq:2&at=seq:3',
    ['read'],
    /2 events, with a peak.*Stella.*Egmont\s*$/s,
  ],
  ['topics/acme%2Ffailed', ['read'], /Dead letters.*No address/s],
  ['events', ['read'], /acme\/runs.*acme\/failed.*Faust/s],
  ['scheduled', ['read'], /acme\/orders\s+reminder/],
  ['events?tags=play:Faust', ['read', 'consume'], /Dead letter.*acme\/orders\s+play:Faust/s],
  ['consumers', ['consume'], /mailer.*audit.*report/s],
  ['consumers/mailer?of=acme%2Forders', ['read', 'consume'], /Faust.*No address/s],
  ['consumers/mailer?of=acme%2Forders&show=waiting', ['consume'], /acme\/orders #3/],
  ['consumers/mailer?of=acme%2Forders&show=scheduled', ['read', 'consume'], /reminder/],
  ['consumers/report?of=acme%2Forders', ['consume'], /Lag\s+2 events/],
  ['consumers/audit?of=*:acme%2F', ['read', 'consume'], /Next events.*Faust/s],
  ['projections', ['consume'], /sales\s+acme\/orders/],
  ['workflows', ['read', 'consume'], /ticket-1/],
  ['workflows/ticket-1?topic=acme%2Fruns', ['read'], /No paper/],
  ['cluster', [], /keeps the log alone/],
]

async function fill(log: EventLog, prefix: string): Promise<void> {
  const topic = `${prefix}orders`
  await log.append(
    topic,
    ['Faust', 'Egmont', 'Stella'].map((payload) => ({ payload, tags: [`play:${payload}`] })),
  )
  await log.schedule(topic, { tags: ['play:Egmont'] }, { key: 'reminder', delayMs: 36_000_000 })
  await log.cursor(topic, 'report').seek(2)
  await log.cursor({ prefix }, 'audit').seek('start')
  for await (const { nack } of log.consumer(topic, 'mailer', {
    maxAttempts: 1,
    deadLetter: `${prefix}failed`,
  })) {
    await nack({ error: 'No address' })
    break
  }
  await log.reportProjection(topic, 'sales', { version: 1, state: 'failed' })
  const print = (run: Run) =>
    run.step('print', () => Promise.reject(new Error('No paper')), { maxAttempts: 1 })
  const flows = workflows(log, { print }, { topic: `${prefix}runs`, onFailure: () => undefined })
  await using _worker = await flows.work()
  await expect(flows.run('print', 'ticket-1')).rejects.toThrow('No paper')
}

describe.skipIf(!hasChromium)('the console of a tenant', () => {
  let log: EventLog
  let host: ConsoleHost
  let grants: Caller['grants']
  let page: Page
  const pending = new Set<Request>()

  beforeAll(async () => {
    log = await EventLog.open(new MemoryLevel())
    for (const prefix of ['acme/', 'globex/']) await fill(log, prefix)
    host = await hostConsole(log, () => ({ name: 'tenant', grants }))
    return host.close
  })
  beforeEach(async () => {
    const problems: string[] = []
    pending.clear()
    page = await host.context.newPage()
    page.on('pageerror', ({ message }) => problems.push(message))
    page.on('request', (request) => pending.add(request))
    page.on('requestfailed', (request) => pending.delete(request))
    page.on('response', (response) => {
      pending.delete(response.request())
      if (response.status() >= 400) problems.push(`${response.status()} ${response.url()}`)
    })
    return async () => {
      await page.close()
      expect(problems).toEqual([])
    }
  })

  const text = () => page.locator('main').innerText()
  const assertText = (shown: RegExp) =>
    expect.poll(text, { timeout: waitMs, message: page.url() }).toMatch(shown)

  /** A page makes its next requests after it has drawn an answer. */
  async function settle(): Promise<void> {
    do {
      await expect.poll(() => pending.size).toBe(0)
      for (let frame = 0; frame < 2; frame++)
        await page.evaluate(() => new Promise(requestAnimationFrame))
    } while (pending.size > 0)
  }

  test.for(['read append consume admin', 'read', 'consume', 'admin'])(
    'with %s, each page shows what the caller may see, and no request fails',
    async (given) => {
      grants = [
        {
          topics: { prefix: 'acme/' },
          rights: given.split(' ') as Caller['grants'][number]['rights'],
        },
      ]
      const rights = given.replace('admin', 'consume')
      for (const [place, needs, shown] of places) {
        await page.goto(`#/${place}`)
        await assertText(needs.every((right) => rights.includes(right)) ? shown : /\w/)
        await settle()
        expect(await text(), `on ${place}`).not.toContain('globex')
        expect(await page.getByRole('alert').allTextContents(), `on ${place}`).toEqual([])
      }
    },
  )

  test('a caller with several grants chooses one, and tags and live events stay within it', async () => {
    grants = [{ prefix: 'acme/' }, 'acme/orders', { prefix: 'globex/' }].map((topics) => ({
      topics,
      rights: ['read'],
    }))
    await page.goto('#/scheduled')
    const choice = page.getByLabel('Topics that you may read')
    await choice.selectOption('globex/*')
    expect(await choice.locator('option').allTextContents()).toEqual(['acme/*', 'globex/*'])
    await assertText(/globex\/orders\s+reminder/)
    await page.getByRole('link', { name: 'play:Egmont' }).click()
    await assertText(/^All events.*globex\/orders/s)
    await Promise.all([
      page.waitForRequest(/follow=true/),
      page.getByRole('button', { name: 'Live' }).click(),
    ])
    for (const topic of ['acme/news', 'globex/news'])
      await log.append(topic, { tags: ['play:Egmont'] })
    await assertText(/globex\/news/)
    expect(await text()).not.toContain('acme/news')
  })

  test('a caller that may not read can move its cursor', async () => {
    grants = [{ topics: { prefix: 'globex/' }, rights: ['consume'] }]
    await page.goto('#/consumers/report?of=globex%2Forders')
    await page.getByRole('button', { name: 'Move' }).click()
    await page.getByLabel('Continue at').fill('end')
    await page.getByRole('dialog').getByRole('button', { name: 'Move' }).click()
    await assertText(/Lag\s+0 events/)
  })
})
