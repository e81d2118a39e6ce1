// @ts-nocheck
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('orders', 'order 1')
const earlier = log.consumer('orders', 'mailer')
void earlier.idle().then(() => earlier.close())
await earlier.run(() => undefined)

//#region
// The first release had log.consumer('orders', 'mailer'), and has handled order 1.
await log.append('orders', 'order 2')
await log.append('refunds', 'refund 1')

const mailer = log.consumer(['orders', 'refunds'], 'mailer')
const running = mailer.run((event) => console.log(event.text()))
//=> order 2
//=> refund 1
//#endregion
await mailer.idle()
await mailer.close()
await running
await log.close()
