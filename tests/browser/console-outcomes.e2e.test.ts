// Compares the console's dialogs with their effects on runs and schedules, also for a token with few permissions.
import { createHash } from 'node:crypto'
import { type Client, connect } from '@goethe/client'
import { type Run, workflows } from '@goethe/workflows'
import { type Browser, chromium } from 'playwright-core'
import { beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { PostgresServer, hasPostgres } from '../../packages/postgres/tests-support/postgres-server'
import { type ServerProcess, startServerProcess } from '../server/server-process'
import { chromiumOptions, hasChromium } from './chromium'
import { waitMs } from './console-host'
import { ConsoleUser } from './console-user'

const dayMs = 86_400_000
const rights = ['read', 'append', 'consume', 'admin']

/** Each token is its own name. */
const tokens = Object.entries({ admin: ['*'], team: ['mine', 'letters', 'bills'] }).map(
  ([name, topics]) => ({
    name,
    sha256: createHash('sha256').update(name).digest('hex'),
    grants: topics.map((one) => ({ topics: one, rights })),
  }),
)

const refuse = (run: Run) =>
  run.step('ask', () => Promise.reject(new Error('The bank is down')), { maxAttempts: 1 })

const definitions = {
  refuse,
  rest: (run: Run) => run.sleep('rest', dayMs),
  collect: (run: Run) => run.waitFor('paid', { types: ['Paid'], tags: [run.id] }),
  delegate: (run: Run) => run.child('helper', 'rest'),
  expire: (run: Run) =>
    run.waitFor('paid', { types: ['Paid'], tags: [run.id] }, { timeoutMs: dayMs }),
  async tidy(run: Run) {
    try {
      await run.sleep('rest', dayMs)
    } finally {
      await run.child('sweep', 'rest')
    }
  },
  async book(run: Run) {
    await run.step('hold', () => true, { undo: 'rest' })
    throw new Error('Sold out')
  },
  async order(run: Run) {
    await run.step('charge', () => true, { undo: 'refuse' })
    await run.step('ship', () => true, { undo: 'refuse' })
    throw new Error('Sold out')
  },
}

describe.skipIf(!hasChromium).each(['a directory', ...(hasPostgres ? ['PostgreSQL'] : [])])(
  'the outcomes of the console on %s',
  (store) => {
    let server: ServerProcess
    let log: Client
    let browser: Browser
    let user: ConsoleUser

    beforeAll(async () => {
      const database = store === 'PostgreSQL' ? await PostgresServer.start() : undefined
      const args = ['--auth-tokens', JSON.stringify(tokens)]
      server = await startServerProcess(
        database
          ? { args, postgres: `postgres://postgres@127.0.0.1:${database.port}/postgres` }
          : { args: [...args, '--disk-reserve-bytes', '0'] },
      )
      log = connect(server.address, { token: 'admin' })
      browser = await chromium.launch(chromiumOptions)
      return async () => {
        await browser.close()
        await log.close()
        await server[Symbol.asyncDispose]()
        await database?.[Symbol.asyncDispose]()
      }
    })
    beforeEach(async () => {
      user = new ConsoleUser(await browser.newPage({ baseURL: `${server.url}/` }))
      user.page.setDefaultTimeout(waitMs)
      return () => user.leave()
    })

    async function logIn(token: string): Promise<void> {
      await user.open('cluster')
      await user.page.getByLabel('Access token').fill(token)
      await user.button('Log in').click()
      await user.button('Log out').waitFor()
    }

    async function open(place: string, action: string): Promise<void> {
      await user.open(place)
      await user.button(action).click()
    }

    function journal(topic: string) {
      const options = { topic, watch: ['payments'], onFailure: () => undefined }
      const flows = workflows(log, definitions, options)
      /** Starts these runs, and lets a worker do all that is due. */
      async function work(runs: Record<string, keyof typeof definitions> = {}): Promise<void> {
        await using worker = await flows.work()
        for (const [id, workflow] of Object.entries(runs)) await flows.start(workflow, id)
        await worker.idle()
      }
      return { flows, work }
    }

    test('the timer of a run cannot be removed, and fires early only if the run expects it', async () => {
      const { flows, work } = journal('timers')
      await work({ nap: 'rest', bill: 'collect', boss: 'delegate' })
      await flows.start('rest', 'late', undefined, { delayMs: dayMs })
      await logIn('admin')
      for (const [key, actions] of Object.entries({
        'bill#paid': ['Show the run'],
        'boss#helper': ['Show the run'],
        'late#start': ['Run now', 'Show the run'],
        'nap#rest': ['Run now', 'Show the run'],
      })) {
        await user.open(`scheduled?topic=timers&key=${encodeURIComponent(key)}`)
        await user.assertTexts('td.buttons > *').toEqual(actions)
      }
      await user.button('Run now').click()
      await user.dialog.getByText('This is a timer of the run nap.').waitFor()
      await user.confirm('Run')
      await user.assertOutcome('success', /was appended/)
      await work()
      await user.open('scheduled?topic=timers&key=late')
      await user.page.getByRole('link', { name: 'Show the run' }).click()
      await user.assertTexts('h1').toEqual(['late'])
      expect(await flows.describe('nap')).toMatchObject({ state: 'completed' })
    })

    test('Run now begins a delayed run, and lets a wait time out', async () => {
      const { flows, work } = journal('early')
      await work({ bill: 'expire' })
      await flows.start('refuse', 'late', undefined, { delayMs: dayMs })
      await logIn('admin')
      for (const key of ['bill', 'late']) {
        await open(`scheduled?topic=early&key=${key}`, 'Run now')
        await user.confirm('Run')
        await user.assertOutcome('success', /was appended/)
      }
      await work()
      expect(await flows.describe('bill')).toMatchObject({ state: 'completed' })
      expect(await flows.describe('late')).toMatchObject({ state: 'failed' })
    })

    test('a second Cancel says whether it has cut a clean-up short', async () => {
      const { flows, work } = journal('twice')
      await work({ room: 'tidy' })
      await flows.cancel('room')
      await logIn('admin')
      await open('workflows/room?topic=twice', 'Cancel')
      await user.confirm('Cancel the run')
      await user.assertOutcome('problem', /^Nothing was done, because the last cancellation/)
      await work()
      await open('workflows/room?topic=twice', 'Cancel')
      await user.confirm('Cancel the run')
      await user.assertOutcome('problem', /^Asked room to end/)
      await work()
      expect(await flows.describe('room')).toMatchObject({ state: 'cancelled' })
    })

    test('Remove leaves a new event with the same key, but ends a recurring one that has fired', async () => {
      const fire = async () =>
        log.runScheduled('reminders', (await log.scheduled('reminders'))[0]!.position)
      await log.schedule('reminders', 'first', { key: 'pay', delayMs: dayMs })
      await logIn('admin')
      await open('scheduled?topic=reminders', 'Remove')
      await user.confirmAfter('Remove', async () => {
        await fire()
        await log.schedule('reminders', 'second', { key: 'pay', everyMs: 2 * dayMs })
      })
      await user.assertOutcome('problem', /^pay was scheduled anew meanwhile, and stays/)
      await open('scheduled?topic=reminders', 'Remove')
      await user.confirmAfter('Remove', fire)
      await user.assertOutcome('success', /^pay was removed/)
      expect(await log.scheduled('reminders')).toEqual([])
    })

    test('Cancel says whether the run has ended, and what a worker must still do', async () => {
      const { flows, work } = journal('ends')
      await work({ boss: 'delegate' })
      await flows.start('rest', 'queued')
      await logIn('admin')
      await open('workflows/queued?topic=ends', 'Cancel')
      await user.confirm('Cancel the run')
      await user.assertOutcome('success', /^Ended queued.$/)

      await open('workflows/boss?topic=ends', 'Cancel')
      await user.confirmAfter('Cancel the run', () => flows.cancel('boss'))
      await user.assertOutcome('problem', /^Nothing was done, because boss has begun to end/)
      const { timeline } = await flows.describe('boss')
      expect(timeline.filter(({ type }) => type === 'CancelRequested')).toHaveLength(1)
      await open('workflows/boss?topic=ends', 'Cancel')
      await user.dialog.getByText('a second one cuts that short').waitFor()
      await user.dialog.getByLabel('End it at once').check()
      await user.confirm('Cancel the run')
      await user.assertOutcome('problem', /^Ended boss. .* its open children.* no worker/)
    })

    test('Cancel does not promise to interrupt undos', async () => {
      const { flows, work } = journal('undos')
      await work({ seat: 'book' })
      await logIn('admin')
      await open('workflows/seat?topic=undos', 'Cancel')
      await user.dialog.getByText('a cancellation does not interrupt that').waitFor()
      expect(await user.button('Cancel the run').isDisabled()).toBe(true)
      await open('workflows/seat%2Fhold~undo?topic=undos', 'Cancel')
      await user.confirm('Cancel the run')
      await user.assertOutcome('problem', /is part of an undo, so it goes on/)
      expect(await flows.describe('seat/hold~undo')).toMatchObject({ state: 'waiting' })
    })

    test('a forced retry skips no undo that the user has not seen', async () => {
      const { flows, work } = journal('debts')
      await work({ sale: 'order' })
      await logIn('admin')
      await open('workflows/sale?topic=debts', 'Retry')
      await user.dialog.getByLabel('Force it').check()
      await user.confirmAfter('Retry', async () => {
        await flows.retry('sale', { force: true })
        await work()
      })
      await user.assertOutcome('problem', /^Nothing was done, because somebody has retried/)
      expect((await flows.describe('sale')).undos).toMatchObject([
        { name: 'ship', state: 'skipped' },
        { name: 'charge', state: 'failed' },
      ])
    })

    test('Retry all of a workflow names the tag that limits it', async () => {
      const { flows, work } = journal('shops')
      await flows.start('refuse', 'tagged', undefined, { tags: ['shop:1'] })
      await work({ other: 'refuse' })
      await logIn('admin')
      await open('workflows?topic=shops&state=failed&tag=shop:1', 'Retry all of refuse')
      await user
        .assertTexts('dialog h2')
        .toEqual(['Retry the failed runs of refuse with the tag shop:1?'])
      await user.confirm('Retry 1 run')
      await user.assertOutcome('problem', /^Retried 1 run. The work waits/)
    })

    test('a hold does not bring a deleted cursor back', async () => {
      await log.append('left', ['one', 'two'])
      await log.cursor('left', 'reader').seek(2)
      await logIn('admin')
      await open('consumers/reader?of=left', 'Hold events')
      await user.confirmAfter('Hold', () => log.cursor('left', 'reader').delete())
      await user.assertOutcome('problem', /^Somebody has deleted reader/)
      expect(await log.trim('left', { before: 'end' })).toMatchObject({ count: 2 })
    })

    test('Retry now is no success if it has found no delay', async () => {
      await log.append('hooks', 'one')
      await logIn('admin')
      for await (const { attempt, ack, nack } of log.consumer('hooks', 'caller')) {
        if (attempt === 1) {
          await nack({ delayMs: dayMs })
          await open('consumers/caller?of=hooks&show=delayed', 'Retry now')
          await user.confirmAfter('Retry now', () => log.retryNow('hooks', 'caller'))
          await user.assertOutcome('problem', /^No delay was left to end.$/)
        } else {
          await ack()
          break
        }
      }
    })

    test('Retry all of many dead letters says how many the token may not retry', async () => {
      for (const [topic, count] of Object.entries({ mine: 2, theirs: 101 })) {
        await log.append(topic, Array<string>(count).fill('job'))
        const options = { maxAttempts: 1, deadLetter: 'letters' }
        for await (const { event, nack } of log.consumer(topic, 'mailer', options)) {
          await nack({ error: 'No address' })
          if (event.sequence === count) break
        }
      }
      await logIn('team')
      await open('topics/letters', 'Retry all')
      await user.dialog.getByText('It also stays if you lack the permission admin').waitFor()
      await user.confirm('Retry')
      await user.assertOutcome('problem', /^2 dead letters went back. 101 events did not.* admin/)
    })
  },
)
