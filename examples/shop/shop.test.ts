import { EventLog } from 'goethe/core'
import { type ManualClock, manualClock } from 'goethe/testing'
import { MemoryLevel } from 'memory-level'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { pay, place } from './decisions.js'
import { levelTable } from './level-table.js'
import { Mailer } from './mailer.js'
import { listOrders } from './order-list.js'
import { Shop } from './shop.js'

const lotte = 'lotte@example.com'
const order = { id: '17', customer: lotte, item: 'faust', copies: 2 }

describe('a decision', () => {
  const arrived = {
    type: 'CopiesArrived',
    data: { item: 'faust', copies: 3, cents: 1250 },
  } as const
  const placed = { type: 'OrderPlaced', data: { ...order, cents: 2500 } } as const

  test('needs only the events before it', () => {
    expect(place([arrived], order)).toEqual(placed)
    expect(() => place([arrived, placed], { ...order, id: '18' })).toThrow(
      'Copies of faust that are left: 1',
    )
    expect(() => pay([placed], '17', 250)).toThrow('Order 17 costs 2500 cents')
  })
})

describe('a shop', () => {
  let clock: ManualClock
  let log: EventLog
  let shop: Shop

  beforeEach(async () => {
    clock = manualClock()
    log = await EventLog.open(new MemoryLevel(), { clock })
    shop = new Shop(log)
    await shop.addCopies('faust', 3, 1250)
    return () => log.close()
  })

  test('sells no copy twice, however many customers order at once', async () => {
    const orders = Array.from({ length: 30 }, (_, id) =>
      shop.place({ ...order, id: String(id), copies: 1 }),
    )
    const results = await Promise.allSettled(orders)
    expect(results.filter(({ status }) => status === 'fulfilled')).toHaveLength(3)
    await expect(orders[29]).rejects.toThrow('Copies of faust that are left: 0')
  })

  test('sells the copies of a cancelled order again', async () => {
    await shop.place({ ...order, copies: 3 })
    await shop.cancel('17')
    expect(await shop.place({ ...order, id: '18' })).toMatchObject({ id: '18', cents: 2500 })
  })

  test('takes the money for an order once', async () => {
    await shop.place(order)
    const results = await Promise.allSettled([shop.pay('17', 2500), shop.pay('17', 2500)])
    expect(results.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
    await expect(shop.cancel('17')).rejects.toThrow('Order 17 is paid')
  })

  test('lists the orders of a customer', async () => {
    const table = levelTable(new MemoryLevel())
    const list = listOrders(log, table)
    await shop.place(order)
    await shop.place({ ...order, id: '18', copies: 1 })
    await shop.pay('17', 2500)
    await list.catchUp()
    expect(await table.ordersOf(lotte)).toEqual([
      { ...order, cents: 2500, status: 'paid' },
      { ...order, id: '18', copies: 1, cents: 1250, status: 'placed' },
    ])
    expect(await table.ordersOf('werther@example.com')).toEqual([])
  })

  test('mails its customers when they order and when they pay', async () => {
    await shop.place(order)
    await shop.pay('17', 2500)
    const mails: string[] = []
    const mailer = new Mailer(log, async ({ to, subject }) => {
      if (mails.push(`${to}: ${subject}`) === 2) void mailer.close()
    })
    await mailer.run()
    expect(mails).toEqual([`${lotte}: Please pay 2500 cents`, `${lotte}: Thank you`])
  })

  test('sets a mail aside that fails five times, and sends the others', async () => {
    await shop.place({ ...order, customer: 'nobody@example.com', copies: 1 })
    await shop.place({ ...order, id: '18' })
    const sent: string[] = []
    const mailer = new Mailer(log, async ({ to }) => {
      if (to !== lotte) throw new Error('Unknown address')
      sent.push(to)
    })
    const printed = vi.spyOn(console, 'error').mockReturnValue()
    const running = mailer.run()
    await expect
      .poll(() => {
        clock.advance(60_000) // The mailer waits for up to a minute before each retry.
        return log.topics()
      })
      .toContain('mails-failed')
    await mailer.close()
    await running
    printed.mockRestore()

    expect(sent).toEqual([lotte])
    const [failed] = await log.read('mails-failed').toArray()
    expect(failed?.tags).toContain('order:17')
    expect(failed?.metadata).toMatchObject({ deadLetter: { consumer: 'mailer', attempts: 5 } })
  })
})
