// Compares what the console announces and reports with what the log then does, on each kind of deployment.
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { runInThisContext } from 'node:vm'
import { EventLog, type EventLogApi } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { type Browser, type BrowserContext, chromium } from 'playwright-core'
import { beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { bundledMain } from '../../packages/cli/tests-support/goethe-process'
import { copyLog } from '../../packages/core/conformance/support'
import { chromiumOptions, hasChromium } from './chromium'
import { type Deployment, deployments } from './console-deployments'
import { waitMs } from './console-host'
import { ConsoleUser } from './console-user'

const dayMs = 86_400_000
const numbers = (count: number): string[] => Array.from({ length: count }, (_, at) => `${at + 1}`)

interface PrintedEvent {
  readonly topic: string
  readonly sequence: number
  readonly events?: PrintedEvent[]
}

/** Runs commands in a shell, and returns the names of the events that they print. */
async function eventsOfCommands(commands: string): Promise<string[]> {
  const script = `set -e; goethe() { "$NODE" "$MAIN" "$@"; }\n${commands}`
  const main = process.env['GOETHE_TEST_PRECOMPILED_MAIN'] ?? bundledMain
  const env = { PATH: process.env['PATH'], NODE: process.execPath, MAIN: main }
  const { stdout } = await promisify(execFile)('sh', ['-c', script], { env })
  const lines = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as PrintedEvent)
  return lines.flatMap((line) => line.events ?? line).map(nameOf)
}

/** The same for code. It prints the time and the text of each event, so the texts stand for them. */
async function textsOfCode(code: string, log: EventLogApi): Promise<string[]> {
  const texts: string[] = []
  const run = runInThisContext(`async (log, console) => {\n${code}\n}`) as (
    ...given: unknown[]
  ) => unknown
  await run(log, { log: (_time: Date, text: string) => texts.push(text) })
  return texts
}

/** A server has the real clock, so only a restore can give it events that have arrived long ago. */
async function restoreAged(log: EventLogApi): Promise<void> {
  const clock = manualClock()
  await using source = await EventLog.open(new MemoryLevel(), { clock })
  for (const days of [40, 39, 38, 2, 1]) {
    clock.set(new Date(Date.now() - days * dayMs))
    await source.append('aged', `${days} days`)
  }
  await copyLog(source, log)
}

const nameOf = ({ topic, sequence }: PrintedEvent): string => `${topic} #${sequence}`

