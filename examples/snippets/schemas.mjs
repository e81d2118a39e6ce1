import { ArgumentError, EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
import { withSchemas } from 'goethe/schemas'
import { z } from 'zod'

const checked = withSchemas(log, {
  OrderPlaced: {
    schema: z.object({ order: z.number(), item: z.string(), copies: z.number().default(1) }),
    tags: ({ order, item }) => [`order:${order}`, `item:${item}`],
  },
  OrderPaid: z.object({ cents: z.number().positive(), at: z.coerce.date() }), // no tags
})

await checked.append('orders', { type: 'OrderPlaced', data: { order: 17, item: 'Faust' } })
for await (const { data, tags } of checked.read('orders', { match: { types: ['OrderPlaced'] } })) {
  console.log(data.copies, tags) //=> 1 [ 'order:17', 'item:Faust' ]
}

try {
  await checked.append('orders', { type: 'OrderPaid', data: { cents: -5, at: new Date() } })
} catch (error) {
  if (error instanceof ArgumentError) console.log(error.message)
  //=> The data of an event 'OrderPaid' does not match its schema: data.cents: Too small: expected number to be >0
}
//#endregion
