// The console while its database stops or fails over, and behind a pooler.
import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { pipeline } from 'node:stream'
import { describe, expect, onTestFinished, test } from 'vitest'
import { Pgbouncer, hasPgbouncer } from '../../packages/postgres/tests-support/pgbouncer'
import { PostgresServer, hasPostgres } from '../../packages/postgres/tests-support/postgres-server'
import { promote, startStandby, synchronous } from '../../packages/postgres/tests-support/standby'
import { hasChromium } from './chromium'
import { ConsoleServer } from './console-server'

/** Disposes of it after the test's pages have closed. */
function kept<Part extends AsyncDisposable>(part: Part): Part {
  onTestFinished(async () => await part[Symbol.asyncDispose]())
  return part
}

/** One address for whichever server is the primary, as a cloud provides it. */
async function addressOf(primary: () => PostgresServer): Promise<string> {
  const forwarder = createServer((socket) => {
    pipeline(socket, connect(primary().port, '127.0.0.1'), socket, () => undefined)
  })
  await once(kept(forwarder).listen(0, '127.0.0.1'), 'listening')
  return `postgres://postgres@127.0.0.1:${(forwarder.address() as AddressInfo).port}/postgres`
}

describe.skipIf(!hasChromium || !hasPostgres)(
  'the console on PostgreSQL',
  { timeout: 300_000 },
  () => {
    test('the first page counts no topics while the database is stopped, and recovers', async () => {
      const database = kept(await PostgresServer.start())
      const server = kept(await ConsoleServer.start(database.address))
      await server.log.append('orders', 'one')
      const user = await server.visit('scheduled')
      await user.page.getByText('There are no scheduled events').waitFor()
      await database.stop()
      await user.page.getByRole('link', { name: 'Topics' }).click()
      await user.page.locator('main:has(h1:text-is("Topics")) > .problem').waitFor()
      expect(await user.page.locator('main').textContent()).not.toMatch(/0 topics|no topics/)
      await database.resume()
      await user.assertTexts('.pager span').toEqual(['1 topic'])
    })

    test('a live view and an action go on after a failover, and no event is missing', async () => {
      const first = kept(await PostgresServer.start([synchronous]))
      const standby = kept(await startStandby(first))
      let primary = first
      const server = kept(await ConsoleServer.start(await addressOf(() => primary)))
      await server.log.append('orders', 'old')
      const user = await server.visit('topics/orders')
      await Promise.all([user.page.waitForRequest(/follow=true/), user.button('Live').click()])
      await server.log.append('orders', 'before')
      await user.assertTexts('.preview').toEqual(['before'])
      await first.stop('crash')
      await promote(standby)
      primary = standby
      await server.log.append('orders', 'after')
      await user.button('Append').click()
      await user.dialog.getByLabel('Payload').fill('typed')
      await user.confirm('Append')
      await user.assertOutcome('success', /^Appended/)
      await user.assertTexts('.preview').toEqual(['typed', 'after', 'before'])
      await user.page.getByText('Following new events').waitFor()
    })

    test.skipIf(!hasPgbouncer)(
      'behind a pooler, it follows events, and retries a failed job',
      async () => {
        const pooler = kept(await Pgbouncer.start(kept(await PostgresServer.start()), 'postgres'))
        const server = kept(await ConsoleServer.start(pooler.address))
        const user = await server.visit('topics/mails')
        await Promise.all([user.page.waitForRequest(/follow=true/), user.button('Live').click()])
        await server.log.append('mails', 'hello')
        await user.assertTexts('.preview').toEqual(['hello'])

        await using worker = server.log.consumer('mails', 'mailer', { maxAttempts: 1 })
        const deliveries = worker[Symbol.asyncIterator]()
        await (await deliveries.next()).value.nack({ error: 'No address' })
        const again = deliveries.next()
        await user.open('consumers/mailer?of=mails')
        await user.button('Retry all').click()
        await user.confirm('Retry')
        await user.assertOutcome('success', /^1 dead letter went back/)
        await (await again).value.ack()
        await user.page.getByText('No job has failed for good').waitFor()
      },
    )
  },
)
