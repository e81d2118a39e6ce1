import { openLog } from 'goethe'

//#region
const log = await openLog('./my-log', { index: { interval: '15m' } })
await log.append('orders', ['Faust', 'Egmont'], { time: new Date('2019-05-03T12:20Z') })

for (const { start, count } of await log.histogram('orders')) {
  console.log(start.toISOString(), count) //=> 2019-05-03T12:15:00.000Z 2
}
await log.close()
//#endregion
