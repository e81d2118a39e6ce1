import { openLog } from 'goethe'

const log = await openLog('./my-log')
const tags = ['order:17']
await log.schedule(
  'orders',
  { type: 'OrderExpired', tags },
  {
    key: 'expire-17',
    delayMs: 86_400_000, // or at: new Date(…)
    unless: { match: { types: ['OrderPaid'], tags } }, // checked when it is due
  },
)

const scheduled = await log.scheduled('orders')
console.log(scheduled.map(({ key }) => key)) //=> [ 'expire-17' ]

await log.unschedule('orders', 'expire-17')
await log.close()
