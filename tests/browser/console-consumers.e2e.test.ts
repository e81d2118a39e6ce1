// Drives the console's pages of consumers and of the database in a real browser, on a directory and on PostgreSQL.
import { createHash } from 'node:crypto'
import { type Client, connect } from '@goethe/client'
import axe from 'axe-core'
import { type Browser, type Page, chromium } from 'playwright-core'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { runsAll } from '../../packages/core/tests-support/all-tests.js'
import { PostgresServer, hasPostgres } from '../../packages/postgres/tests-support/postgres-server'
import { type ServerProcess, startServerProcess } from '../server/server-process'
import { chromiumOptions, hasChromium } from './chromium'

/** Only a hang should reach this limit. */
const waitMs = 60_000
const later = { delayMs: 36_000_000 }
const password = 'open-sesame'

/** Each token is its own name. */
const tokens = Object.entries({
  admin: { topics: '*', rights: ['read', 'append', 'consume', 'admin'] },
  narrow: { topics: 'hooks', rights: ['admin'] },
}).map(([name, grant]) => ({
  name,
  sha256: createHash('sha256').update(name).digest('hex'),
  grants: [grant],
}))

describe.skipIf(!hasChromium).each(['a directory', ...(hasPostgres ? ['PostgreSQL'] : [])])(
  'consumers in the console, on %s',
  (store) => {
    let database: PostgresServer | undefined
    let server: ServerProcess
    let log: Client
    let browser: Browser
    let page: Page

    /** Lets a consumer give up so many events of a topic. */
    async function fail(topic: string, consumer: string, count: number): Promise<void> {
      const { lastSequence } = await log.append(
        topic,
        Array.from({ length: count }, (_, at) => `job ${at + 1}`),
      )
      for await (const { event, nack } of log.consumer(topic, consumer, {
        maxAttempts: 1,
        deadLetter: 'failed',
      })) {
        await nack({ error: `${topic} refused ${event.sequence}` })
        if (event.sequence === lastSequence) break
      }
    }

    async function fill(): Promise<void> {
      await log.append('idle', 'done')
      await Promise.all(
        Array.from({ length: 500 }, (_, at) => log.cursor('idle', `idle-${at}`).seek('end')),
      )
      await fail('mails', 'sender', 30)
      // The same name has newer dead letters in the same topic.
      await fail('texts', 'sender', 2)
      await log.schedule('texts', 'Good morning', { key: 'greeting', ...later })
      await fail('hooks', 'caller', 1)
      await log.append('polls', Array<string>(31).fill('poll'))
      for (const consumer of ['patient', 'mixed']) {
        for await (const { event, nack, postpone } of log.consumer('polls', consumer)) {
          const isLast = event.sequence === 31
          await (isLast && consumer === 'mixed'
            ? nack({ error: 'The shop is down', ...later })
            : postpone(later))
          if (isLast) break
        }
      }
      await log.append('orders', { type: 'Paid' })
      for await (const { ack } of log.consumer('orders', 'printer', {
        match: { types: ['Paid'] },
      })) {
        await ack()
        break
      }
      await log.pauseConsumer('orders', 'printer')
      await log.append(
        'orders',
        Array.from({ length: 66 }, (_, at) => ({ type: at % 22 === 0 ? 'Paid' : 'Seen' })),
      )
      await log.append(
        'hooks',
        ['acme', 'acme', 'acme', 'tiny'].map((name) => ({ tags: [`tenant:${name}`] })),
      )
      const options = { limitEach: { by: 'tenant', concurrency: 1 }, ackTimeoutMs: 600_000 }
      const deliveries = log.consumer('hooks', 'fair', options)[Symbol.asyncIterator]()
      for (let count = 0; count < 3; count++) await deliveries.next()
    }

    beforeAll(async () => {
      database = store === 'PostgreSQL' ? await PostgresServer.start() : undefined
      const args = ['--auth-tokens', JSON.stringify(tokens)]
      server = await startServerProcess(
        database
          ? {
              args,
              postgres: `postgres://postgres:${password}@127.0.0.1:${database.port}/postgres`,
            }
          : { args: [...args, '--disk-reserve-bytes', '0'] },
      )
      log = connect(server.address, { token: 'admin' })
      await fill()
      browser = await chromium.launch(chromiumOptions)
    }, 200_000)
    afterAll(async () => {
      await browser.close()
      await log.close()
      await server[Symbol.asyncDispose]()
      await database?.[Symbol.asyncDispose]()
    })
    beforeEach(async () => {
      const problems: string[] = []
      page = await browser.newPage()
      page.setDefaultTimeout(waitMs)
      page.on('pageerror', ({ message }) => problems.push(message))
      return async () => {
        await page.close()
        expect(problems).toEqual([])
      }
    })

    const open = (place: string) => page.goto(`${server.url}/#/${place}`)
    const button = (name: string) => page.getByRole('button', { name, exact: true })
    const link = (name: string | RegExp) => page.getByRole('link', { name, exact: true })
    const texts = (selector: string) =>
      expect.poll(() => page.locator(selector).allTextContents(), { timeout: waitMs })
    const jobs = () => texts('.jobs td.name > a')

    async function logIn(token: string, place: string): Promise<void> {
      await open(place)
      await page.getByLabel('Access token').fill(token)
      await button('Log in').click()
    }

    test('the first page has the trouble, and one click leads to each cause', async () => {
      await logIn('admin', '')
      await texts('.attention a.badge').toEqual([
        '30 dead letters',
        '2 dead letters',
        '1 dead letter',
        '1 retrying',
        'Paused, 3 waiting',
      ])
      await link('30 dead letters').click()
      const error = (await page.getByText('mails refused 30').boundingBox())!
      expect(error.y + error.height).toBeLessThan(page.viewportSize()!.height)
      await button('Older').click()
      await jobs().toEqual([5, 4, 3, 2, 1].map((sequence) => `mails #${sequence}`))
      await open('')
      await link('1 retrying').click()
      await link('Delayed 31 1 retrying, 30 postponed').waitFor()
      await page.locator('.jobs tbody tr').first().getByText('The shop is down').waitFor()
      await open('')
      await link('Paused, 3 waiting').click()
      await jobs().toEqual(['orders #2', 'orders #24', 'orders #46'])
      await link(/^Waiting 3 oldest: \d+ /).waitFor()
      expect(await page.locator('main').innerText()).not.toContain('66')
    })

    test('the list has trouble first, and the keyboard sorts it, searches it and opens a consumer', async () => {
      await logIn('admin', 'consumers')
      const names = () => texts('.consumers tbody tr:nth-child(-n + 5) th > a')
      await names().toEqual(['sender', 'sender', 'caller', 'mixed', 'printer'])
      expect(await page.locator('.consumers tbody tr').count()).toBe(50)
      await button('Consumer').press('Enter')
      await names().toEqual(['caller', 'fair', 'idle-0', 'idle-1', 'idle-2'])
      await page.keyboard.press('Enter')
      await names().toEqual(['sender', 'sender', 'printer', 'patient', 'mixed'])
      await page.getByLabel('Search consumers').pressSequentially('POLLS pat')
      await names().toEqual(['patient'])
      await page.getByRole('row', { name: /^patient polls OK 0 31 delayed/ }).waitFor()
      await link('patient').press('Enter')
      await button('Show more').press('Enter')
      await jobs().toHaveLength(31)
      await link(/^Delayed/).focus()
      await page.keyboard.press('Tab')
      await page.keyboard.press('Enter')
      await page.getByText('No job is running.').waitFor()
    })

    test('the page of a consumer has its busiest tenants, and asks for no other consumer', async () => {
      const lists: string[] = []
      page.on(
        'request',
        (request) => request.url().includes('/v1/cursors') && lists.push(request.url()),
      )
      await logIn('admin', 'consumers/fair?of=hooks')
      await link('Busiest tenant acme 1 running, 2 waiting').click()
      await texts('.busiest tbody tr').toEqual(['acme1 of 12', '(no tenant)1 of 10', 'tiny1 of 10'])
      expect(lists.filter((url) => !url.includes('consumer='))).toEqual([])
      await open('consumers/nobody?of=hooks')
      await page.getByText('no consumer with this name').waitFor()
    })

    test('a caller with few rights sees counts, but no content, no other consumer and only the button that it may use', async () => {
      await logIn('narrow', '')
      await texts('.attention a.badge').toEqual(['1 dead letter'])
      await link('1 dead letter').click()
      await page.getByText('you need the permission read for their dead-letter topic').waitFor()
      // Its permission admin allows it to change the default hold, but neither a pause nor a retry.
      await texts('main button').toEqual(['Hold events', 'Release events'])
      await open('consumers/fair?of=hooks&show=busiest')
      await page.getByText("you need the permission read for the consumer's topics").waitFor()
      await link('Scheduled –').click()
      await page.getByText('To see these jobs, you need the permission read').waitFor()
      await open('consumers/sender?of=mails')
      await page.getByText('To see this consumer, you need the permission').waitFor()
      await open('database')
      await page
        .getByText(
          database ? 'you need the permission admin for all topics' : 'keeps the log alone',
        )
        .waitFor()
      expect(await page.locator('main').innerText()).not.toContain('127.0.0.1')
    })

    const looks = [
      ['light', 1280],
      ['dark', 360],
    ] as const

    // In CI, each store gets one of the two.
    test.for(runsAll ? looks : [looks[store === 'PostgreSQL' ? 1 : 0]])(
      'has no serious barriers, %s and %i pixels wide',
      async ([colorScheme, width]) => {
        await page.emulateMedia({ colorScheme })
        await page.setViewportSize({ width, height: 700 })
        await logIn('admin', '')
        await page.evaluate(axe.source)
        const places = {
          '': '.attention a.badge',
          'consumers?search=s': '.consumers',
          'consumers/sender?of=texts': '.jobs',
          'consumers/sender?of=texts&show=scheduled': '.scheduled',
          'consumers/fair?of=hooks&show=busiest': '.busiest',
          'consumers/idle-0?of=idle': 'section .empty',
          'topics/orders?at=seq:60': 'main:has(.cursors) tr[aria-current]',
          ...(database && { database: '.checks' }),
        }
        for (const [place, part] of Object.entries(places)) {
          await open(place)
          await page.locator(part).first().waitFor()
          const { violations } = await page.evaluate<axe.AxeResults>('axe.run()')
          const serious = violations.filter(({ impact }) =>
            ['serious', 'critical'].includes(impact!),
          )
          const found = serious.map(({ id, nodes }) => [id, nodes[0]!.html])
          const fits = await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)
          expect({ place, found, fits }).toEqual({ place, found: [], fits: true })
        }
      },
    )

    test('Retry all, Pause and Resume change only this consumer', async () => {
      await logIn('admin', 'consumers/sender?of=mails')
      const act = async (name: string, confirmation = name) => {
        await button(name).click()
        await page.getByRole('dialog').getByRole('button', { name: confirmation }).click()
      }
      await act('Retry all', 'Retry')
      await texts('.counts b').toEqual(['0', '0', '0', '30', '0'])
      await page.getByRole('main').getByText('no worker is running').waitFor()
      await act('Pause')
      await page.getByText('The consumer is paused').waitFor()
      const [other] = await log.cursors({ topic: 'texts' })
      expect([other!.failed, other!.paused]).toEqual([2, undefined])
      await act('Resume')
      await page.getByRole('main').getByText('no worker is running').waitFor()
    })

    test('Retry now ends the delay of one job, and Retry all now those of all', async () => {
      await log.append('pings', ['one', 'two', 'three'])
      for await (const { event, postpone } of log.consumer('pings', 'pinger')) {
        await postpone(later)
        if (event.sequence === 3) break
      }
      const waiting = () =>
        expect.poll(
          async () =>
            (await log.describeConsumer('pings', 'pinger')).delayed
              .filter(({ nextAttemptAt }) => nextAttemptAt.getTime() > Date.now() + 60_000)
              .map(({ sequence }) => sequence),
          { timeout: waitMs },
        )
      const confirm = (name: string) =>
        page.getByRole('dialog', { name }).getByRole('button', { name: 'Retry now' }).click()
      await logIn('admin', 'consumers/pinger?of=pings&show=delayed')
      await button('Retry now').nth(1).click()
      await confirm('Retry pings #2 now?')
      await waiting().toEqual([1, 3])
      await button('Retry all now').click()
      await confirm('Retry 3 delayed jobs now?')
      await waiting().toEqual([])
    })

    test('Discard all leaves the dead letters of others, and those that come after the click', async () => {
      await fail('faxes', 'sender', 30)
      await fail('cards', 'sender', 1)
      await logIn('admin', 'consumers/sender?of=faxes')
      await button('Discard all').click()
      const dialog = page.getByRole('dialog', { name: 'Discard 30 failed jobs?' })
      await dialog.waitFor()
      await fail('faxes', 'sender', 1)
      await texts('.counts .failed b').toEqual(['31'])
      await dialog.getByRole('button', { name: 'Discard' }).click()
      await jobs().toEqual(['faxes #31'])
      const failed = async (topic: string) => (await log.cursors({ topic }))[0]!.failed
      expect(await Promise.all(['faxes', 'cards', 'texts'].map(failed))).toEqual([1, 1, 2])
    })

    test('the page of a consumer lists the scheduled jobs of its topics, and runs one', async () => {
      await log.schedule('tweets', 'Soon', { key: 'teaser', delayMs: later.delayMs / 2 })
      await log.schedule('bills', 'For others', { key: 'bill', ...later })
      await log.append('tweets', 'Hello')
      for (const consumer of [
        log.consumer(['texts', 'tweets'], 'poster'),
        log.consumer({ prefix: 'tw' }, 'counter'),
      ]) {
        for await (const { event, ack } of consumer) {
          await ack()
          if (event.topic === 'tweets') break
        }
      }
      const keys = () => texts('.scheduled td:nth-child(3)')
      await logIn('admin', 'consumers/counter?of=*:tw&show=scheduled')
      await keys().toEqual(['teaser'])
      await open('consumers/poster?of=*::texts:tweets')
      await link(/^Scheduled 2 next: in /).click()
      await keys().toEqual(['teaser', 'greeting'])
      await button('Run now').first().click()
      await page.getByRole('dialog').getByRole('button', { name: 'Run' }).click()
      await texts('.counts b').toEqual(['0', '0', '0', '1', '1'])
      expect(await log.scheduled('tweets')).toEqual([])
    })

    test('a topic leads to its holder, which shows its losses after a release', async () => {
      await log.append('faxes', ['sent', 'one', 'two'])
      for await (const { ack } of log.consumer('faxes', 'faxer', { hold: true })) {
        await ack()
        break
      }
      await logIn('admin', 'topics/faxes')
      await link('faxer').click()
      await button('Release events').click()
      await button('Release').click()
      await button('Hold events').waitFor()
      expect(await log.trim('faxes', { before: 4 })).toMatchObject({ count: 3 })
      await open('')
      await link('2 jobs lost').click()
      await page.getByText('2 unfinished jobs, the last').waitFor()
    })

    test('a topic lists its cursors, and a plain one has a position and a lag, but no jobs', async () => {
      await log.append('rates', ['one', 'two', 'three'])
      await log.cursor('rates', 'report').commit((await log.seek('rates', 1))!)
      await log.cursor({ prefix: 'rat' }, 'wide', { hold: true }).seek('start')
      for await (const { ack } of log.consumer('rates', 'worker')) {
        await ack()
        break
      }
      // A move does not make a plain cursor of a consumer.
      await log.cursor('rates', 'worker').seek(3)
      await logIn('admin', 'topics/rates')
      // The holders come first, and a consumer holds its unfinished events by default.
      await texts('.cursors td.number').toEqual(['3 events', '1 event', '2 events'])
      await page
        .getByRole('row', { name: /^wide of rat\* Holds events before the first/ })
        .waitFor()
      await link('report').click()
      await texts('.consumer .preview').toEqual(['two', 'three'])
      await texts('.actions button').toEqual(['Move', 'Hold events'])
      const text = await page.locator('main').innerText()
      expect(text).toMatch(/Position\s+after #1, continues from .*\s+Lag\s+2 events/)
      expect(text).not.toMatch(/job|worker/i)
      await link(/^after #1/).click()
      await texts('[aria-current] .preview').toEqual(['two'])
      await link('wide').click()
      await texts('.consumer .preview').toEqual(['one', 'two', 'three'])
      await open('consumers?search=rates')
      await page.getByRole('row', { name: /^report .* plain cursor Move$/ }).waitFor()
      await link('worker').click()
      await page.getByRole('main').getByText('no worker is running').waitFor()
      await open('topics/idle')
      await button('Show more').click()
      await texts('.cursors td.number').toHaveLength(104)
    })

    if (store !== 'PostgreSQL') return

    test('the page Database replaces Cluster, has no password, and tells of an outage', async () => {
      const answer = page.waitForResponse(/v1\/database/)
      await logIn('admin', '')
      expect(await (await answer).text()).not.toContain(password)
      await page.getByLabel('Main').getByRole('link', { name: 'Database' }).click()
      await page
        .getByRole('row', { name: /^schema OK The schema 'goethe' has version \d/ })
        .waitFor()
      await page.getByRole('row', { name: /^rights OK/ }).waitFor()
      expect(await link('Cluster').count()).toBe(0)
      expect(await page.content()).not.toContain(password)
      await database!.stop()
      await page.getByRole('row', { name: /^database Problem The server cannot reach/ }).waitFor()
      await open('')
      await page
        .getByLabel('Needs attention')
        .getByText('cannot reach its database')
        .first()
        .waitFor()
    })
  },
)
