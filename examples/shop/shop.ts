// The commands of the shop, with its rules.
import { type StoredEventOf, decide } from 'goethe/core'
import { type Copies, type Order, type ShopLog, topic } from './events.ts'

/** Thrown when a rule does not allow a command. */
export class Refused extends Error {}

export async function addCopies(log: ShopLog, data: Copies): Promise<void> {
  await log.append(topic, { type: 'CopiesArrived', data })
}

/** Decides on all events of the item, because its orders share the copies, and on those of the order. */
export async function place(log: ShopLog, wanted: Omit<Order, 'cents'>): Promise<Order> {
  const { id, item, copies } = wanted
  const tags = [`order:${id}`]
  const priced = (cents: number): Order => ({ ...wanted, cents: copies * cents })
  const { state } = await decide(
    log,
    topic,
    {
      match: [{ tags }, { tags: [`item:${item}`] }],
      initial: () => ({ left: 0, cents: 0, isPlaced: false }),
      evolve(stock, { type, data }) {
        if (type === 'CopiesArrived') stock.cents = data.cents
        else if (data.id === id) stock.isPlaced = true
        if (type === 'CopiesArrived' || type === 'OrderCancelled') stock.left += data.copies
        if (type === 'OrderPlaced') stock.left -= data.copies
        return stock
      },
    },
    ({ left, cents, isPlaced }) => {
      if (isPlaced) throw new Refused(`Order ${id} was placed before`)
      if (left < copies) throw new Refused(`Copies of ${item} that are left: ${left}`)
      const data = priced(cents)
      // The log cancels the order after a day, unless it has ended by then.
      const event = { type: 'OrderCancelled', data } as const
      const unless = { match: { types: ['OrderPaid', 'OrderCancelled'], tags } } as const
      const schedule = [{ key: `expire-${id}`, event, delayMs: 86_400_000, unless }]
      return { events: [{ type: 'OrderPlaced', data }], schedule }
    },
  )
  return priced(state.cents)
}

export async function pay(log: ShopLog, id: string, cents: number): Promise<Order> {
  const { state } = await decide(log, topic, lastEventOf(id), (last) => {
    const data = unpaid(id, last)
    if (cents !== data.cents) throw new Refused(`Order ${id} costs ${data.cents} cents`)
    return { type: 'OrderPaid', data }
  })
  return unpaid(id, state)
}

export async function cancel(log: ShopLog, id: string): Promise<Order> {
  const { state } = await decide(log, topic, lastEventOf(id), (last) => {
    return { type: 'OrderCancelled', data: unpaid(id, last) }
  })
  return unpaid(id, state)
}

type Last = StoredEventOf<ShopLog> | undefined

/** The last event of an order says what state it is in. */
function lastEventOf(id: string) {
  const match = { tags: [`order:${id}`] }
  return { match, initial: (): Last => undefined, evolve: (_: Last, event: Last) => event }
}

function unpaid(id: string, last: Last): Order {
  if (last?.type === 'OrderPlaced') return last.data
  if (last === undefined) throw new Refused(`There is no order ${id}`)
  throw new Refused(`Order ${id} is ${last.type === 'OrderPaid' ? 'paid' : 'cancelled'}`)
}
