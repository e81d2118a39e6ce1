//#region
import { openLog } from 'goethe'

const log = await openLog('./my-log')

const receipt = await log.append('orders', '{"item":"Faust","copies":2}')
console.log(`event ${receipt.firstSequence} is on the disk`) //=> event 1 is on the disk

for await (const event of log.read('orders')) {
  console.log(event.sequence, event.text()) //=> 1 {"item":"Faust","copies":2}
}

await log.close()
//#endregion
