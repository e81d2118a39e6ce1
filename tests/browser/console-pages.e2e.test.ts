// Drives the console's address, fields, refreshes and layout in a real browser.
import { EventLog } from '@goethe/core'
import type { Caller } from '@goethe/server'
import { MemoryLevel } from 'memory-level'
import { beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { hasChromium } from './chromium'
import { type ConsoleHost, hostConsole, waitMs } from './console-host'
import { ConsoleUser } from './console-user'
import { manualClock } from '@goethe/core/testing'
import { appendAt } from '../../packages/core/conformance/arrivals.js'

const range = (first: number, last: number): string[] =>
  Array.from({ length: last - first + 1 }, (_, at) => String(first + at))

const longName = 'x'.repeat(200)

describe.skipIf(!hasChromium)('the pages of the console', () => {
  let log: EventLog
  let host: ConsoleHost
  let caller: true | Caller
  let user: ConsoleUser

  beforeAll(async () => {
    const store = new MemoryLevel()
    {
      const clock = manualClock(new Date())
      await using earlier = await EventLog.open(store, { clock })
      // Each event has the number of its hour since the beginning of 19 April 2026 in UTC.
      for (let hour = 0; hour < 400; hour++) {
        const event = { payload: String(hour), tags: hour % 10 === 0 ? ['region:eu'] : [] }
        await appendAt(
          { log: earlier, clock },
          new Date(Date.UTC(2026, 3, 19, hour)),
          'hours',
          event,
        )
      }
      await earlier.append('hooks', 'one')
      for await (const { nack } of earlier.consumer('hooks', 'caller')) {
        await nack({ error: 'The shop is down', delayMs: 86_400_000 })
        break
      }
    }
    await store.open()
    log = await EventLog.open(store)
    await log.append(longName, range(1, 30))
    for await (const { event, nack } of log.consumer(longName, longName, {
      maxAttempts: 1,
      deadLetter: 'failed',
    })) {
      await nack({ error: `The address of customer ${event.sequence} does not exist` })
      if (event.sequence === 30) break
    }
    host = await hostConsole(log, () => caller)
    return host.close
  })
  beforeEach(async () => {
    caller = true
    user = new ConsoleUser(await host.context.newPage())
    return () => user.leave()
  })

  const assertRows = () => user.assertTexts('.events .preview')
  const field = (name: string) => user.page.locator(`[name=${name}]`)
  const chooseZone = (zone: string) => user.page.getByLabel('Time zone').selectOption(zone)

  async function assertCounts(count: number): Promise<void> {
    await user.assertTexts('.facts div:first-child dd').toEqual([String(count)])
    await user
      .assertTexts('figcaption')
      .toEqual(count ? [expect.stringMatching(`^${count} events?,`)] : [])
  }

  test('the address keeps the page of each list', async () => {
    await user.open('topics/hours?at=seq:101')
    await assertRows().toEqual(range(3, 102).toReversed())
    for (const first of [103, 203]) {
      await user.button('Newer').click()
      await assertRows().toEqual(range(first, first + 99).toReversed())
    }
    await user.page.reload()
    await assertRows().toEqual(range(203, 302).toReversed())
    await user.page.goBack()
    await assertRows().toEqual(range(103, 202).toReversed())
    for (const [place, button, first] of [
      ['topics/failed', 'Next', 11],
      [`consumers/${longName}?of=${longName}`, 'Older', 5],
    ] as const) {
      const assertFirstJob = () =>
        user.assertTexts('.jobs tr:first-child td.name > a').toEqual([`${longName} #${first}`])
      await user.open(place)
      await user.button(button).click()
      await assertFirstJob()
      await user.page.reload()
      await assertFirstJob()
    }
  })

  test('the fields take and show times in the chosen zone, also after a drag on the chart', async () => {
    await log.cursor('hours', 'report').seek('start')
    await user.open('topics/hours?order=oldest')
    await chooseZone('Europe/Berlin')
    await field('from').fill('2026/04/20')
    await field('to').fill('2026/4/20 3:00')
    await field('at').fill('2026/04/20 01:00')
    await user.button('Show').click()
    await assertRows().toEqual(['22', '23', '24'])
    await user.assertTexts('[aria-current] .preview').toEqual(['23'])
    expect(await field('from').inputValue()).toBe('2026-04-20 00:00:00')

    await user.button('All times').click()
    await user.page.getByRole('img', { name: /^400 events/ }).waitFor()
    const chart = (await user.page.locator('.chart .u-over').boundingBox())!
    await user.page.mouse.move(chart.x + chart.width / 4, chart.y + 20)
    await user.page.mouse.down()
    await user.page.mouse.move(chart.x + chart.width / 3, chart.y + 20, { steps: 4 })
    await user.page.mouse.up()
    await user.button('All times').waitFor()
    const from = new URLSearchParams(user.page.url().split('?')[1]).get('from')!
    const inBerlin = new Date(from).toLocaleString('sv-SE', { timeZone: 'Europe/Berlin' })
    await expect.poll(() => field('from').inputValue()).toBe(inBerlin)

    await user.open('consumers/report?of=hours')
    await user.button('Move').click()
    await user.assertPreview(
      'Continue at',
      '2026/04/20',
      /that of 2026-04-20 00:00:00. It never gets 22 events/,
    )
    await user.confirm('Cancel')
    await chooseZone('UTC')
  })

  test('the chart says that it ignores the type and the tags', async () => {
    await user.open('topics/hours?tags=region:eu')
    await assertRows().toHaveLength(40)
    await user
      .assertTexts('figcaption')
      .toEqual([expect.stringMatching(/^The chart ignores Type and Tags. .* 400 events/)])
  })

  test('rows, counts and the chart follow actions, live events and the changes of others', async () => {
    await log.append('news', 'one')
    await user.open('topics/news')
    await user.button('Append').click()
    await user.dialog.getByLabel('Payload').fill('two')
    await user.confirm('Append')
    await user.assertOutcome('success', /^Appended/)
    await assertRows().toEqual(['two', 'one'])
    await assertCounts(2)
    await log.append('news', 'three')
    await user.returnToTab()
    await assertRows().toEqual(['three', 'two', 'one'])

    await Promise.all([user.page.waitForRequest(/follow=true/), user.button('Live').click()])
    await log.append('news', ['four', 'five'])
    await assertRows().toEqual(['five', 'four'])
    await assertCounts(5)
    await log.trim('news', { before: 5 })
    await user.returnToTab()
    await assertRows().toEqual(['five'])
    await assertCounts(1)

    await log.deleteTopic('news')
    await user.returnToTab()
    await user.page.getByText('No event is stored under this name').waitFor()
    await user.assertTexts('.facts, figure, .events').toEqual([])
  })

  test('an open row stays while new events arrive', async () => {
    await log.append('busy', 'first')
    await user.open('topics/busy')
    await user.page.locator('.events button').click()
    await user.button('Copy payload').waitFor()
    await log.append('busy', range(1, 150))
    await user.returnToTab()
    await assertCounts(151)
    await assertRows().toEqual(['first'])
    await user.page.locator('.events [aria-expanded]').click()
    await assertRows().toHaveLength(100)
  })

  test.for(['selected', 'scrolled to'])(
    'a row that is %s stays while new events arrive',
    async (way) => {
      await log.append(way, range(1, 100))
      await user.open(`topics/${way}`)
      const cell = user.page.locator('.events .preview').nth(way === 'selected' ? 0 : 60)
      await (way === 'selected' ? cell.selectText() : cell.scrollIntoViewIfNeeded())
      // The browser reports a scroll with its next frame.
      await user.page.evaluate(() => new Promise(requestAnimationFrame))
      await log.append(way, range(101, 200))
      await user.returnToTab()
      await user.button('Newer').waitFor()
      await assertRows().toEqual(range(1, 100).toReversed())
      await user.page.evaluate(() => (getSelection()!.removeAllRanges(), scrollTo(0, 0)))
      await assertRows().toEqual(range(101, 200).toReversed())
    },
  )

  test('a page with an open row shows redactions and trims', async () => {
    await log.append('read', ['one', { payload: 'secret', tags: ['user:1'] }, 'three'])
    await user.open('topics/read')
    await user.page.locator('.events [aria-expanded]').first().click()
    await log.redact('read', { match: { tags: ['user:1'] }, reason: 'Asked' })
    await log.trim('read', { before: 2 })
    await user.returnToTab()
    await assertRows().toEqual(['three', 'Redacted Asked'])
    await user.assertTexts('.pager').toEqual([])
    expect(await user.page.locator('.details').count()).toBe(1)
    await log.trim('read', { before: 'end' })
    await user.returnToTab()
    await assertRows().toEqual([])
  })

  test('an open row stays in the live view', async () => {
    await log.append('stream', 'before')
    await Promise.all([
      user.page.waitForRequest(/follow=true/),
      user.open('topics/stream?live=yes'),
    ])
    await log.append('stream', 'first')
    await user.page.locator('.events [aria-expanded]').click()
    await user.button('Copy payload').waitFor()
    await log.append('stream', range(1, 250))
    await user.page.getByText('New rows wait').waitFor()
    await assertRows().toEqual(['first'])
    await user.page.locator('.events [aria-expanded]').click()
    await assertRows().toEqual(range(51, 250).toReversed())
  })

  test('an open row and a dialog stay while more jobs fail', async () => {
    async function fail(last: number): Promise<void> {
      for await (const { event, nack } of log.consumer('failing', 'job', { maxAttempts: 1 })) {
        await nack({ error: 'No address' })
        if (event.sequence === last) break
      }
      await user.returnToTab()
    }
    const assertJobs = () => user.assertTexts('.jobs td.name > a')
    await log.append('failing', range(1, 31))
    await fail(1)
    await user.open('consumers/job?of=failing')
    await user.button('Details').click()
    await user.button('Copy payload').waitFor()
    await fail(2)
    await user.page.getByText('New rows wait').waitFor()
    await assertJobs().toEqual(['failing #1'])
    await user.button('Details').click()
    await assertJobs().toEqual(['failing #2', 'failing #1'])
    await user.button('Discard').last().click()
    await fail(31)
    await assertJobs().toHaveLength(25)
    await user.confirm('Discard')
    await user.assertOutcome('success', /^Discarded failing #1.$/)
  })

  test('a dialog closes when the user goes to another page', async () => {
    await user.open('topics')
    await user.page.goto('#/topics/hooks')
    await user.button('Trim').click()
    await user.dialog.waitFor()
    await user.page.goBack()
    await user.assertTexts('dialog').toEqual([])
  })

  test('the first page follows new events also after a visit to an older one', async () => {
    await log.append('turned', range(1, 150))
    await user.open('topics/turned')
    await user.button('Older').click()
    await user.button('Newer').click()
    await user.page.waitForURL(/turned$/)
    await assertRows().toEqual(range(51, 150).toReversed())
    await log.append('turned', '151')
    await user.returnToTab()
    await assertRows().toEqual(range(52, 151).toReversed())
  })

  test('the page of all events follows appends and redactions', async () => {
    await log.append('all', { type: 'Seen', payload: 'secret', tags: ['user:2'] })
    await user.open('events?type=Seen')
    await assertRows().toEqual(['secret'])
    await log.append('all', { type: 'Seen', payload: 'new' })
    await user.returnToTab()
    await assertRows().toEqual(['new', 'secret'])
    await log.redact('all', { match: { tags: ['user:2'] }, reason: 'Asked' })
    await user.returnToTab()
    await assertRows().toEqual(['new', 'Redacted Asked'])
  })

  test('a retention waits for the present limits, and keeps those that the user leaves alone', async () => {
    await log.append('kept', 'one')
    await log.setRetention('kept', { ageMs: 86_400_000 })
    await user.page.route(/v1\/topics\/kept($|\/removal-preview)/, (route) =>
      route.fulfill({ status: 502 }),
    )
    await user.open('topics/kept')
    await user.button('Retention').click()
    await user.dialog.getByText('The present retention is unknown').waitFor()
    expect(await user.button('Keep everything').isDisabled()).toBe(true)
    await user.assertPreview('Number of events', '1000', /is unknown/)
    expect(await user.button('Set').isDisabled()).toBe(true)
    await user.page.unrouteAll()
    await user.confirm('Set')
    await user.assertOutcome('success', /keeps at most/)
    expect((await log.describe('kept')).retention).toEqual({ ageMs: 86_400_000, count: 1000 })
  })

  test('a preview that fails does not keep its earlier count', async () => {
    await log.append('stale', range(1, 10))
    await user.open('topics/stale')
    await user.button('Retention').click()
    await user.assertPreview('Number of events', '100', /^This removes no event/)
    await user.page.route('**/v1/topics/stale/removal-preview?*', (route) =>
      route.fulfill({ status: 502 }),
    )
    await user.returnToTab()
    await user.assertTexts('dialog .warning').toEqual([expect.stringMatching(/is unknown.* 502/)])
  })

  test('a retention by size counts no event of a batch that stays', async () => {
    await log.append('batch', range(100, 199))
    await user.open('topics/batch')
    await user.button('Retention').click()
    await user.assertPreview('Size', '30 B', /^This removes no event/)
  })

  test('a trim without a count removes no event that arrives after its warning', async () => {
    await log.append('unseen', range(1, 10))
    caller = { name: 'keeper', grants: [{ topics: 'unseen', rights: ['admin'] }] }
    await user.open('topics/unseen')
    await user.button('Trim').click()
    await user.assertPreview('Remove events before', 'end', /is unknown/)
    await user.dialog.locator('.dangerous:enabled').waitFor()
    await user.confirmAfter('Remove', () => log.append('unseen', 'later'))
    await user.assertOutcome('success', /^Removed 10 events.$/)
  })

  test('the list of topics refreshes only the rows on the screen, and none during an outage', async () => {
    for (const name of range(10, 59)) await log.append(`many-${name}`, 'one')
    await user.open('topics?search=many-')
    const assertNumbers = () => user.assertTexts('.topics tbody td:nth-child(2)')
    await assertNumbers().toEqual(Array(50).fill('1'))
    for (const name of ['many-10', 'many-59']) await log.append(name, 'two')
    await user.returnToTab()
    await assertNumbers().toEqual(['2', ...Array<string>(49).fill('1')])
    await user.page.getByRole('link', { name: 'many-59' }).scrollIntoViewIfNeeded()
    await assertNumbers().toEqual(['2', ...Array<string>(48).fill('1'), '2'])

    const paths: string[] = []
    await user.page.route(/\/v1\/topics(\?|\/many-59$)/, (route) => {
      paths.push(new URL(route.request().url()).pathname)
      return route.abort()
    })
    await user.returnToTab()
    await expect.poll(() => paths.length, { timeout: waitMs }).toBeGreaterThan(1)
    expect(new Set(paths)).toEqual(new Set(['/v1/topics']))
  })

  test('the list of topics refreshes', async () => {
    await log.append('list/a', 'one')
    await user.open('topics?search=list/')
    const assertCells = () => user.assertTexts('.topics tbody :is(th, td:nth-child(2))')
    await assertCells().toEqual(['list/a', '1'])
    await log.append('list/a', 'two')
    await log.append('list/b', 'one')
    await user.returnToTab()
    await assertCells().toEqual(['list/a', '2', 'list/b', '1'])
  })

  test('an emptied topic has a live view, which says how many events it has dropped', async () => {
    await log.append('emptied', 'gone')
    await log.trim('emptied', { before: 'end' })
    await user.open('topics/emptied')
    await Promise.all([user.page.waitForRequest(/follow=true/), user.button('Live').click()])
    await user.button('Pause').click()
    await log.append('emptied', range(1, 300))
    await user.page.getByText('300 new events since the pause').waitFor()
    await user.button('Pause').click()
    await assertRows().toEqual(range(101, 300).toReversed())
    await user.page.getByText('keeps only the newest 200 of 300 new events').waitFor()
  })

  test('a delayed job says why a restart has dropped its error', async () => {
    await user.open('consumers/caller?of=hooks')
    await user
      .assertTexts('.jobs .error')
      .toEqual([expect.stringContaining('a restart or an erasure has dropped it')])
  })

  test('a page recovers if each of its requests fails once', async () => {
    const failed = new Set<string>()
    await user.page.route(/\/v1\/|workflows\.js/, (route) => {
      const { pathname } = new URL(route.request().url())
      const isFirst = !failed.has(pathname)
      failed.add(pathname)
      return isFirst ? route.abort() : route.continue()
    })
    await user.open('topics/hooks')
    await assertRows().toEqual(['one'])
    await assertCounts(1)
    await user.assertTexts('.cursors th a:first-child').toEqual(['caller'])
    await user.page.goto('#/workflows')
    await user.page.getByText('There are no runs.').waitFor()
    await user.assertTexts('[role=alert]').toEqual([])
  })

  test('a caller who may not read hears that a loss is unknown, and then what has happened', async () => {
    await log.append('blind', range(1, 10))
    await log.cursor('blind', 'reader').seek(3)
    // The caller may not see this cursor.
    await log.cursor(['blind', 'secret'], 'audit', { hold: true }).seek('start')
    caller = { name: 'keeper', grants: [{ topics: 'blind', rights: ['admin', 'consume'] }] }
    await user.open('consumers/reader?of=blind')
    await user.button('Move').click()
    await user.assertPreview('Continue at', 'now', /^It never gets up to 8 events/)
    await user.assertPreview('Continue at', '#5', /It never gets 2 events.$/)
    await user.open('topics/blind')
    await user.button('Retention').click()
    await user.assertPreview(
      'Age',
      '1h',
      /is unknown, and may be all of them. Missing permission 'read'/,
    )
    await user.confirm('Cancel')
    await user.button('Trim').click()
    await user.assertPreview('Remove events before', 'end', /is unknown/)
    await user.confirm('Remove')
    await user.assertOutcome('problem', /^Removed 0 events. \(hidden\) holds the rest/)

    caller = { name: 'keeper', grants: [{ topics: 'blind', rights: ['admin', 'read'] }] }
    await user.open('topics/blind')
    await user.button('Trim').click()
    await user.assertPreview(
      'Remove events before',
      'end',
      /^This removes no event. \(hidden\) holds 10/,
    )
  })

  test('a retention by size counts a large loss', async () => {
    await log.append('large', Array<string>(500).fill('x'.repeat(10_000)))
    await user.open('topics/large?type=None')
    await user.button('Retention').click()
    await user.assertPreview('Size', '2 MB', /^This removes (29\d|300) events of 500/)
  })

  test('a row with deeply nested JSON opens', async () => {
    const payload = `${'['.repeat(50_000)}1${']'.repeat(50_000)}`
    await log.append('deep', payload)
    await user.open('topics/deep')
    await user.page.locator('.events button').click()
    const shown = (await user.page.locator('.details pre').textContent())!.replaceAll(/\s/g, '')
    expect(shown).toMatch(/^\[{45000,}…?$/)
    expect(await user.page.locator('.details').textContent()).toContain('only the first 50,000')
  })

  test.for([1280, 360])('fields, dialogs and errors have room at %i pixels', async (width) => {
    const overflowOf = (selector: string) =>
      user.page.locator(selector).evaluate((one) => one.scrollWidth - one.clientWidth)
    await user.page.setViewportSize({ width, height: 700 })
    await user.open('topics/hours?tags=region:eu&type=OrderWasPlacedAgain')
    for (const name of ['tags', 'type']) expect(await overflowOf(`[name=${name}]`)).toBe(0)
    for (const [place, actions] of [
      [`topics/${longName}`, ['Append', 'Retention', 'Trim', 'Delete']],
      [
        `consumers/${longName}?of=${longName}`,
        ['Retry all', 'Discard all', 'Pause', 'Move', 'Retry'],
      ],
    ] as const) {
      await user.open(place)
      for (const action of actions) {
        await user.button(action).first().click()
        await user.dialog.waitFor()
        expect([action, await overflowOf('dialog')]).toEqual([action, 0])
        await user.confirm('Cancel')
      }
      expect([place, await overflowOf('html')]).toEqual([place, 0])
    }
    expect((await user.page.locator('.jobs .error').first().boundingBox())!.width).toBeGreaterThan(
      200,
    )
  })
})
