import { payOrder } from './commands.ts'
import type { Ledger } from './events.ts'

/** Pays the standing orders that are due. An event can come twice, but each month has a key. */
export function startStandingOrders(log: Ledger) {
  const consumer = log.consumer('ledger', 'standing-orders', {
    match: { types: ['OrderDue'] },
    orderBy: 'account',
  })
  const running = consumer.run(async ({ data, metadata }) => {
    // After a pause, one event stands for all months from `at` to `lastAt`.
    const { at, lastAt } = metadata!.occurrence!
    const last = monthOf(new Date(lastAt))
    for (const day = new Date(at); monthOf(day) <= last; day.setUTCMonth(day.getUTCMonth() + 1)) {
      await payOrder(log, data, monthOf(day))
    }
  })
  return { consumer, running }
}

function monthOf(day: Date): string {
  return day.toISOString().slice(0, 7)
}
