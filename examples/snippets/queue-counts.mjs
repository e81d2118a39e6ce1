// @ts-nocheck
import { EventLog } from 'goethe/core'
import { MemoryLevel } from 'memory-level'

const log = await EventLog.open(new MemoryLevel())
await log.append('mails', ['one', 'two'])
await log.schedule('mails', 'three', { key: 'later', delayMs: 60_000 })

//#region
await log.setHold('mails', 'mailer', true) // creates the consumer, if no worker has run yet

const queue = (await log.cursors({ topic: 'mails' })).find(({ consumer }) => consumer === 'mailer')
const { waiting, running = 0, retrying = 0, failed = 0 } = queue
console.log(waiting, running, retrying, failed) //=> 2 0 0 0

const jobs = await log.describeConsumer('mails', 'mailer', { backlog: true })
console.log(jobs.backlog.waiting.length, jobs.running, jobs.delayed) //=> 2 [] []
console.log((await log.scheduled('mails')).map(({ key }) => key)) //=> [ 'later' ]
console.log(await log.read('mails/dead-letters', { reverse: true, limit: 50 }).toArray()) //=> []
//#endregion

await log.close()
