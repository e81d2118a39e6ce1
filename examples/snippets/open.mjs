//#region
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel(), { eventBytesMax: 65_536 })
log.on('error', (error) => console.error(error))
log.on('append', ({ topic, count }) => console.log(count, 'new', topic)) //=> 2 new orders

const receipt = await log.append('orders', ['Faust', 'Egmont'])
console.log(receipt.durability) //=> memory
await log.close()
//#endregion
