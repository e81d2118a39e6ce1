import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('orders', ['Faust', 'Egmont', 'Stella'])

//#region
let billed = 0
// Usually, each instance of your service starts one of these workers.
const workers = [log.consumer('orders', 'billing'), log.consumer('orders', 'billing')]
const running = workers.map((worker) => worker.run(() => billed++))

for (const worker of workers) await worker.idle()
console.log(billed) //=> 3
for (const worker of workers) await worker.close()
await Promise.all(running)
//#endregion
