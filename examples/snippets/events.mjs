import { openLog } from 'goethe'

const log = await openLog('./my-log')
await log.append('orders', {
  type: 'OrderPlaced',
  data: { item: 'Faust' }, // stored as JSON; `payload` takes bytes or text instead
  tags: ['order:17', 'customer:4'],
  metadata: { user: 'gretchen' },
})
await log.append('payments', { type: 'OrderPaid', data: { cents: 1250 }, tags: ['order:17'] })

for await (const event of log.read('*', { match: { tags: ['order:17'] } })) {
  console.log(event.topic, event.sequence, event.data)
}
//=> orders 1 { item: 'Faust' }
//=> payments 1 { cents: 1250 }
await log.close()
