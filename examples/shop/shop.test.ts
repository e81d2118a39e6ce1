import { EventLog } from 'goethe/core'
import { type ManualClock, manualClock } from 'goethe/testing'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test, vi } from 'vitest'
import { createApi } from './api.ts'
import { type ShopLog, topic, withEvents } from './events.ts'
import { levelTable } from './level-table.ts'
import { startMailer } from './mailer.ts'
import { listOrders } from './order-list.ts'
import { addCopies, cancel, pay, place } from './shop.ts'
import { failOnWarnings } from '../snippets/fail-on-warnings.js'

failOnWarnings()

const lotte = 'lotte@example.com'
const order = { id: '17', customer: lotte, item: 'faust', copies: 2 }
let clock: ManualClock
let log: ShopLog

beforeEach(async () => {
  clock = manualClock()
  log = withEvents(await EventLog.open(new MemoryLevel(), { clock }))
  await addCopies(log, { item: 'faust', copies: 3, cents: 1250 })
  return () => log.close()
})

test('sells no copy twice, however many customers order at once', async () => {
  const orders = Array.from({ length: 30 }, (_, id) =>
    place(log, { ...order, id: String(id), copies: 1 }),
  )
  const refusals = (await Promise.allSettled(orders)).filter(({ status }) => status === 'rejected')
  const soldOut = { reason: { message: 'Copies of faust that are left: 0' } }
  expect(refusals).toMatchObject(Array(27).fill(soldOut))
})

test('sells the copies of a cancelled order again, but not under its id', async () => {
  await place(log, { ...order, copies: 3 })
  await cancel(log, '17')
  await expect(place(log, order)).rejects.toThrow('Order 17 was placed before')
  expect(await place(log, { ...order, id: '18' })).toMatchObject({ id: '18', cents: 2500 })
})

test('takes the right money for an order, once', async () => {
  await place(log, order)
  await expect(pay(log, '17', 250)).rejects.toThrow('Order 17 costs 2500 cents')
  const results = await Promise.allSettled([pay(log, '17', 2500), pay(log, '17', 2500)])
  expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'rejected'])
  await expect(cancel(log, '17')).rejects.toThrow('Order 17 is paid')
})

test('cancels an order that is not paid within a day', async () => {
  await place(log, order)
  await pay(log, '17', 2500)
  await place(log, { ...order, id: '18', copies: 1 })
  clock.advance(86_400_000)
  const match = { types: ['OrderCancelled'] } as const
  const expired: string[] = []
  for await (const { data } of log.read(topic, { match, follow: true, limit: 1 }))
    expired.push(data.id)
  expect(expired).toEqual(['18'])
  await expect(pay(log, '18', 1250)).rejects.toThrow('Order 18 is cancelled')
})

test('lists the orders of a customer, and refuses wrong requests', async () => {
  const table = levelTable(new MemoryLevel())
  await place(log, order)
  await place(log, { ...order, id: '18', copies: 1 })
  await pay(log, '17', 2500)
  await listOrders(log, table).catchUp()
  const api = createApi(log, table)
  expect((await api.inject(`/orders?customer=${lotte}`)).json()).toEqual([
    { ...order, cents: 2500, status: 'paid' },
    { ...order, id: '18', copies: 1, cents: 1250, status: 'placed' },
  ])
  expect((await api.inject('/orders?customer=werther@example.com')).json()).toEqual([])
  expect((await api.inject('/orders?customer=werther')).statusCode).toBe(400)
})

test('mails its customers when they order and when they pay', async () => {
  const mails: string[] = []
  const { consumer } = startMailer(log, ({ to, subject }) => mails.push(`${to}: ${subject}`))
  await place(log, order)
  await pay(log, '17', 2500)
  await consumer.idle()
  await consumer.close()
  expect(mails).toEqual([`${lotte}: Please pay 2500 cents`, `${lotte}: Thank you`])
})

test('sets a mail aside that fails 100 times, and sends the others', async () => {
  await place(log, { ...order, customer: 'nobody@example.com', copies: 1 })
  await place(log, { ...order, id: '18' })
  const sent: string[] = []
  const printed = vi.spyOn(console, 'error').mockReturnValue()
  const { consumer } = startMailer(log, ({ to }) => {
    if (to !== lotte) throw new Error('Unknown address')
    sent.push(to)
  })
  for (let attempt = 1; attempt <= 100; attempt++) {
    await consumer.idle()
    clock.advance(60_000) // The mailer waits for up to a minute before each retry.
  }
  await consumer.close()
  printed.mockRestore()

  expect(sent).toEqual([lotte])
  const [failed] = await log.read('shop/dead-letters').toArray()
  expect(failed?.tags).toContain('order:17')
  expect(failed?.metadata).toMatchObject({ deadLetter: { consumer: 'mailer', attempts: 100 } })
})
