/** Trims and retention do not hide from a scheduled event what its `unless` looks for. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConflictingEvents } from '../src/contract/api/append-api.js'
import { assertEqual } from './assert.js'
import type { Suite } from './suite.js'
import { assertSound, copyLog } from './support.js'

const delayMs = 86_400_000
const paid = (order: number) => ({ type: 'Paid', tags: [`order:${order}`] })
const isPaid = (order: number) => ({ types: ['Paid'], tags: [`order:${order}`] })

export function preventedEventTests({ group, test }: Suite): void {
  group('schedule: unless after a trim', () => {
    for (const [kind, topic, unlessOf] of [
      ['its own topic', 'orders', (order) => ({ match: isPaid(order) })],
      ['a prefix', 'timers', (order) => ({ in: { prefix: 'ord' }, match: isPaid(order) })],
      [
        'all topics',
        'timers',
        (order) => ({ in: '*', match: [{ types: ['Cancelled'] }, isPaid(order)] }),
      ],
      [
        'a list',
        'timers',
        (order) => ({
          in: ['orders', 'other'],
          match: [{ ...isPaid(order), types: ['Cancelled'] }, isPaid(order)],
        }),
      ],
    ] satisfies [string, string, (order: number) => ConflictingEvents][]) {
      test(`only the prevented event goes, with a condition on ${kind}`, async ({ log }) => {
        const schedule = (order: number) =>
          log.schedule(topic, 'expired', { key: `${order}`, delayMs, unless: unlessOf(order) })
        await log.append('orders', paid(1))
        for (const order of [1, 2, 3]) await schedule(order)
        await log.append('orders', paid(2))
        await log.trim('orders', { before: 'end' })
        assertEqual(await keysOf(log), ['3'])
        await assertSound(log)
      })
    }

    test('it covers events that were scheduled after the first trim', async ({ log }) => {
      await log.schedule('orders', 'plain', { key: 'plain', delayMs })
      for (const order of [1, 2]) {
        const unless = { in: 'orders', match: isPaid(order) }
        await log.schedule(`timers-${order}`, 'expired', { key: 'expire', delayMs, unless })
        await log.append('orders', paid(order))
        await log.trim('orders', { before: 'end' })
        assertEqual(await keysOf(log), ['plain'])
      }
    })

    for (const [removal, remove] of Object.entries({
      'a trim': (log) => log.trim('orders', { before: 'end' }),
      'a deletion': (log) => log.deleteTopic('orders'),
      'a deletion with conditions': async (log) => {
        const lastId = (await log.describe('orders')).last.id
        await log.deleteTopic('orders', { lastId, ifUnused: true })
      },
    } satisfies Record<string, (log: EventLogApi) => Promise<unknown>>)) {
      const keepsRecurring = removal === 'a deletion'
      test(`${removal} drops one-time ${keepsRecurring ? 'but no' : 'and'} recurring events`, async ({
        log,
      }) => {
        for (const order of [1, 2]) {
          const unless = { in: 'orders', match: isPaid(order) }
          await log.schedule('mails', 'x', { key: `once-${order}`, delayMs, unless })
          await log.schedule('mails', 'x', { key: `again-${order}`, everyMs: delayMs, unless })
        }
        await log.append('orders', paid(1))
        await remove(log)
        const kept = [...(keepsRecurring ? ['again-1'] : []), 'again-2', 'once-2']
        assertEqual((await keysOf(log)).sort(), kept)
        await assertSound(log)
      })

      test(`${removal} keeps an event whose condition finds one in another topic`, async ({
        log,
      }) => {
        await log.append('order-payments', paid(1))
        await log.append('orders', paid(2))
        const selectors = { list: ['order-payments', 'orders'], prefix: { prefix: 'ord' } }
        for (const [key, topics] of Object.entries(selectors)) {
          const unless = { in: topics, match: isPaid(1) }
          await log.schedule('mails', 'x', { key, everyMs: delayMs, unless })
        }
        await remove(log)
        assertEqual((await keysOf(log)).sort(), ['list', 'prefix'])
      })
    }

    test('a recurring event stays while the event that it finds does', async ({ log }) => {
      const unless = { match: isPaid(2) }
      await log.schedule('orders', 'x', { key: 'again', everyMs: delayMs, unless })
      await log.append('orders', [paid(1), paid(2)])
      await log.trim('orders', { before: 2 })
      assertEqual(await keysOf(log), ['again'])
    })

    test('an event stays if it asks for other events', async ({ log }) => {
      const { lastId: after } = await log.append('orders', paid(1))
      const match = isPaid(1)
      await log.schedule('orders', 'x', { key: 'later', delayMs, unless: { match, after } })
      await log.schedule('other', 'x', { key: 'other', delayMs, unless: { match } })
      await log.trim('orders', { before: 'end' })
      assertEqual((await keysOf(log)).sort(), ['later', 'other'])
    })

    test(
      'retention drops it too, and a standby still takes the next backup',
      { needs: ['inProcess', 'transfer'] },
      async (subject) => {
        const { log } = subject
        const standby = await subject.another()
        await log.setRetention('orders', { count: 1 })
        await log.schedule('orders', 'expired', { key: '1', delayMs, unless: { match: isPaid(1) } })
        await log.append('orders', [paid(1), paid(2)])
        await copyLog(log, standby.log)
        for (const one of [subject, standby]) {
          await one.inProcess.enforceRetention()
          assertEqual(await keysOf(one.log), [])
        }
        await log.append('orders', paid(3))
        await copyLog(log, standby.log)
        assertEqual((await standby.log.describe('orders')).last.sequence, 3)
      },
    )
  })
}

async function keysOf(log: EventLogApi): Promise<string[]> {
  return (await log.scheduled('*')).map(({ key }) => key)
}
