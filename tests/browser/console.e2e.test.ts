// Drives the console in a real browser, against a server with real events and what goes wrong with them.
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Client, connect } from '@goethe/client'
import axe from 'axe-core'
import { chromium, type Browser, type Page } from 'playwright-core'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { commitLines } from '../../packages/cli/tests-support/commits'
import { resultOf, startGoethe } from '../../packages/cli/tests-support/goethe-process'
import { LocalCluster, hasEtcd } from '../cluster/local-cluster'
import { type ServerProcess, startServerProcess } from '../server/server-process'
import { chromiumOptions, hasChromium } from './chromium'
import { hasNginx, siteOf, startNginx } from './nginx-process'

/** Only a hang should reach this limit. */
const waitMs = 60_000

describe.skipIf(!hasChromium)('the console', () => {
  let folder: string
  let server: ServerProcess
  let log: Client
  let browser: Browser
  let page: Page
  /** What went wrong in the page. */
  let problems: string[]

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'goethe-console-'))
    server = await startServerProcess({ args: ['--disk-reserve-bytes', '0'] })
    log = connect(server.address)
    const file = join(folder, 'commits.ndjson')
    // The tests read one topic, and only list the others.
    const lines = commitLines(Infinity).filter(
      (line, at) => at % 20 === 0 || line.includes('"google/leveldb"'),
    )
    await writeFile(file, lines.join('\n'))
    const fields = ['--topic-field', 'source', '--time-field', 'time', '--type-field', 'type']
    const imported = startGoethe(['import', file, ...fields], { GOETHE_SERVER: server.address })
    expect(await resultOf(imported)).toMatchObject({ code: 0 })
    browser = await chromium.launch(chromiumOptions)
  })
  afterAll(async () => {
    await browser.close()
    await log.close()
    await server[Symbol.asyncDispose]()
    await rm(folder, { recursive: true })
  })
  beforeEach(async () => {
    page = await newPage()
    return () => page.close()
  })

  async function newPage(options: Parameters<Browser['newPage']>[0] = {}): Promise<Page> {
    const fresh = await browser.newPage(options)
    fresh.setDefaultTimeout(waitMs)
    problems = []
    fresh.on('pageerror', ({ message }) => problems.push(message))
    fresh.on('console', (message) => {
      if (message.text().includes('Content Security Policy')) problems.push(message.text())
    })
    return fresh
  }

  async function open(place: string, { url }: { url: string } = server): Promise<void> {
    await page.goto(`${url}/#/${place}`)
  }

  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const confirm = (name: string) => page.getByRole('dialog').getByRole('button', { name }).click()

  test('lists topics, finds one, and shows its events', async () => {
    await open('')
    await page.getByRole('link', { name: 'fastify/fastify' }).waitFor()
    await page.getByLabel('Search topics').fill('GOOGLE/')
    await page.getByText('1 topic', { exact: true }).waitFor()
    await page.getByRole('link', { name: 'google/leveldb' }).click()
    await page.getByRole('img', { name: /^444 events, with a peak of \d+ at 20/ }).waitFor()
    const rows = page.locator('.events tbody tr')
    await rows.nth(99).waitFor()
    expect(await rows.count()).toBe(100)
    expect(await rows.first().textContent()).toContain('444dev.git.commit')
    await button('Older').click()
    await page.getByText('344', { exact: true }).waitFor()
    await page.locator('.events button').first().click()
    await page.getByText('"source": "google/leveldb"').waitFor()
    expect(problems).toEqual([])
  })

  test('a range of the chart and a filter choose events, and the address keeps both', async () => {
    await open('topics/google%2Fleveldb')
    const chart = (await page.locator('.chart .u-over').boundingBox())!
    await page.mouse.move(chart.x + 10, chart.y + 20)
    await page.mouse.down()
    await page.mouse.move(chart.x + chart.width / 4, chart.y + 20, { steps: 4 })
    await page.mouse.up()
    await button('All times').waitFor()
    expect(new URL(page.url()).hash).toMatch(/from=2011-.*to=201\d-/)
    await page.getByLabel('Type').fill('nothing')
    await button('Show').click()
    await page.getByText('There are no such events.').waitFor()
    expect(new URL(page.url()).hash).toContain('type=nothing')
    await page.goBack()
    await page.locator('.events tbody tr').first().waitFor()
    await button('All times').click()
    await page.getByRole('img', { name: /^444 events/ }).waitFor()
    await page.mouse.click(chart.x + chart.width / 2, chart.y + 20)
    await page.waitForFunction(() => location.hash.includes('at='))
    await page.locator('.events [aria-current]').waitFor()
    expect(new URL(page.url()).hash).toMatch(/at=201[5-9]-/)
  })

  test('follows new events, and loses none while it is paused', async () => {
    await log.append('live', 'before')
    await open('topics/live')
    await button('Live').click()
    await page.getByText('Waiting for the next event').waitFor()
    // The page gets only the events that are appended after it has connected.
    let count = 0
    const newest = async () => (await page.locator('.events .preview').allTextContents())[0]
    const appendAndLook = async () => {
      await log.append('live', `event ${++count}`)
      return newest()
    }
    await expect.poll(appendAndLook, { interval: 300 }).toMatch(/^event /)
    await expect.poll(newest).toBe(`event ${count}`)
    await button('Pause').click()
    await log.append('live', ['second', 'third'])
    await page.getByText('2 new events since the pause').waitFor()
    await button('Pause').click()
    await page.getByText('third').waitFor()
  })

  test('shows the dead letter of a consumer, and gives it back', async () => {
    await log.append('mails', [{ type: 'Invoice', payload: 'one' }, { payload: 'two' }])
    const options = { maxAttempts: 1, deadLetter: 'mails-failed' }
    let count = 0
    for await (const delivery of log.consumer('mails', 'mailer', options)) {
      if (count === 0) await delivery.nack({ error: 'The address does not exist' })
      else await delivery.ack()
      if (++count === 2) break
    }
    await open('consumers/mailer?of=mails')
    await page.getByRole('cell', { name: 'The address does not exist' }).waitFor()
    const shown = () => page.locator('.counts b').allTextContents()
    await expect.poll(shown, { timeout: waitMs }).toEqual(['1', '0', '0', '0', '0'])
    await page.getByRole('link', { name: 'mails-failed' }).click()
    await button('Retry all').click()
    await page.getByText('handle them again').waitFor()
    await confirm('Retry')
    await page.getByRole('heading', { name: 'Dead letters' }).waitFor({ state: 'detached' })
    for await (const { event, ack } of log.consumer('mails', 'mailer', options)) {
      expect(event.text()).toBe('one')
      await ack()
      break
    }
  })

  test('shows workers and retrying events, and settles single dead letters', async () => {
    await log.append('hooks', ['kept', 'discarded', 'retried'])
    const options = { maxAttempts: 1, deadLetter: 'hooks-failed' }
    for await (const { event, nack } of log.consumer('hooks', 'sender', options)) {
      await nack({ error: event.text() })
      if (event.sequence === 3) break
    }
    const row = (name: RegExp) => page.getByRole('row', { name }).last()
    for await (const { nack } of log.consumer('hooks', 'patient')) {
      await nack({ error: 'The shop is down', delayMs: 36_000_000 })
      await open('consumers')
      await row(/^sender hooks Failures 3 failed .* none /).waitFor()
      await row(/^patient hooks Retrying .* 1 Pause/)
        .getByRole('link', { name: '1 delayed' })
        .click()
      await row(/hooks #1 kept 1 in 10 hours .* The shop is down/).waitFor()
      break
    }
    await open('topics/hooks-failed')
    for (const [name, text] of [
      ['Discard', / 1 .* discarded in sender/],
      ['Retry', / 1 .* retried in sender/],
    ] as const) {
      await row(text).getByRole('button', { name }).click()
      await confirm(name)
      await row(text).waitFor({ state: 'detached' })
    }
    await row(/ 1 .* kept in sender/).waitFor()
    for await (const { event } of log.consumer('hooks', 'sender', options)) {
      expect(event.text()).toBe('retried')
      break
    }
    expect(problems).toEqual([])
  })

  test('shows a running job and its limit, and pauses and resumes its consumer', async () => {
    await log.append('films', [{ type: 'Uploaded', payload: 'faust.mp4' }, { payload: 'next' }])
    const limit = { name: 'captions', concurrency: 4, count: 100, perMs: 60_000 }
    const options = { limit, priority: 2, ackTimeoutMs: 600_000 }
    for await (const { ack } of log.consumer('films', 'captioner', options)) {
      await open('consumers')
      const row = page.getByRole('row', { name: /^captioner/ })
      await row.getByRole('link', { name: '1 running' }).click()
      await page.getByRole('row', { name: /^Details ?films #1 Uploaded faust.mp4 1 / }).waitFor()
      await page.getByRole('link', { name: 'captions' }).click()
      await page
        .getByRole('row', {
          name: 'captions 1 of 4 at most 100 per 1m captioner of films priority 2',
        })
        .waitFor()
      await open('consumers')
      for (const [name, state, paused] of [
        ['Pause', 'visible', true],
        ['Resume', 'detached', undefined],
      ] as const) {
        await row.getByRole('button', { name }).click()
        await confirm(name)
        await row.getByText('Paused').waitFor({ state })
        expect((await log.describeConsumer('films', 'captioner')).paused).toBe(paused)
      }
      await ack()
      break
    }
    expect(problems).toEqual([])
  })

  test('leads from the first page to a dead letter, its stack, and the timeline of its tag', async () => {
    const tags = ['clip:7']
    await log.append('clips', { type: 'Cut', tags, payload: 'egmont.mp4' })
    const options = { maxAttempts: 1, deadLetter: 'clips-failed' }
    for await (const { nack } of log.consumer('clips', 'cutter', options)) {
      await nack({ error: new Error('No sound') })
      break
    }
    await log.append('clips', { tags, payload: 'later' })
    await open('')
    await page.getByLabel('Needs attention').getByRole('link', { name: 'cutter' }).click()
    await page
      .getByRole('row', { name: /^Details ?clips #1 Cut clip:7 egmont.mp4 1 .* No sound/ })
      .waitFor()
    await button('Retry').click()
    await page.getByText('Retry clips #1?').waitFor()
    await confirm('Cancel')
    await button('Details').click()
    expect(await page.locator('.stack').textContent()).toMatch(/No sound\n +at .*console\.e2e/)
    const shown = () => page.locator('.events .preview').allTextContents()
    const timeline = ['later', 'Dead letter cutter: Error: No sound egmont.mp4', 'egmont.mp4']
    await page.getByRole('link', { name: 'clip:7' }).first().click()
    await expect.poll(shown, { timeout: waitMs }).toEqual(timeline)
    await open('topics/clips?tags=clip:7&order=oldest')
    await expect.poll(shown, { timeout: waitMs }).toEqual([...timeline].reverse())
    expect(problems).toEqual([])
  })

  test('finds a dead letter among other events', async () => {
    const notes = Array.from({ length: 250 }, () => 'note')
    await log.append('problems', notes)
    await log.append('faxes', 'one')
    const options = { maxAttempts: 1, deadLetter: 'problems' }
    for await (const { nack } of log.consumer('faxes', 'fax', options)) {
      await nack({ error: 'No paper' })
      break
    }
    await log.append('problems', notes)
    await open('topics/problems')
    await page.getByRole('cell', { name: 'No paper in fax' }).waitFor()
    expect(problems).toEqual([])
  })

  test('reads a typed time in the zone that it shows', async () => {
    await log.append('zoned', 'one')
    await log.cursor('zoned', 'tokyo').seek('start')
    await open('topics/zoned')
    await page.getByLabel('Time zone').selectOption('Asia/Tokyo')
    const shown = await page.locator('td.time').innerText()
    await page.getByLabel('From').fill(shown)
    await button('Show').click()
    const inUtc = new Date(`${shown}+09:00`).toISOString().replace('.000', '')
    await page.waitForURL(({ hash }) => hash.includes(`from=${encodeURIComponent(inUtc)}`))
    await button('Trim').click()
    const nextSecond = new Date(Date.parse(`${shown}Z`) + 1000).toISOString().slice(0, 19)
    await page.getByLabel('Remove events before').fill(nextSecond)
    await page.getByRole('dialog').getByText(shown).waitFor()
    await open('consumers')
    await page
      .getByRole('row', { name: /^tokyo/ })
      .getByRole('button', { name: 'Move' })
      .click()
    await page.getByLabel('Continue at').fill(shown)
    await page.getByRole('dialog').getByText(shown).waitFor()
    expect(problems).toEqual([])
  })

  test('shows a projection with its lag and its last error', async () => {
    const { firstId: id } = await log.append('sold', ['one', 'two'])
    const error = { message: 'No price', attempts: 3, event: { topic: 'sold', id, sequence: 1 } }
    await log.reportProjection('sold', 'sales', { version: 1, state: 'retrying', error })
    const instance = { id: '1', isRunning: false }
    await log.reportProjection('sold', 'once', { version: 1, state: 'ok', instance })
    await open('projections')
    await page.getByRole('row', { name: /^sales sold 1 Retrying 2/ }).waitFor()
    await page.getByText('No price').waitFor()
    const link = page.getByRole('link', { name: 'sold #1' })
    expect(await link.getAttribute('href')).toContain(`at=${id}`)
    await page.getByRole('row', { name: /^once sold 1 Not running 2/ }).waitFor()
    expect(problems).toEqual([])
  })

  test('lists scheduled events by their times, runs one and removes it', async () => {
    const tags = ['order:17']
    const unless = { match: { types: ['OrderPaid'], tags } }
    const expired = { type: 'OrderExpired', tags, data: { order: 17, reason: 'not paid' } }
    await log.schedule('orders', expired, { key: 'expire/17', everyMs: 86_400_000, unless })
    await log.schedule('reminders', 'Pay your order', { key: 'remind-17', delayMs: 3_600_000 })
    await open('scheduled')
    await page.getByText('OrderPaid with order:17').waitFor()
    const rows = page.locator('main tbody tr')
    expect(await rows.first().textContent()).toContain('remind-17')
    await page.getByRole('link', { name: 'orders', exact: true }).click()
    await page.getByText('remind-17').waitFor({ state: 'detached' })
    await page.getByText('every 1d').waitFor()
    await button('Run now').click()
    await button('Run').click()
    await page.getByText('expire/17 was appended.').waitFor()
    expect((await log.describe('orders')).count).toBe(1)
    await button('Remove').click()
    await page.getByRole('dialog').getByRole('button', { name: 'Remove' }).click()
    await page.getByText('There are no scheduled events.').waitFor()
    expect((await log.scheduled('*')).map(({ key }) => key)).toEqual(['remind-17'])
    expect(problems).toEqual([])
  })

  test('finds a scheduled event by its key, and its tag leads to no error', async () => {
    const schedule = (user: number) =>
      log.schedule(
        'digests',
        { tags: [`user:${user}`] },
        { key: `digest-${user}`, delayMs: 86_400_000 + user },
      )
    await Promise.all(Array.from({ length: 1200 }, (_, user) => schedule(user)))
    await open('scheduled')
    await page.getByLabel('Key').fill('-1199')
    await page.getByLabel('Key').press('Enter')
    const shown = () => page.locator('.scheduled .labels').allTextContents()
    await expect.poll(shown, { timeout: waitMs }).toEqual(['user:1199'])
    await open('scheduled?topic=digests&key=digest-999')
    await expect.poll(shown, { timeout: waitMs }).toEqual(['user:999'])
    await page.getByText('user:999').click()
    await page.getByText('There are no such events.').waitFor()
    expect(await page.getByRole('alert').count()).toBe(0)
  })

  test('says what a trim and a deletion remove before they do', async () => {
    for (const text of ['one', 'two', 'three']) await log.append('old', text)
    const [, second] = await log.read('old').toArray()
    await open('topics/old')
    await button('Trim').click()
    await page.getByLabel('Remove events before').fill(String(second!.id))
    await page.getByText('This removes 1 event of 3, all before').waitFor()
    await button('Remove').click()
    await expect.poll(async () => (await log.describe('old')).count).toBe(2)

    await button('Delete').click()
    await page.getByText('This deletes the topic with 2 events').waitFor()
    expect(await button('Delete for ever').isDisabled()).toBe(true)
    await page.getByLabel('Type the name of the topic').fill('old')
    await button('Delete for ever').click()
    await page.getByRole('heading', { name: 'Topics' }).waitFor()
    await expect(log.describe('old')).rejects.toMatchObject({ code: 'GOETHE_TOPIC_NOT_FOUND' })
  })

  test('appends an event, and moves a consumer', async () => {
    await log.append('till', ['one', 'two'])
    await log.cursor('till', 'books').seek('start')
    await open('topics/till')
    await button('Append').click()
    const dialog = page.getByRole('dialog')
    await dialog.getByLabel('Tags, separated by spaces').fill('order:17 eu')
    await dialog.getByLabel('Payload').fill('{"item":"Faust"}')
    await dialog.getByRole('button', { name: 'Append' }).click()
    await dialog.waitFor({ state: 'detached' })
    const [last] = await log.read('till', { reverse: true, limit: 1 }).toArray()
    expect(last).toMatchObject({ tags: ['order:17', 'eu'] })
    await open('consumers')
    await page.getByRole('row', { name: /books/ }).getByRole('button', { name: 'Move' }).click()
    await page.getByLabel('Continue at').fill(String(last!.id))
    await page.getByText('It never gets 2 events.').waitFor()
    await page.getByRole('dialog').getByRole('button', { name: 'Move' }).click()
    await expect.poll(() => log.cursor('till', 'books').lag()).toBe(1)
  })

  test.skipIf(!hasNginx)('appends, filters and follows tags with spaces behind nginx', async () => {
    await using nginx = await startNginx(folder, await siteOf('5-operate/console.md', server.url))
    await log.append('shops/us', { tags: ['city:New', 'York'], payload: 'other' })
    await page.goto(`http://${nginx.address}/goethe#/topics/shops%2Fus`)
    await button('Append').click()
    const dialog = page.getByRole('dialog')
    await dialog.getByLabel('Tags').fill('"city:New York" us')
    await dialog.getByLabel('Metadata').fill('{"schemaVersion": 2}')
    await dialog.getByLabel('Payload').fill('wanted')
    await dialog.getByRole('button', { name: 'Append' }).click()
    await dialog.waitFor({ state: 'detached' })
    expect((await log.seek('shops/us', 'end'))?.metadata).toEqual({ schemaVersion: 2 })
    await page.getByLabel('Tags').fill('"city:New York"')
    await button('Show').click()
    const shown = () => page.locator('.events .preview').allTextContents()
    await expect.poll(shown, { timeout: waitMs }).toEqual(['wanted'])
    await button('Live').click()
    const appendAndLook = async () => {
      await log.append('shops/us', { tags: ['city:New York'], payload: 'live' })
      return shown()
    }
    await expect.poll(appendAndLook, { timeout: waitMs }).toContain('live')
    expect(problems).toEqual([])
  })

  test('draws the chart of a log whose index has days, and shows the target of a seek', async () => {
    await using daily = await startServerProcess({
      args: ['--index-interval', '1d', '--disk-reserve-bytes', '0'],
    })
    await using client = connect(daily.address)
    for (const day of [1, 2])
      await client.append('a', 'x', { time: new Date(Date.UTC(2026, 0, day)) })
    await open('topics/a', daily)
    await page.getByRole('img', { name: /^2 events/ }).waitFor()
    const { firstId } = await client.append('a', 'x', { time: new Date('2026-03-01') })
    await client.cursor('a', 'report').seek(new Date('2026-03-01'))
    await page.getByLabel('Time zone').selectOption('Asia/Tokyo')
    await page.reload()
    await page.getByText(/^3 events.*The bars follow UTC/).waitFor()
    const arrival = new Date(Number(firstId / 1_000_000n)).toLocaleString('sv', {
      timeZone: 'Asia/Tokyo',
    })
    await page.getByText(`after #2, continues from ${arrival}`).waitFor()
    expect(await page.locator('.problem').count()).toBe(0)
  })

  test('a long tag stays on one line, so that its beginning comes first', async () => {
    const tag = 'request:e5f8d0c4-536a-40ca-b26e-ec558d4bb752'
    await log.append('ledger', { type: 'Transferred', tags: ['account:a', 'account:b', tag] })
    await open('topics/ledger')
    const shown = page.locator('.events .labels').getByText(tag)
    const lines = await shown.evaluate(
      (span) => new Set([...span.getClientRects()].map(({ top }) => top)).size,
    )
    expect(lines).toBe(1)
    await log.deleteTopic('ledger')
  })

  test('a young topic has a chart, rows that open, tags that filter, and marks of redactions', async () => {
    await log.append(
      'young',
      ['Faust', 'Frau Marthe'].map((name) => ({ tags: [`by:${name}`], payload: 'hello' })),
    )
    await log.redact('young', { match: { tags: ['by:Faust'] }, reason: 'He asked', keepTags: [] })
    await open('topics/young')
    await page.getByRole('img', { name: /^2 events/ }).waitFor()
    await page.getByRole('cell', { name: 'Redacted He asked' }).click()
    await page.getByText('"reason": "He asked"').waitFor()
    await page.getByRole('link', { name: 'by:Frau Marthe' }).click()
    const shown = () => page.locator('.events .preview').allTextContents()
    await expect.poll(shown, { timeout: waitMs }).toEqual(['hello'])
    expect(problems).toEqual([])
  })

  test('names and payloads stay text', async () => {
    const script = '<img src=x onerror="document.title=1"><script>document.title=2</script>'
    const topic = script.replaceAll('/', '')
    await log.append(topic, [{ type: script, tags: [script], payload: script }])
    await open(`topics/${encodeURIComponent(topic)}`)
    await page.getByRole('heading', { name: topic }).waitFor()
    await page.locator('.events .preview').getByText(script).waitFor()
    expect(await page.locator('img, body script').count()).toBe(0)
    expect(await page.title()).toBe(`${topic} – Goethe`)
    await log.deleteTopic(topic)
    expect(problems).toEqual([])
  })

  test.for(['light', 'dark'] as const)('has no serious barriers, %s', async (colorScheme) => {
    await page.close()
    page = await newPage({ colorScheme })
    await log.cursor('google/leveldb', 'backup').seek('start')
    for (const place of [
      'topics',
      'topics/google%2Fleveldb',
      'events',
      'consumers/cutter?of=clips',
      'scheduled',
      'cluster',
    ]) {
      await open(place)
      await page.locator('main table tbody tr, main .empty').first().waitFor()
      if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe.source)
      const { violations } = await page.evaluate<axe.AxeResults>('axe.run()')
      const serious = violations.filter(({ impact }) => ['serious', 'critical'].includes(impact!))
      const found = serious.map(({ id, nodes }) => [id, nodes[0]!.html])
      expect({ place, found }).toEqual({ place, found: [] })
    }
  })

  test('asks for a token, and offers only what its owner may do', async () => {
    const made = await resultOf(startGoethe(['token', '--grant', 'read:google/*', '--json'], {}))
    const { token, name, sha256, grants } = JSON.parse(made.stdout) as Record<string, unknown>
    const config = join(folder, 'goethe.json')
    await writeFile(config, JSON.stringify({ auth: { tokens: [{ name, sha256, grants }] } }))
    await using guarded = await startServerProcess({ args: ['--config', config] })
    await open('', guarded)
    await page.getByLabel('Access token').fill('wrong')
    await button('Log in').click()
    await page.getByText('The server does not accept this token').waitFor()
    await page.getByLabel('Access token').fill(String(token))
    await button('Log in').click()
    await page.getByText('There are no topics yet').waitFor()
    await open('topics/google%2Fleveldb', guarded)
    await page.getByText('No event is stored under this name').waitFor()
    expect(await button('Append').count()).toBe(0)
    await button('Log out').click()
    await page.getByLabel('Access token').waitFor()
    expect(await page.evaluate(() => sessionStorage.length)).toBe(0)
  })

  test.skipIf(!hasEtcd)(
    'a follower shows jobs, and tells who leads a cluster after the leader is gone',
    async () => {
      await using cluster = await LocalCluster.start()
      const leader = await cluster.leader()
      const other = cluster.members.find(({ name }) => name !== leader.name)!
      {
        await using client = connect(leader.address)
        await client.append('jobs', ['fails', 'runs', 'waits'])
        const options = {
          maxAttempts: 1,
          deadLetter: 'failed',
          maxInFlight: 1,
          ackTimeoutMs: 600_000,
        }
        const deliveries = client.consumer('jobs', 'worker', options)[Symbol.asyncIterator]()
        await (await deliveries.next()).value!.nack()
        await deliveries.next()
        await open('consumers/worker?of=jobs&show=waiting', other)
        await page.getByRole('link', { name: /^Running 1/ }).waitFor()
        await button('Retry all').click()
        await confirm('Retry')
        const waiting = () => page.locator('.jobs td.name > a').allTextContents()
        await expect.poll(waiting, { timeout: waitMs }).toEqual(['jobs #1', 'jobs #3'])
      }
      await open('cluster', other)
      await page.getByRole('row', { name: new RegExp(`${leader.name} leads in sync`) }).waitFor()
      await cluster.end(leader.name, 'SIGKILL')
      await page.getByRole('row', { name: /goethe-\d leads in sync/ }).waitFor()
      await page
        .getByRole('row', { name: new RegExp(`${leader.name} follows not heard`) })
        .waitFor()
      await page.getByText(`${leader.name} was not heard from`).first().waitFor()
      expect(problems).toEqual([])
    },
  )
})
