import { EventLog } from 'goethe/core'
import { versions, withSchemas } from 'goethe/schemas'
import { MemoryLevel } from 'memory-level'
import { z } from 'zod'

const log = await EventLog.open(new MemoryLevel())
const inEuros = z.object({ euros: z.number() })
const inCents = z.object({ cents: z.number() })

//#region
const OrderPaid = versions(inEuros).prepare(inCents, ({ euros }) => ({ cents: euros * 100 }))
const checked = withSchemas(log, { OrderPaid })

await checked.append('orders', { type: 'OrderPaid', data: { euros: 12 } }) // still version 1
for await (const { data } of checked.read('orders')) console.log(data.cents) //=> 1200
//#endregion
