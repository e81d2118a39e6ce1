/** The wait until a consumer has nothing to do. */
import type { RunOptions } from '../src/contract/api/consumer-api.js'
import { assertEqual, assertRejects, assertRejectsWithArgumentError } from './assert.js'
import type { Suite } from './suite.js'
import { abortController, appendTexts, eventsOf, iterate, nextOf, texts } from './support.js'

const silent: RunOptions = { onError: () => undefined }

export function consumerIdleTests({ group, test }: Suite): void {
  group('consumer: idle', () => {
    test('waits for the events, for those that handlers append, and for the acks', async ({
      log,
    }) => {
      await log.append('jobs', [{ type: 'Job', payload: 'a' }, { type: 'Other' }])
      const consumer = log.consumer('*', 'worker', { match: { types: ['Job'] } })
      const seen: string[] = []
      const run = consumer.run(async (event, { ack }) => {
        const text = event.text()
        if (text === 'aa') await ack()
        if (text.length < 3) await log.append('more', { type: 'Job', payload: `${text}a` })
        seen.push(text)
      })
      await consumer.idle()
      assertEqual(seen, ['a', 'aa', 'aaa'])
      assertEqual(await log.cursor('*', 'worker', { match: { types: ['Job'] } }).lag(), 0)
      await consumer.close()
      await run
    })

    test("tells when a consumer from 'end' has begun", async ({ log }) => {
      await appendTexts(log, 'mails', 'old')
      const consumer = log.consumer('mails', 'mailer', { from: 'end' })
      const seen: string[] = []
      const run = consumer.run((event) => void seen.push(event.text()))
      await consumer.idle()
      await appendTexts(log, 'mails', 'new')
      await consumer.idle()
      assertEqual(seen, ['new'])
      await consumer.close()
      await run
    })

    test("covers an append that follows the start from 'end' at once", async ({ log }) => {
      await appendTexts(log, 'mails', 'old')
      for (const [index, topics] of ['mails', '*', ['mails', 'more']].entries()) {
        const consumer = log.consumer(topics, `mailer-${index}`, { from: 'end' })
        const seen: string[] = []
        const run = consumer.run((event) => void seen.push(event.text()))
        await log.append('mails', 'new')
        await consumer.idle()
        await consumer.close()
        await run
        assertEqual(seen, ['new'])
      }
    })

    test('waits for what another instance holds', async ({ log }) => {
      await appendTexts(log, 'mails', 'one')
      const other = log.consumer('mails', 'mailer')
      const delivery = await nextOf(iterate(other))
      const consumer = log.consumer('mails', 'mailer')
      const lag = consumer.idle().then(() => log.cursor('mails', 'mailer').lag())
      for (let turn = 0; turn < 3; turn++) await appendTexts(log, 'other', 'turn')
      await delivery.ack()
      assertEqual(await lag, 0)
      await Promise.all([consumer.close(), other.close()])
    })

    test('changes nothing for the workers, whatever its query and order', async ({ log }) => {
      const worker = log.consumer('orders', 'billing', {
        match: { types: ['Paid'] },
        orderBy: 'topic',
      })
      const deliveries = iterate(worker)
      await log.append('orders', { type: 'Paid' })
      await (await nextOf(deliveries)).ack()
      for (const options of [{}, { match: { types: ['Placed'] }, orderBy: 'customer' }]) {
        const script = log.consumer('orders', 'billing', options)
        await script.idle()
        await script.close()
      }
      await log.append('orders', [{ type: 'Placed' }, { type: 'Paid' }])
      assertEqual((await nextOf(deliveries)).event.sequence, 3)
      await worker.close()
    })

    test('passes over no event and stores no cursor while no worker runs', async ({ log }) => {
      await log.append('orders', { type: 'Paid' })
      for (const topics of ['orders', '*']) {
        const script = log.consumer(topics, 'billing', { match: { types: ['Placed'] } })
        await script.idle()
        await script.close()
      }
      assertEqual(await log.cursors(), [])
      const worker = log.consumer('orders', 'billing')
      assertEqual((await nextOf(iterate(worker))).event.type, 'Paid')
      await worker.close()
    })

    test('with a query, passes over no event behind a retry that was trimmed', async ({ log }) => {
      await log.append('orders', [{ type: 'Paid' }, { type: 'Paid' }])
      const worker = log.consumer('*', 'billing', { hold: false })
      const deliveries = iterate(worker)
      await (await nextOf(deliveries)).nack({ delayMs: 600_000 })
      const second = await nextOf(deliveries)
      await second.ack()
      await worker.close()
      await log.append('orders', { type: 'Paid' })
      await log.trim('orders', { before: second.event.id })
      const before = await log.cursors()
      const script = log.consumer('*', 'billing', { match: { types: ['Placed'] } })
      await script.idle()
      await script.close()
      assertEqual(await log.cursors(), before)
    })

    test('waits for no retry or dead letter outside its query while no worker runs', async ({
      log,
    }) => {
      await log.append('orders', [{ type: 'Paid' }, { type: 'Paid' }, { type: 'Paid' }])
      for (const topics of ['orders', { prefix: 'ord' }]) {
        const worker = log.consumer(topics, 'billing', {
          maxAttempts: 9,
          deadLetter: 'failed',
          inheritProgress: false,
        })
        const deliveries = iterate(worker)
        await (await nextOf(deliveries)).nack({ delayMs: 600_000 })
        await (await nextOf(deliveries)).nack({ permanent: true })
        await worker.close()
        assertEqual((await log.replayDeadLetters('failed')).count, 1)
        const before = await log.cursors()
        const script = log.consumer(topics, 'billing', { match: { types: ['Placed'] } })
        await script.idle({ waitForRetries: true })
        await script.close()
        assertEqual(await log.cursors(), before)
      }
    })

    test('does not wait behind a later retry that its query leaves out', async ({ log }) => {
      await log.append(
        'orders',
        ['Placed', 'Paid'].map((type) => ({ type, tags: ['order:1'] })),
      )
      const worker = log.consumer('orders', 'billing', { orderBy: 'order' })
      await (await nextOf(iterate(worker))).nack({ delayMs: 600_000 })
      await worker.close()
      const script = log.consumer('orders', 'billing', {
        orderBy: 'order',
        match: { types: ['Paid'] },
      })
      await script.idle()
      await script.close()
      assertEqual(await log.cursor('orders', 'billing').lag(), 2)
    })

    test('does not take the cursor from its reader', async ({ log }) => {
      await appendTexts(log, 'mails', 'one', 'two')
      const cursor = log.cursor('mails', 'mailer')
      const [first, second] = await cursor.read().toArray()
      await cursor.commit(first!)
      const script = log.consumer('mails', 'mailer', { match: { types: ['None'] } })
      await script.idle()
      await script.close()
      await cursor.commit(second!)
    })

    test('waits for workers that come and go', async ({ log }) => {
      await appendTexts(log, 'mails', 'one', 'two')
      const script = log.consumer('mails', 'mailer')
      const lag = script.idle().then(() => log.cursor('mails', 'mailer').lag())
      for (let turn = 0; turn < 2; turn++) {
        await appendTexts(log, 'other', 'turn')
        const worker = log.consumer('mails', 'mailer')
        await (await nextOf(iterate(worker))).ack()
        await worker.close()
      }
      assertEqual(await lag, 0)
      await script.close()
    })

    test('stores the start that it names, if the consumer has none', async ({ log }) => {
      await appendTexts(log, 'mails', 'old')
      const consumer = log.consumer('mails', 'mailer', { from: 'end' })
      await consumer.idle()
      await appendTexts(log, 'mails', 'new')
      assertEqual((await nextOf(iterate(consumer))).event.text(), 'new')
      await consumer.close()
    })

    test('waits for retries that are due, and for the dead letter', async ({ log }) => {
      await appendTexts(log, 'mails', 'bad')
      const options = { maxAttempts: 3, deadLetter: 'dead', retryDelayMs: 0 }
      const consumer = log.consumer('*', 'mailer', options)
      const run = consumer.run(() => Promise.reject(new Error('no address')), silent)
      await consumer.idle()
      assertEqual(texts(await eventsOf(log, 'dead')), ['bad'])
      await log.replayDeadLetters('dead')
      await consumer.idle()
      assertEqual(texts(await eventsOf(log, 'dead')), ['bad', 'bad'])
      assertEqual(await log.cursor('*', 'mailer').lag(), 0)
      await consumer.close()
      await run
    })

    test(
      'waits for a later retry only if it is told to',
      { needs: ['clock'] },
      async ({ log, clock }) => {
        await appendTexts(log, 'mails', 'first', 'behind')
        const consumer = log.consumer('mails', 'mailer', { orderBy: 'topic' })
        const sent: string[] = []
        const run = consumer.run(async (event, { attempt, nack }) => {
          if (event.sequence === 1 && attempt < 3) await nack({ delayMs: 500 })
          else sent.push(`${event.text()} ${attempt}`)
        })
        await consumer.idle()
        const all = consumer.idle({ waitForRetries: true }).then(() => [...sent])
        clock.advance(500)
        await consumer.idle()
        assertEqual(sent, [])
        clock.advance(500)
        assertEqual(await all, ['first 3', 'behind 1'])
        await consumer.close()
        await run
      },
    )

    test('rejects when its signal fires or the consumer ends', async ({ log }) => {
      await appendTexts(log, 'mails', 'one')
      const consumer = log.consumer('mails', 'mailer')
      await assertRejectsWithArgumentError(() => consumer.idle({ waitForRetries: 1 as never }))
      const controller = abortController()
      const aborted = assertRejects('GOETHE_ABORTED', consumer.idle({ signal: controller.signal }))
      const closed = assertRejects('GOETHE_CLOSED', consumer.idle())
      controller.abort()
      await aborted
      await consumer.close()
      await closed
      await assertRejects('GOETHE_CLOSED', consumer.idle())
    })
  })
}
