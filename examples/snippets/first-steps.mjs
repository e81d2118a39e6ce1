//#region
import { openLog } from 'goethe'

const log = await openLog('./first-steps')
await log.append('loans', { type: 'Lent', data: { book: 'faust' } })
await log.append('loans', { type: 'Returned', data: { book: 'faust' } })

// What has happened in the last hour?
const recent = await log.read('loans', { since: '-1h' }).toArray()
console.log(recent.map(({ type }) => type)) //=> [ 'Lent', 'Returned' ]

// What was the last event at a given time?
const latest = await log.seek('loans', new Date(), { nearest: 'previous' })
console.log(latest?.type) //=> Returned

// What has the newsletter not seen yet?
const cursor = log.cursor('loans', 'newsletter')
for await (const event of cursor.read()) await cursor.commit(event)
console.log(await cursor.lag()) //=> 0
await log.close()
//#endregion
