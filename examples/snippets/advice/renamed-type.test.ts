/** Follows the two releases of "Rename an event's type" in docs/2-build/schemas.md. */
import { EventLog, fold } from 'goethe/core'
import { Projection, levelStore } from 'goethe/projections'
import { withSchemas } from 'goethe/schemas'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test } from 'vitest'
import { z } from 'zod'

const payment = {
  schema: z.object({ order: z.number() }),
  tags: ({ order }: { order: number }) => [`order:${order}`],
}
const oldName = { types: ['Paid'] } as const
const bothNames = { types: ['Paid', 'OrderPaid'] } as const

const oldRelease = () => withSchemas(log, { Paid: payment })
const newRelease = () => withSchemas(log, { Paid: payment, OrderPaid: payment })
const pay = (type: 'Paid' | 'OrderPaid', order: number) =>
  newRelease().append('orders', { type, data: { order } })

let database: MemoryLevel
let log: EventLog

beforeEach(async () => {
  database = new MemoryLevel()
  log = await EventLog.open(database)
  await oldRelease().append('orders', { type: 'Paid', data: { order: 1 } })
  return () => log.close()
})

test('a query with both names finds all events, and one with the new name misses the old', async () => {
  await pay('OrderPaid', 2)
  const ordersOf = async (...types: ('Paid' | 'OrderPaid')[]): Promise<unknown[]> => {
    const events = await newRelease().read('orders', { match: { types } }).toArray()
    return events.map(({ data, tags }) => [data.order, ...tags])
  }
  expect(await ordersOf('Paid', 'OrderPaid')).toEqual([
    [1, 'order:1'],
    [2, 'order:2'],
  ])
  expect(await ordersOf('OrderPaid')).toEqual([[2, 'order:2']])
})

test('a condition and a fold with both names see an event with the old one', async () => {
  const match = { ...bothNames, tags: ['order:1'] }
  const again = { type: 'OrderPaid', data: { order: 1 } } as const
  await expect(newRelease().append('orders', again, { unless: { match } })).rejects.toMatchObject({
    code: 'GOETHE_CONFLICT',
  })
  const count = { match, initial: () => 0, evolve: (payments: number) => payments + 1 }
  expect(await fold(newRelease(), 'orders', count)).toMatchObject({ state: 1 })
})

test('a consumer handles each event once through both releases', async () => {
  const handled: unknown[] = []
  async function work(match: typeof oldName | typeof bothNames): Promise<void> {
    const worker = log.consumer('orders', 'mailer', { match })
    const running = worker.run(({ data }) => void handled.push(data))
    await worker.idle()
    await worker.close()
    await running
  }
  await work(oldName)
  await pay('Paid', 2)
  await work(bothNames)
  await pay('OrderPaid', 3)
  await work(bothNames)
  expect(handled).toEqual([{ order: 1 }, { order: 2 }, { order: 3 }])
})

test('a projection applies each event once, and needs no new version', async () => {
  const applied: unknown[] = []
  const catchUp = (match: typeof oldName | typeof bothNames): Promise<unknown> =>
    new Projection(log, 'orders', {
      store: levelStore(database, 'payments'),
      match,
      apply: (events) => void applied.push(...events.map(({ data }) => data)),
    }).catchUp()
  await catchUp(oldName)
  await pay('Paid', 2)
  await catchUp(bothNames)
  await pay('OrderPaid', 3)
  await catchUp(bothNames)
  expect(applied).toEqual([{ order: 1 }, { order: 2 }, { order: 3 }])
})