describe.skipIf(!hasChromium)('the actions of the console', () => {
  let browser: Browser

  beforeAll(async () => {
    browser = await chromium.launch(chromiumOptions)
    return () => browser.close()
  }, 200_000)

  describe.each(deployments)('%s', (_name, start) => {
    let deployment: Deployment
    let log: EventLogApi
    let context: BrowserContext
    let user: ConsoleUser

    beforeAll(async () => {
      const parts: AsyncDisposable[] = []
      deployment = await start((part) => (parts.unshift(part), part))
      log = deployment.log
      context = await browser.newContext({
        baseURL: deployment.url,
        timezoneId: 'Europe/Berlin',
        permissions: ['clipboard-read', 'clipboard-write'],
      })
      context.setDefaultTimeout(waitMs)
      await restoreAged(log)
      return async () => {
        await context.close()
        for (const part of parts) await part[Symbol.asyncDispose]()
      }
    }, 200_000)
    beforeEach(async () => {
      user = new ConsoleUser(await context.newPage())
      return () => user.leave()
    })

    async function open(place: string, action?: string): Promise<void> {
      await deployment.catchUp?.()
      await user.open(place)
      if (action !== undefined) await user.button(action).first().click()
    }

    /** Lets a consumer give up the events of a topic until this sequence. */
    async function fail(topic: string, consumer: string, last: number, deadLetter?: string) {
      for await (const { event, nack } of log.consumer(topic, consumer, {
        maxAttempts: 1,
        deadLetter,
      })) {
        await nack({ error: 'No address' })
        if (event.sequence === last) break
      }
    }

    async function setRetention(topic: string, left: number): Promise<void> {
      await user.confirm('Set')
      await user.assertOutcome('success', /keeps at most/)
      if (deployment.enforceRetention === undefined) return
      await deployment.enforceRetention()
      expect((await log.describe(topic)).count).toBe(left)
    }

    test('a retention refuses a number without a unit, and says what an age, a size and a count remove', async () => {
      await open('topics/aged', 'Retention')
      for (const [label, text] of [
        ['Age', '30'],
        ['Size', '10'],
      ] as const) {
        await user.dialog.getByLabel(label).fill(text)
        await user.dialog
          .getByText(`"${label}" is '${text}', but should be a number with a unit`)
          .waitFor()
        expect(await user.button('Set').isDisabled()).toBe(true)
        await user.dialog.getByLabel(label).fill('')
      }
      // This event is old, but stands behind younger ones.
      await log.append('aged', 'late', { time: new Date(Date.now() - 50 * dayMs) })
      await deployment.catchUp?.()
      await user.assertPreview('Number of events', '1,000', /^This removes no event/)
      await user.assertPreview(
        'Age',
        '30d',
        /^This removes 3 events of 6, all before #4.* are redacted /,
      )
      await setRetention('aged', 3)
      expect((await log.describe('aged')).retention).toEqual({ ageMs: 30 * dayMs, count: 1000 })

      await log.append('imported', 'late', { time: new Date(Date.now() - 50 * dayMs) })
      await open('topics/imported', 'Retention')
      await user.assertPreview('Age', '30d', /no event .* now. Within a day, it removes 1 event /)

      for (const size of [500, 10, 10, 10, 10]) await log.append('sized', 'x'.repeat(size))
      await open('topics/sized', 'Retention')
      await user.assertPreview('Size', '530 B', /^This removes no event/)
      await user.assertPreview('Size', '15 B', /^This removes 3 events of 5, all before #4/)
      await setRetention('sized', 2)
    })

    test('a retention by size counts late events exactly, and says what it stops', async () => {
      await log.append('mixed', Array<string>(270).fill('x'.repeat(100)))
      const time = new Date(Date.now() - 50 * dayMs)
      await log.append('mixed', Array<string>(30).fill('x'.repeat(1000)), { time })
      await open('topics/mixed', 'Retention')
      await user.assertPreview('Size', '30 kB', /^This removes 270 events of 300, all before #271/)
      await user.dialog.getByText(/decide and fold .* workflows refuse .* lift the/).waitFor()
      await setRetention('mixed', 30)
    })

    test('a trim refuses a bare number, and shows the span of time that goes', async () => {
      for (const day of ['2024-03-05', '2024-02-05', '2020-09-30'])
        await log.append('spanned', day, { time: new Date(`${day}T12:00Z`) })
      await open('topics/spanned', 'Trim')
      await user.dialog.getByLabel('Remove events before').fill('3')
      await user.dialog.getByText('-3d for an age in days, or #3 for a sequence').waitFor()
      expect(await user.button('Remove').isDisabled()).toBe(true)
      const span = /^This removes 2 events of 3, all before #3, from 2024-02-05 .* to 2024-03-05 /
      await user.assertPreview('Remove events before', '#3', span)
    })

    test('the cursor of a projection has no Move, and says how to skip an event', async () => {
      await log.append('summed', numbers(2))
      await log.reportProjection('summed', 'sums', { version: 1, state: 'ok' })
      await log.cursor('summed', 'projection-sums', { hold: 'bounded' }).seek('start')
      await deployment.catchUp?.()
      await user.open('consumers/projection-sums?of=summed')
      await user.page.getByText('To skip an event, let apply ignore it').waitFor()
      expect(await user.button('Move').count()).toBe(0)
    })

    test('a retention counts holds', async () => {
      for (const text of ['aa', 'bb', 'cc']) await log.append('bills', text)
      await log.cursor('bills', 'audit', { hold: true }).seek(2)
      await open('topics/bills', 'Retention')
      await user.assertPreview('Size', '1 B', /1 event of 3.* audit holds 1 more event/)
      await setRetention('bills', 2)
    })

    test('a trim by time says that it takes dead letters along, and does so', async () => {
      await log.append('faxes', numbers(2))
      await fail('faxes', 'sender', 2)
      await log.setHold('faxes', 'sender', false)
      await log.trim('faxes', { before: 'end' })
      await open('topics/faxes', 'Trim')
      await user.assertPreview('Remove events before', 'end', /^This removes no event.$/)
      await user.page.getByLabel('Remove events before').fill('2200-01-01')
      await user.page.getByText('not in the future').waitFor()
      expect(await user.button('Remove').isDisabled()).toBe(true)
      await user.assertPreview(
        'Remove events before',
        'now',
        /It removes 2 dead letters.* count as lost/,
      )
      await user.confirm('Remove')
      await expect.poll(async () => (await log.cursors({ topic: 'faxes' }))[0]!.lost).toBe(2)
      expect((await log.describe('faxes/dead-letters')).count).toBe(0)
    })

    test('a trim says which events a hold keeps, and removes no more than it has announced', async () => {
      await log.append(
        'held',
        numbers(10).map((payload) => ({ payload, type: `Type${payload}` })),
      )
      // The first event that this cursor needs is far behind its position.
      await log.cursor('held', 'audit', { hold: true, match: { types: ['Type5'] } }).seek('start')
      await open('topics/held', 'Trim')
      await user.assertPreview(
        'Remove events before',
        'end',
        /^This removes 4 events of 10, .* audit holds 6 more events/,
      )
      await user.confirm('Remove')
      await user.assertOutcome('problem', /^Removed 4 events. audit holds the rest/)
      await user.assertTexts('.events .preview').toEqual(['10', '9', '8', '7', '6', '5'])
      await user.assertTexts('figcaption').toEqual([expect.stringMatching(/^6 events/)])
      expect(await log.trim('held', { before: 'end' })).toMatchObject({ count: 0, heldBy: 'audit' })

      await user.button('Trim').click()
      await user.assertPreview(
        'Remove events before',
        '#7',
        /^This removes no event. audit holds 2 more events/,
      )
      expect(await user.button('Remove').isDisabled()).toBe(true)
      await log.setHold('held', 'audit', false)
      await deployment.catchUp?.()
      await user.assertPreview(
        'Remove events before',
        'end',
        /^This removes 6 events of 6: all of them/,
      )
      await user.page.route('**/trim', async (route) => {
        await log.append('held', 'after the preview')
        await route.continue()
      })
      await user.confirm('Remove')
      await user.assertOutcome('success', /^Removed 6 events.$/)
      await user.assertTexts('.events .preview').toEqual(['after the preview'])
    })

    test('a move counts the events that the consumer never gets, or gets again', async () => {
      await log.append('moved', numbers(10))
      await log.cursor('moved', 'reader').seek(3)
      await open('consumers/reader?of=moved', 'Move')
      for (const text of ['now', '2099/04/20', '#1,000', 'end'])
        await user.assertPreview('Continue at', text, /^This is the end.* It never gets 8 events.$/)
      await user.assertPreview('Continue at', '#5', /It never gets 2 events.$/)
      await user.assertPreview(
        'Continue at',
        'start',
        /It skips no event. It gets up to 2 events again.$/,
      )
      await user.assertPreview('Continue at', 'end', /8 events/)
      await user.confirm('Move')
      await user.assertOutcome('success', /^Moved reader. It never gets 8 events.$/)
      expect(await log.cursor('moved', 'reader').lag()).toBe(0)

      // This consumer has a query and two topics, and has finished an event out of order.
      await log.append(
        'moved-too',
        numbers(6).map((payload, at) => ({ payload, type: at % 2 ? 'Even' : 'Odd' })),
      )
      const options = { match: { types: ['Even'] } }
      for await (const { event, ack, postpone } of log.consumer(
        { prefix: 'moved' },
        'picky',
        options,
      )) {
        await (event.sequence === 2 ? postpone({ delayMs: dayMs }) : ack())
        if (event.sequence === 4) break
      }
      await open('consumers/picky?of=*:moved', 'Move')
      await user.assertPreview('Continue at', 'end', /It never gets 2 events.$/)
    })

    test('a move repeats no job that was finished after its preview, and skips no new one', async () => {
      async function finish(last: number): Promise<void> {
        for await (const { event, ack, postpone } of log.consumer('busy', 'mailer')) {
          await (event.sequence === 2 ? postpone({ delayMs: dayMs }) : ack())
          if (event.sequence === last) break
        }
        await deployment.catchUp?.()
      }
      await log.append('busy', numbers(3))
      await finish(3)
      // The second time, the consumer has finished all events.
      for (const { last, finished, effect } of [
        { last: 8, finished: 6, effect: 'It never gets 1 event.' },
        { last: 13, finished: 13, effect: 'It skips no event.' },
      ]) {
        await open('consumers/mailer?of=busy', 'Move')
        await user.assertPreview('Continue at', 'end', /^This is the end/)
        await user.confirmAfter('Move', async () => {
          await log.append('busy', numbers(5))
          await finish(finished)
        })
        await user.assertOutcome('success', new RegExp(`^Moved mailer. ${effect}$`))
        expect(await log.cursor('busy', 'mailer').lag()).toBe(last - finished)
      }
    })

    test('a move does not bring a deleted cursor back', async () => {
      await log.append('left', numbers(5))
      await log.cursor('left', 'reader').seek(2)
      await open('consumers/reader?of=left', 'Move')
      await user.assertPreview('Continue at', '#4', /It never gets 2 events.$/)
      await user.confirmAfter('Move', async () => {
        await log.cursor('left', 'reader').delete()
        await deployment.catchUp?.()
      })
      await user.assertOutcome('problem', /^Somebody has deleted this consumer.$/)
      expect(await log.cursor('left', 'reader').position()).toBeUndefined()
    })

    test('Retry all sends no more than it has announced, and says why it has sent fewer', async () => {
      await log.append('twice', numbers(8))
      await fail('twice', 'job', 3, 'old-letters')
      await fail('twice', 'job', 5, 'new-letters')
      await open('consumers/job?of=twice', 'Retry all')
      await user.assertTexts('dialog h2').toEqual(['Retry 5 failed jobs?'])
      await user.confirm('Retry')
      await user.assertOutcome(
        'problem',
        /^2 of 5 dead letters went back. The others are in another dead-letter topic/,
      )

      await log.append('more', numbers(5))
      await fail('more', 'job', 2)
      await open('consumers/job?of=more', 'Retry all')
      await user.confirmAfter('Retry', () => fail('more', 'job', 5))
      await user.assertOutcome('problem', /^2 dead letters went back. The work waits/)
      await open('topics/more%2Fdead-letters', 'Retry all')
      await user.assertTexts('dialog p').toEqual([expect.stringMatching(/^3 dead letters will/)])
      await user.confirmAfter('Retry', () => fail('more', 'job', 2))
      await user.assertOutcome('problem', /^3 dead letters went back/)
    })

    test('Retry all and Discard all reach the dead letters of each topic of a prefix or a list', async () => {
      const consumers = { '*:part-': { prefix: 'part-' }, '*::left-1:left-2': ['left-1', 'left-2'] }
      for (const topic of ['part-1', 'part-2', 'left-1', 'left-2']) await log.append(topic, 'bad')
      for (const [name, topics] of Object.entries(consumers)) {
        for (const [action, kind, outcome] of [
          ['Retry', 'problem', /^2 dead letters went back. The work waits/],
          ['Discard', 'success', /^Discarded 2 failed jobs/],
        ] as const) {
          let left = 2
          for await (const { nack } of log.consumer(topics, 'spread', { maxAttempts: 1 })) {
            await nack()
            if (--left === 0) break
          }
          await open(`consumers/spread?of=${encodeURIComponent(name)}`)
          await user.assertTexts('.counts .failed b').toEqual(['2'])
          await user.button(`${action} all`).first().click()
          await user.confirm(action)
          await user.assertOutcome(kind, outcome)
        }
      }
    })

    test('the command below the failed jobs of a prefix lists those of each topic', async () => {
      for (const topic of ['wide-1', 'wide-2']) await log.append(topic, 'bad')
      for await (const { event, nack } of log.consumer({ prefix: 'wide-' }, 'two words')) {
        await nack({ permanent: true })
        if (event.topic === 'wide-2') break
      }
      await open(`consumers/two%20words?of=${encodeURIComponent('*:wide-')}&show=failed`)
      const command = await user.page.getByText('goethe dead-letters').textContent()
      expect(await eventsOfCommands(command!)).toEqual([
        'wide-1/dead-letters #1',
        'wide-2/dead-letters #1',
      ])
    })

    test('the timeline of a tag has the dead letters of each topic of a prefix', async () => {
      for (const topic of ['cart-1', 'cart-2', 'cart-3'])
        await log.append(topic, { tags: ['ada'], payload: topic })
      for await (const { event, ack, nack } of log.consumer({ prefix: 'cart-' }, 'packer')) {
        await (event.topic === 'cart-3' ? ack() : nack({ error: 'No box', permanent: true }))
        if (event.topic === 'cart-3') break
      }
      await open('topics/cart-1?tags=ada')
      await user
        .assertTexts('.events .preview')
        .toEqual(['Dead letter packer: No box cart-1', 'cart-1'])
      await open('topics/cart-3?tags=ada')
      await user.assertTexts('.events .preview').toEqual(['cart-3'])
    })

    test('the live view follows the first event of a topic, and redactions, trims and deletions', async () => {
      const assertRows = () => user.assertTexts('.events .preview')
      await open('topics/fresh')
      await Promise.all([user.page.waitForRequest(/follow=true/), user.button('Live').click()])
      await log.append('fresh', ['one', { payload: 'secret', tags: ['user:1'] }, 'three'])
      await assertRows().toEqual(['three', 'secret', 'one'])
      await user.button('Pause').click()
      await log.redact('fresh', { match: { tags: ['user:1'] }, reason: 'Asked' })
      await assertRows().toEqual(['three', 'Redacted Asked', 'one'])
      await user.button('Pause').click()
      await log.trim('fresh', { before: 3 })
      await assertRows().toEqual(['three'])
      await log.deleteTopic('fresh')
      await assertRows().toEqual([])
      await user.returnToTab()
      await user.page.getByText('No event is stored under this name').waitFor()
      await log.append('fresh', 'again')
      await assertRows().toEqual(['again'])
    })

    test('a retry says which dead letters have stayed, and that no worker is running', async () => {
      await log.append('mails', numbers(2))
      for (const consumer of ['gone', 'sender']) await fail('mails', consumer, 2, 'failed')
      await log.cursor('mails', 'gone').delete()
      await open('topics/failed', 'Retry all')
      await user.confirm('Retry')
      await user.assertOutcome(
        'problem',
        /^2 dead letters went back. 2 dead letters did not. .* no consumer 'gone'/,
      )
      await user.assertTexts('.jobs .error').toEqual(['No addressin gone', 'No addressin gone'])

      await log.append('hooks', 'one')
      for await (const { nack } of log.consumer('hooks', 'caller')) {
        await nack({ error: 'The shop is down', delayMs: dayMs })
        break
      }
      await open('consumers/caller?of=hooks&show=delayed')
      await user.assertTexts('.jobs .error').toEqual(['The shop is down'])
      await user.assertTexts('main .notice').toEqual(['Jobs wait, but no worker is running.'])
      await user.button('Retry now').click()
      await user.confirm('Retry now')
      await user.assertOutcome(
        'problem',
        /^Ended the delay of 1 job. .* no worker is running for caller/,
      )
    })

    test('the copied commands give the rows of the page, with their dead letters', async () => {
      const tags = ["it's $HOME"]
      const append = (topic: string, payload: string) => log.append(topic, { tags, payload })
      await append('-dash', 'a')
      await fail('-dash', 'first', 1, 'letters')
      await append('other', 'not shown')
      await fail('other', 'first', 1, 'letters')
      await append('-dash', 'b')
      await fail('-dash', 'first', 2, 'letters')
      await open(`topics/-dash?from=-1h&tags=${encodeURIComponent(JSON.stringify(tags[0]))}`)
      const letter = (text: string) => `Dead letter first: No address ${text}`
      await user.assertTexts('.events .preview').toEqual([letter('b'), 'b', letter('a'), 'a'])
      const [curl, goethe, code] = [
        await user.copies('curl'),
        await user.copies('goethe'),
        await user.copies('TypeScript'),
      ]
      await append('-dash', 'after the copy')
      const rows = ['-dash #2', '-dash #1', 'letters #3', 'letters #1']
      expect(await Promise.all([curl, goethe].map(eventsOfCommands))).toEqual([rows, rows])
      expect(await textsOfCode(code, log)).toEqual(['b', 'a', 'b', 'a'])
    })

    test('a topic, a consumer and a key may have the name of a step in a path', async () => {
      await log.append('..', numbers(2))
      await log.cursor('..', '.').seek('start')
      await log.schedule('..', 'later', { key: '..', delayMs: dayMs })
      await open('topics/..')
      await user.assertTexts('.events .preview').toEqual(['2', '1'])
      await user.assertTexts('figcaption').toEqual([expect.stringMatching(/^2 events/)])
      expect(await eventsOfCommands(await user.copies('curl'))).toEqual(['.. #2', '.. #1'])
      await user.page.getByRole('link', { name: '.', exact: true }).click()
      await user.button('Move').click()
      await user.assertPreview('Continue at', '#2', /It never gets 1 event.$/)
      await user.confirm('Move')
      await user.assertTexts('.consumer .preview').toEqual(['2'])
      await open('scheduled?topic=..', 'Remove')
      await user.confirm('Remove')
      await user.assertOutcome('success', /^.. was removed/)
      expect(await log.scheduled('..')).toEqual([])
    })
  })
})
