import { openLog } from '../open-log.mjs'

// Otherwise `next build` would render the page, and open the log for it.
export const dynamic = 'force-dynamic'

export default async function Orders() {
  const log = await openLog()
  const orders = await log.read('orders', { reverse: true, limit: 10 }).toArray()
  return (
    <ul>
      {orders.map((order) => (
        <li key={order.sequence}>{order.text()}</li>
      ))}
    </ul>
  )
}
