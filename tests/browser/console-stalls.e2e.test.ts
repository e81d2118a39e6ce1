// What the console says about work that waits, with workers that connect through the server.
import type { Client } from '@goethe/client'
import { EventLog } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { type Definitions, type Run, workflows } from '@goethe/workflows'
import { MemoryLevel } from 'memory-level'
import { beforeAll, describe, expect, test } from 'vitest'
import { copyLog } from '../../packages/core/conformance/support'
import { PostgresServer, hasPostgres } from '../../packages/postgres/tests-support/postgres-server'
import { hasChromium } from './chromium'
import { ConsoleServer } from './console-server'

const dayMs = 86_400_000
const minuteMs = 60_000

const waitAs = (name: string) => async (run: Run) => {
  await run.step(name, () => true)
  await run.waitFor('paid', { types: ['Paid'], tags: [run.id] })
}

/** A server has the real clock, so only a restore can give it an event that has waited for two minutes. */
async function restoreWaitingEvent(log: Client): Promise<void> {
  const clock = manualClock(new Date(Date.now() - 2 * minuteMs))
  await using source = await EventLog.open(new MemoryLevel(), { clock })
  await source.append('sales', 'waits')
  await copyLog(source, log)
}

describe.skipIf(!hasChromium).each(['a directory', ...(hasPostgres ? ['PostgreSQL'] : [])])(
  'waiting work in the console on %s',
  (store) => {
    let server: ConsoleServer
    let log: Client

    beforeAll(async () => {
      const database = store === 'PostgreSQL' ? await PostgresServer.start() : undefined
      server = await ConsoleServer.start(database?.address)
      log = server.log
      await restoreWaitingEvent(log)
      return async () => {
        await server[Symbol.asyncDispose]()
        await database?.[Symbol.asyncDispose]()
      }
    }, 200_000)

    const release = (topic: string, definitions: Definitions) =>
      workflows(log, definitions, {
        topic,
        watch: ['payments'],
        onError: () => undefined,
        onFailure: () => undefined,
      })

    /** Starts a run, and lets a worker do all that is due. */
    async function work(topic: string, definitions: Definitions, id: string): Promise<void> {
      const flows = release(topic, definitions)
      await using worker = await flows.work()
      await flows.start(Object.keys(definitions)[0]!, id)
      await worker.idle()
    }

    test('a run whose workflow no worker has says so, also on the first page', async () => {
      await work('gone', { order: waitAs('pack') }, 'orphan')
      await using _worker = await release('gone', { other: () => true }).work()
      await log.append('payments', { type: 'Paid', tags: ['orphan'] })
      const user = await server.visit('workflows/orphan?topic=gone')
      const reason = "lacks version 1 of the workflow 'order'"
      await user.page.getByText(reason).waitFor()
      await user.assertTexts('.facts .state').toEqual(['Suspended'])
      await user.assertTexts('.title button').toEqual(['Cancel'])
      await user.open('')
      await user.page.locator('.attention').getByText(reason).waitFor()
      await user.open('workflows/orphan?topic=gone')
      await user.button('Cancel').click()
      await user.dialog.getByLabel('End it at once').check()
      await user.confirm('Cancel the run')
      await user.assertOutcome('success', /^Ended orphan/)
    })

    test('the cancellation of a suspended run says that it waits, and a forced retry lets it go on', async () => {
      await work('changed', { order: waitAs('pack') }, 'held')
      const flows = release('changed', { order: waitAs('wrap') })
      await using _worker = await flows.work()
      await log.append('payments', { type: 'Paid', tags: ['held'] })
      const user = await server.visit('workflows/held?topic=changed')
      await user.assertTexts('.facts .state').toEqual(['Suspended'])
      await user.button('Cancel').click()
      await user.dialog.getByText('the cancellation waits').waitFor()
      await user.confirm('Cancel the run')
      await user.assertOutcome('problem', /The work waits, because the run is suspended/)
      await user.button('Retry').click()
      await user.dialog.getByLabel('Force it').check()
      await user.confirm('Retry')
      await user.assertOutcome('success', /^Forced held/)
      await user.assertTexts('.facts .state').toEqual(['Cancelled'])
    })

    test('a failed undo has the same state in the undos and in the timeline', async () => {
      const definitions = {
        async book(run: Run) {
          await run.step('charge', () => true, { undo: 'refund' })
          throw new Error('Sold out')
        },
        refund: () => Promise.reject(new Error('The bank is down')),
      }
      await work(
        'undos',
        {
          ...definitions,
          refund: (run) => run.step('ask', definitions.refund, { maxAttempts: 1 }),
        },
        'trip',
      )
      const user = await server.visit('workflows/trip?topic=undos')
      await user.assertTexts('.undos .state').toEqual(['Failed'])
      await user.assertTexts('.timeline .state').toEqual(['Completed', 'Failed'])
    })

    test('searches for runs and for scheduled events follow the log', async () => {
      const definitions = { rest: (run: Run) => run.sleep('rest', dayMs) }
      await work('lists', definitions, 'nap-1')
      const user = await server.visit('workflows?topic=lists&workflow=rest')
      await user.assertTexts('.runs tbody th').toEqual(['nap-1'])
      await work('lists', definitions, 'nap-2')
      await user.assertTexts('.runs tbody th').toEqual(['nap-2', 'nap-1'])
      await user.open('scheduled?key=nap-')
      await user.assertTexts('.scheduled tbody tr').toHaveLength(2)
      await work('lists', definitions, 'nap-3')
      await user.assertTexts('.scheduled tbody tr').toHaveLength(3)
    })

    test('the removal of the sweep of a journal says what the event is for', async () => {
      await work('swept', { nothing: () => true }, 'one')
      const user = await server.visit('scheduled?topic=swept&key=sweep')
      await user.button('Remove').click()
      await expect.poll(() => user.dialog.innerText()).toContain('remove its finished runs')
    })

    test('the first page shows a projection whose process has ended, after a minute', async () => {
      const instance = { id: '1', isRunning: false }
      await log.reportProjection('sales', 'totals', { version: 1, state: 'ok', instance })
      const user = await server.visit('projections')
      await user.page.getByRole('row', { name: /^totals .* Not running/ }).waitFor()
      await user.page.clock.setSystemTime(Date.now() + 1.1 * minuteMs)
      await user.open('')
      await user.assertTexts('.attention li').toContain('totals, a projectionStalled')
    })

    test('a cursor of a prefix shows the lag that it reports itself', async () => {
      for (const topic of ['shop-1', 'shop-2'])
        await log.append(
          topic,
          ['Paid', 'Seen', 'Seen', 'Paid'].map((type) => ({ type })),
        )
      const cursor = log.cursor({ prefix: 'shop-' }, 'books', { match: { types: ['Paid'] } })
      await cursor.commit((await log.seek('shop-1', 1))!)
      expect(await cursor.lag()).toBe(3)
      const user = await server.visit('topics/shop-1')
      await user.assertTexts('.cursors td.number').toEqual(['3 events'])
      await user.page.getByRole('link', { name: 'books' }).click()
      await user
        .assertTexts('.consumer .facts')
        .toEqual([expect.stringMatching(/Lag3 events.*Not passed yet7 events/)])
    })

    test('Discard all sends one request for many dead letters', async () => {
      const count = 120
      await log.append('faxes', Array.from({ length: count }, String))
      const failures: Promise<unknown>[] = []
      for await (const { nack } of log.consumer('faxes', 'sender', { maxAttempts: 1 })) {
        if (failures.push(nack({ error: 'Busy' })) < count) continue
        await Promise.all(failures)
        break
      }
      const user = await server.visit('consumers/sender?of=faxes')
      const posts: string[] = []
      user.page.on('request', (request) => request.method() === 'POST' && posts.push(request.url()))
      await user.button('Discard all').click()
      await user.confirm('Discard')
      await user.assertOutcome('success', /^Discarded 120 failed jobs/)
      expect(posts).toHaveLength(1)
      expect((await log.cursors({ topic: 'faxes' }))[0]).not.toHaveProperty('failed')
    })
  },
)
