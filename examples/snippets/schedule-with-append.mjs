import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())

//#region
const tags = ['order:17']
const reminder = { topic: 'mails', key: 'remind-17' }
await log.append(
  'orders',
  { type: 'OrderPlaced', tags },
  {
    schedule: [{ ...reminder, event: { type: 'ReminderDue', tags }, delayMs: 3_600_000 }],
  },
)
await log.append('orders', { type: 'OrderPaid', tags }, { unschedule: [reminder] })
console.log(await log.scheduled('*')) //=> []
//#endregion

await log.close()
