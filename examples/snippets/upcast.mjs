import { EventLog } from 'goethe/core'
import { withSchemas } from 'goethe/schemas'
import { MemoryLevel } from 'memory-level'
import { z } from 'zod'

const log = await EventLog.open(new MemoryLevel())

//#region
import { versions } from 'goethe/schemas'

await log.append('orders', { type: 'OrderPaid', data: { euros: 12 } })

const inEuros = z.object({ euros: z.number() }) // version 1
const inCents = z.object({ cents: z.number() }) // version 2
const OrderPaid = versions(inEuros).next(inCents, ({ euros }) => ({ cents: euros * 100 }))
const checked = withSchemas(log, { OrderPaid })
for await (const { data } of checked.read('orders')) console.log(data.cents) //=> 1200
//#endregion
