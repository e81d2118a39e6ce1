import { ArgumentError, EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
import { withSchemas } from 'goethe/schemas'
import { z } from 'zod'

const checked = withSchemas(log, {
  OrderPlaced: z.object({ item: z.string(), copies: z.number().default(1) }),
  OrderPaid: z.object({ cents: z.number().positive(), at: z.coerce.date() }),
})

await checked.append('orders', { type: 'OrderPlaced', data: { item: 'Faust' } })
for await (const event of checked.read('orders')) {
  if (event.type === 'OrderPlaced') console.log(event.data.copies) //=> 1
}

try {
  await checked.append('orders', { type: 'OrderPaid', data: { cents: -5, at: new Date() } })
} catch (error) {
  if (error instanceof ArgumentError) console.log(error.message)
  //=> The data of an event 'OrderPaid' does not match its schema: data.cents: Too small: expected number to be >0
}
//#endregion
